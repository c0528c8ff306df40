// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/completionoutput.h"

#include "app/cli/commandline.h"
#include "app/cli/console.h"
#include "app/cli/projectdirectory.h"
#include "core/model/registry.h"
#include "core/rules/rulepage.h"
#include "workers/desk/proposals.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/runs/tree.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// Nothing if the project cannot be read.
QList<OfferedWord> declaredNames(const CompletionRequest &request)
{
    runs::TreeOptions options;
    options.root = absolutePath(request.rootDir.isEmpty() ? enclosingProject(QDir::currentPath())
                                                          : desk::withHomeExpanded(request.rootDir));
    for (const QString &overlay : request.overlays)
        options.overlays.append(absolutePath(desk::withHomeExpanded(overlay)));
    const Result<runs::LoadedTree> tree = runs::loadTree(options, files::SystemClock().now());
    QList<OfferedWord> words;
    for (const QString &kind : tree && tree->configuration ? request.nameKinds : QStringList()) {
        const schema::Kind *described = model::listKind(kind);
        for (const QString &name : tree->configuration->names(kind))
            words.append(
                {request.valueType == Takes::QualifiedName ? u"%1:%2"_s.arg(kind.chopped(1), name) : name,
                 described ? described->singular : kind.chopped(1)});
    }
    return words;
}

QList<OfferedWord> valuesFor(const CompletionRequest &request)
{
    QStringList names;
    QList<OfferedWord> words;
    if (request.valueType == Takes::Name || request.valueType == Takes::QualifiedName) {
        words = declaredNames(request);
    } else if (request.valueType == Takes::Rule) {
        for (const rules::RulePage &rule : rules::rulePages())
            words.append({rule.id, rule.title});
    } else if (request.valueType == Takes::Template) {
        names = files::dataFolder().transform(files::templateNames).value_or(QStringList());
    } else if (request.valueType == Takes::Profile) {
        names = desk::awsProfileNames().value_or(QStringList());
    }
    for (const QString &name : std::as_const(names))
        words.append({name});
    return words;
}

} // namespace

void printCompletions(const QStringList &typed)
{
    const CompletionRequest request = completionRequest(typed);
    if (request.valueType == Takes::File || request.valueType == Takes::Directory) {
        printLine(request.valueType == Takes::File ? u"files"_s : u"folders"_s);
        return;
    }
    printLine(u"words"_s);
    QSet<QString> printed;
    for (const OfferedWord &word : request.words + valuesFor(request)) {
        if (const QString whole = request.prefix + word.text;
            whole.startsWith(request.typed) && !printed.contains(whole)) {
            printed.insert(whole);
            printLine(whole + u'\t' + word.help);
        }
    }
}

} // namespace csis::cli
