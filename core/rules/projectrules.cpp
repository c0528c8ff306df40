// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Settings that decide which resources are the project's.
#include "core/lifecycle/projectchanges.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkProjectChanges(const Subject &subject, Findings &findings)
{
    for (const lifecycle::ProjectChange &change :
         lifecycle::projectChanges(subject.configuration, subject.meta)) {
        Diagnostic &found = findings.add(change.item, change.key, change.block.message.simplified());
        found.advice = change.block.advice;
        found.arguments = {{u"key"_s, change.key}, {u"applied"_s, change.applied}};
    }
}

} // namespace

QList<Rule> projectRules()
{
    return {
        {u"project.changed"_s, Severity::Error, checkProjectChanges},
    };
}

} // namespace csis::rules
