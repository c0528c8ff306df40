// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/formernames.h"

#include "core/base/names.h"
#include "core/lifecycle/moves.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// An entry whose rename has been applied claims nothing any more, so its former name can be used again.
void checkFormerNameClaims(const Subject &subject, Findings &findings)
{
    const auto check = [&](const auto &items) {
        QHash<QString, const model::Item *> claimants;
        for (const auto &item : items) {
            if (item.movedFrom.isEmpty() || lifecycle::isRecorded(subject.meta, item.ref()))
                continue;
            for (const QString &former : item.movedFrom) {
                const model::Item *&first = claimants[safeName(former)];
                if (!first)
                    first = &item;
                else if (first != &item)
                    findings.add(
                        item.ref(), u"moved_from"_s,
                        RuleText::tr(
                            "'%1' and '%2' both claim to be the former '%3', but only one can get its "
                            "resource; remove `moved_from` from the copy")
                            .arg(first->name, item.name, former));
            }
        }
    };
    check(subject.configuration.storages);
    check(subject.configuration.instances);
}

} // namespace

QList<Rule> formerNameRules()
{
    return {
        {u"item.moved-twice"_s, Severity::Error, checkFormerNameClaims},
    };
}

} // namespace csis::rules
