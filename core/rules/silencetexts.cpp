// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What is said of comments that silence.
#include "core/rules/areas.h"

using namespace Qt::StringLiterals;

namespace csis::rules {

QList<Rule> silenceRules()
{
    return {
        {u"silence.unknown-rule"_s, u"A suppression comment names no known rule"_s, Severity::Warning, nullptr,
         u"A comment with an unknown rule ID suppresses nothing."_s,
         u"Write `# csis: ignore RULE reason`. `cs-image-system rules` lists them."_s,
         u"# csis: ignore storage.nobdy kept for next year"_s,
         u"# csis: ignore storage.nobody kept for next year"_s},
        {u"silence.no-reason"_s, u"A suppression comment gives no reason"_s, Severity::Warning, nullptr,
         u"Later readers need to know whether the reason still applies. Without one, the comment is ignored."_s,
         u"Write the reason after the rule ID."_s,
         u"# csis: ignore storage.nobody"_s,
         u"# csis: ignore storage.nobody kept for next year"_s},
        {u"silence.error-rule"_s, u"A suppression comment names an error"_s, Severity::Warning, nullptr,
         u"The run would only fail later."_s,
         u"Fix the error and remove the comment."_s,
         u"# csis: ignore storage.single-attach later"_s,
         u""_s},
        {u"silence.unused"_s, u"A suppression comment is unused"_s, Severity::Info, nullptr,
         u"The problem is gone or the comment is misplaced. It could hide a future problem."_s,
         u"Remove the comment, or move it to the entry that it applies to."_s,
         u"# csis: ignore storage.nobody kept for next year\nstorages:\n  - {name: data, groups: [devs]}"_s,
         u"storages:\n  - {name: data, groups: [devs]}"_s},
    };
}

} // namespace csis::rules
