// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/misspelledkeys.h"

#include "core/yaml/edits.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {

namespace {

bool isAboutWrittenText(const Diagnostic &problem)
{
    static const QStringList families{u"yaml"_s,    u"schema"_s,   u"names"_s, u"items"_s, u"reference"_s,
                                      u"secrets"_s, u"template"_s, u"meta"_s,  u"files"_s};
    return families.contains(problem.id.section(u'.', 0, 0));
}

} // namespace

void dropConsequencesOfUnknownKeys(QList<Diagnostic> &problems,
                                   const QHash<QString, yaml::Document> &documents)
{
    QList<Location> entries;
    const bool hidesName = std::ranges::any_of(std::as_const(problems), [](const Diagnostic &problem) {
        return problem.id == "items.no-name"_L1 && !problem.fixes.isEmpty();
    });
    bool isEvident = hidesName;
    for (const Diagnostic &problem : std::as_const(problems)) {
        if (problem.severity != Severity::Error || problem.id != "schema.unknown-key"_L1)
            continue;
        isEvident |= !problem.fixes.isEmpty();
        const yaml::Node root = documents.value(problem.where.file).root;
        const yaml::Path path =
            yaml::pathAt(root, problem.where.range.begin.line, problem.where.range.begin.column);
        if (path.size() > 2 && path[1].index >= 0)
            entries.append({problem.where.file, yaml::at(root, path.first(2)).range()});
    }
    if (!isEvident && entries.isEmpty())
        return;
    problems.removeIf([&](const Diagnostic &problem) {
        const auto holdsIt = [&](const Location &entry) {
            return entry.file == problem.where.file &&
                   entry.range.contains(problem.where.range.begin.line, problem.where.range.begin.column);
        };
        if (hidesName && problem.id == "reference.unresolved"_L1)
            return true;
        return ((isEvident && problem.severity == Severity::Error) ||
                std::ranges::any_of(entries, holdsIt)) &&
               !isAboutWrittenText(problem);
    });
}

} // namespace csis::rules
