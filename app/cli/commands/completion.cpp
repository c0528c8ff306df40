// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/completion.h"

#include "app/cli/commandline.h"
#include "app/cli/completionscript.h"
#include "app/cli/console.h"
#include "app/cli/projectdirectory.h"
#include "core/model/registry.h"
#include "core/rules/rulepage.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/runs/tree.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QString expanded(const QString &path)
{
    return absolutePath(path == "~"_L1 || path.startsWith("~/"_L1) ? QDir::homePath() + path.sliced(1) : path);
}

QStringList kindsOf(Offer offer)
{
    switch (offer) {
    case Offer::Items: return model::itemKeys() + model::builderClassKeys() + QStringList{u"executables"_s};
    case Offer::ItemsOfKind: return model::itemKeys();
    case Offer::Runtimes: return {u"runtime_builders"_s};
    case Offer::Images: return {u"images"_s};
    case Offer::Roots: return {u"storage_builders"_s, u"instance_builders"_s};
    default: return {};
    }
}

/// Names of the tree that stands where the command line says; nothing when it cannot be read.
QList<OfferedWord> namesInTree(const Wish &wish)
{
    runs::TreeOptions options;
    options.root = wish.rootDir.isEmpty() ? absolutePath(enclosingProject(QDir::currentPath())) : expanded(wish.rootDir);
    for (const QString &overlay : wish.overlays)
        options.overlays.append(expanded(overlay));
    const Result<runs::LoadedTree> tree = runs::loadTree(options, files::SystemClock().now());
    QList<OfferedWord> words;
    if (!tree || !tree->configuration)
        return words;
    const QStringList kinds = kindsOf(wish.offer);
    for (const QString &kind : kinds) {
        const schema::Kind *described = model::listKind(kind);
        const QString singular = described ? described->singular : kind.chopped(1);
        const QStringList names = tree->configuration->names(kind);
        for (const QString &name : names)
            words.append({wish.offer == Offer::ItemsOfKind ? u"%1:%2"_s.arg(kind.chopped(1), name) : name, singular});
    }
    return words;
}

QList<OfferedWord> wordsOf(const Wish &wish)
{
    QList<OfferedWord> words;
    switch (wish.offer) {
    case Offer::Words:
    case Offer::Files:
    case Offer::Folders: return wish.words;
    case Offer::Rules:
        for (const rules::RulePage &rule : rules::rulePages())
            words.append({rule.id, rule.title});
        return words;
    case Offer::Templates:
        if (const Result<QString> data = files::dataFolder()) {
            for (const QString &name : files::templateNames(*data))
                words.append({name, {}});
        }
        return words;
    default: return namesInTree(wish);
    }
}

class CompletionCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"completion", "Print a shell completion script", CommandGroup::Reference, DryRun::readOnly(), {}, "completion bash"};
    }

    void declare(OptionSet &options) override
    {
        options.text("shell", m_shell, "bash, zsh or fish", OptionSet::Presence::Required, {u"bash"_s, u"zsh"_s, u"fish"_s});
    }

    int execute(const GlobalOptions &) override
    {
        print(completionScript(m_shell));
        return 0;
    }

private:
    QString m_shell;
};

const RegisterCommand<CompletionCommand> registerCompletion;

} // namespace

void completeWords(const QStringList &typed)
{
    const Wish wish = wishFor(commandWords(), typed);
    if (wish.offer == Offer::Files || wish.offer == Offer::Folders) {
        printLine(wish.offer == Offer::Files ? u"files"_s : u"folders"_s);
        return;
    }
    printLine(u"words"_s);
    const QList<OfferedWord> words = wordsOf(wish);
    for (const OfferedWord &word : words) {
        if (const QString whole = wish.before + word.text; whole.startsWith(wish.typed))
            printLine(whole + u'\t' + word.help);
    }
}

} // namespace csis::cli
