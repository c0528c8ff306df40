// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/syntaxerrors.h"

#include "core/model/registry.h"
#include "core/schema/slips.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

bool dependsOnOneFile(const Diagnostic &problem)
{
    static const QStringList families{u"schema"_s, u"names"_s, u"items"_s, u"secrets"_s,
                                      u"meta"_s,   u"files"_s, u"cfg"_s,   u"overlay"_s};
    // The resolver reports a reference only if its name appears in no damaged file.
    static const QStringList rules{u"builder.shape"_s, u"builder.two-defaults"_s, u"reference.unresolved"_s};
    // A key that the project as a whole lacks has no range.
    if (problem.id == "schema.missing-key"_L1 && problem.where.range.isEmpty())
        return false;
    return families.contains(problem.id.section(u'.', 0, 0)) || rules.contains(problem.id);
}

} // namespace

bool losesText(const Diagnostic &problem)
{
    static const QStringList rules{u"yaml.syntax"_s,    u"yaml.tab"_s,      u"yaml.unclosed-quote"_s,
                                   u"yaml.documents"_s, u"yaml.encoding"_s, u"yaml.budget"_s};
    return problem.severity == Severity::Error && rules.contains(problem.id);
}

void dropConsequences(QList<Diagnostic> &problems)
{
    QSet<QString> damaged;
    for (const Diagnostic &problem : std::as_const(problems)) {
        if (losesText(problem))
            damaged.insert(problem.where.file);
    }
    if (damaged.isEmpty())
        return;
    problems.removeIf([&](const Diagnostic &problem) {
        return !problem.id.startsWith("yaml."_L1) &&
               (damaged.contains(problem.where.file) || !dependsOnOneFile(problem));
    });
}

void explainSlips(QList<Diagnostic> &problems, const QMap<QString, QByteArray> &files)
{
    constexpr int mostPerFile = 4; // each one takes a pass over the file
    QHash<QString, int> examined;
    for (Diagnostic &problem : problems) {
        const QString file = problem.where.file;
        const bool isAboutShape = problem.id == "yaml.syntax"_L1 || problem.id == "yaml.duplicate-key"_L1 ||
                                  problem.id.startsWith("schema."_L1) || problem.id.startsWith("items."_L1);
        if (isAboutShape && problem.severity == Severity::Error && files.contains(file) &&
            ++examined[file] <= mostPerFile)
            schema::explainSlip(problem, model::documentKindOf(file), files.value(file));
    }
    const auto isSameSlip = [](const Diagnostic &a, const Diagnostic &b) {
        return a.where == b.where && a.message == b.message;
    };
    if (!examined.isEmpty()) {
        const auto repeated = std::ranges::unique(problems, isSameSlip);
        problems.erase(repeated.begin(), repeated.end());
    }
}

} // namespace csis::config
