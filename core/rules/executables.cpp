// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Declared executables, by what this computer answered about them.
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include "core/live/executables.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// Calls `judge` for every entry that was looked at as it stands now.
template<class Judge> void eachExecutable(const Subject &subject, Judge judge)
{
    if (!subject.executables)
        return;
    for (const model::Executable &executable : subject.configuration.executables) {
        const auto answer = subject.executables->constFind(executable.name);
        if (answer != subject.executables->cend() && answer->isOf(executable))
            judge(executable, *answer);
    }
}

// It may never be started, so a tree can be read without it.
void judgeMissing(const Subject &subject, Findings &findings)
{
    eachExecutable(subject, [&](const model::Executable &executable, const live::ExecutableAnswer &answer) {
        if (!answer.found)
            findings.add(executable.ref(), u"binary"_s, live::missingBinary(answer.binary));
    });
}

void judgeUnreadable(const Subject &subject, Findings &findings)
{
    eachExecutable(subject, [&](const model::Executable &executable, const live::ExecutableAnswer &answer) {
        if (answer.found && answer.version.isEmpty() && !executable.version.isEmpty())
            findings.add(executable.ref(), u"version"_s, executable.name + u": "_s + answer.trouble);
    });
}

void judgeVersion(const Subject &subject, Findings &findings)
{
    eachExecutable(subject, [&](const model::Executable &executable, const live::ExecutableAnswer &answer) {
        if (answer.found && !answer.version.isEmpty() && !live::meetsVersion(answer.version, executable.version))
            findings.add(executable.ref(), u"version"_s,
                         RuleText::tr("%1 %2 does not meet its requirement %3").arg(executable.name, answer.version, executable.version)
                             + (subject.configuration.isSingleFile ? u"."_s : u" (cfg/executables.yml)"_s));
    });
}

} // namespace

QList<Rule> executableRules()
{
    return {
        {u"executable.missing"_s, Severity::Warning, judgeMissing},
        {u"executable.version-unreadable"_s, Severity::Error, judgeUnreadable},
        {u"executable.version"_s, Severity::Error, judgeVersion},
    };
}

} // namespace csis::rules
