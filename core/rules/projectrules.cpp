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
         lifecycle::projectChanges(subject.configuration, subject.meta))
        findings.add(change.item, change.key, change.block.message.simplified()).arguments = {
            {u"key"_s, change.key}, {u"applied"_s, change.applied}};
}

void checkSafeguards(const Subject &subject, Findings &findings)
{
    const yaml::Node &settings = subject.configuration.settings.configNode;
    if (subject.meta.files.contains(meta::file::applied) && !settings.entry(u"explicit_removal") &&
        !settings.entry(u"final_snapshots"))
        findings.add(
            terraform::settingsRef(), u"id"_s,
            u"Removing an entry deletes its resource. To require a request and keep a snapshot, set `explicit_removal` and `final_snapshots` to true under `config`."_s);
}

} // namespace

QList<Rule> projectRules()
{
    // clang-format off
    return {
        {u"project.changed"_s, u"The ID or region of a deployed project changed"_s, Severity::Error, checkProjectChanges,
         u"A copy with another `id` would change and delete the resources of the original. In another region, they would all "
         "seem to be missing."_s,
         u"Change the value back. Run `project rename` to keep the resources under the new ID, or `project new` to give a copy "
         "resources of its own."_s},
        {u"project.safeguards"_s, u"A deployed project has not chosen how resources are deleted"_s, Severity::Info, checkSafeguards,
         u"Without `explicit_removal`, removing an entry is enough to delete its resource. Without `final_snapshots`, only "
         "entries with `final_snapshot` leave a copy."_s,
         u"Set both to true under `config`, or set one to false to keep this behavior."_s},
    };
    // clang-format on
}

} // namespace csis::rules
