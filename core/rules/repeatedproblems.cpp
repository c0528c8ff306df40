// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/repeatedproblems.h"

#include "core/model/singlefile.h"
#include "core/yaml/edits.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// The lower it is, the closer a problem is to the cause. Problems of equal rank do not hide each other.
int rankOf(const Diagnostic &problem)
{
    if (problem.severity != Severity::Error)
        return problem.id == "project.empty-key"_L1 ? 3 : 4;
    if (problem.id.startsWith("schema."_L1))
        return 0;
    return problem.id.startsWith("names."_L1) || problem.id == "user.uid"_L1 ? 1 : 2;
}

bool hides(const Diagnostic &cause, const Diagnostic &other)
{
    // A missing key is reported at the first one that is there.
    if (cause.id == "schema.missing-key"_L1 && !cause.arguments.contains(u"empty"_s))
        return false;
    return cause.id == "placement.zones"_L1 ? other.id == "placement.zone-name"_L1
                                            : rankOf(cause) != 2 && rankOf(cause) < rankOf(other);
}

// The project's tags are read once more as those of the implied runtime.
bool repeats(const Diagnostic &problem, const Diagnostic &earlier)
{
    return problem.severity == earlier.severity && problem.where == earlier.where &&
           (problem.message == earlier.message ||
            (problem.id == earlier.id && problem.id.startsWith("schema."_L1) &&
             problem.arguments == earlier.arguments));
}

} // namespace

void dropRepeatedProblems(QList<Diagnostic> &problems, const yaml::Node &singleFile)
{
    QHash<const void *, QList<qsizetype>> byValue;
    for (qsizetype i = 0; i < problems.size(); ++i) {
        const Diagnostic &problem = problems.at(i);
        if (problem.where.file != model::singleFile || problem.severity == Severity::Info ||
            problem.id.startsWith("yaml."_L1) || problem.id.startsWith("change."_L1))
            continue;
        yaml::Path path =
            yaml::pathAt(singleFile, problem.where.range.begin.line, problem.where.range.begin.column);
        if (path.size() > 2 && path.last().index >= 0) // an entry of a list belongs to the list's key
            path.removeLast();
        byValue[yaml::at(singleFile, path).identity()].append(i);
    }
    QList<qsizetype> dropped;
    for (const QList<qsizetype> &all : std::as_const(byValue)) {
        std::ranges::copy_if(all, std::back_inserter(dropped), [&](qsizetype one) {
            return std::ranges::any_of(all, [&](qsizetype other) {
                return hides(problems[other], problems[one]) ||
                       (other < one && repeats(problems[one], problems[other]));
            });
        });
    }
    std::ranges::sort(dropped, std::greater());
    for (const qsizetype index : std::as_const(dropped))
        problems.removeAt(index);
}

} // namespace csis::rules
