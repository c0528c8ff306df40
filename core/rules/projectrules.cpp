// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Settings that decide which resources are the project's, and how they are deleted.
#include "core/lifecycle/projectchanges.h"
#include "core/meta/applied.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/terraform/gated.h"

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

void checkSafeguards(const Subject &subject, Findings &findings)
{
    const yaml::Node &settings = subject.configuration.settings.configNode;
    if (subject.meta.files.contains(meta::file::applied) && !settings.entry(u"explicit_removal") &&
        !settings.entry(u"final_snapshots"))
        findings.add(
            terraform::settingsRef(), u"id"_s,
            RuleText::tr("Removing an entry deletes its resource. To require a request and keep a snapshot, "
                         "set `explicit_removal` and `final_snapshots` to true under `config`."));
}

} // namespace

QList<Rule> projectRules()
{
    return {
        {u"project.changed"_s, Severity::Error, checkProjectChanges},
        {u"project.safeguards"_s, Severity::Info, checkSafeguards},
    };
}

} // namespace csis::rules
