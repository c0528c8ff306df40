// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/pythonswitch.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/lifecycle/inheritedroster.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "core/pending/runhistory.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Reads from a project how far its switch has come.
class SwitchProgress
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::SwitchStep)

public:
    SwitchProgress(const config::Configuration &project, const meta::MetaState &meta)
        : m_project(project), m_meta(meta), m_applied(meta::appliedRoots(meta))
    {
    }

    bool isUnderWay() const
    {
        if (m_applied.isEmpty())
            return !lifecycle::deployedItems(m_meta).isEmpty() &&
                   (hasOldModules() || hasRun(pending::RunResult::Applied));
        const bool hasPythonImage = std::ranges::any_of(m_meta.launchParams, [this](const auto &launch) {
            return launch.launched && lifecycle::hasForeignImage(m_meta, launch);
        });
        return hasPythonImage && (!isApplied() || hasOldModules() || inheritsAccounts());
    }

    bool lacksTagKey() const
    {
        return !m_project.settings.config.csisConfigTag &&
               m_project.settings.configNode.find(u"csis_config_tag").isMissing();
    }

    // After an apply, the key would no longer keep anything.
    QList<model::ItemRef> lackingMountTargets() const
    {
        QList<model::ItemRef> storages;
        for (const model::Storage &storage : m_project.storages) {
            if (!storage.fileSystemId.isEmpty() && storage.node.find(u"mount_targets").isMissing() &&
                lifecycle::isDeployed(m_meta, storage.ref()) && !m_applied.contains(storage.type))
                storages.append(storage.ref());
        }
        return storages;
    }

    QList<SwitchStep> steps(const Facts &facts) const
    {
        using enum SwitchStep::Task;
        const bool isPlanned = !m_applied.isEmpty() || hasRun(pending::RunResult::Planned);
        return {
            {Commit, u"commit"_s, tr("Commit the project. Back up its states too, which is not checked."),
             facts.isCommitted || isPlanned, tr("Commit…")},
            {KeepSettings, u"keep-settings"_s, settingsText(),
             !lacksTagKey() && lackingMountTargets().isEmpty(), tr("Add the keys")},
            {Validate,
             u"validate"_s,
             facts.errors > 0 ? tr("Fix the %n error(s) in the project.", nullptr, facts.errors)
                              : tr("Fix the errors in the project."),
             facts.configuration && facts.errors == 0,
             tr("Show the problems"),
             {u"validate"_s}},
            {Plan,
             u"plan"_s,
             tr("Make a plan, and read the git diff of the generated files."),
             isPlanned,
             tr("Plan"),
             {u"plan"_s}},
            {Apply,
             u"apply"_s,
             tr("Apply once, even without changes, to record the resource IDs."),
             isApplied(),
             tr("Review"),
             {u"apply"_s}},
            modulesStep(),
            {EnableBaking, u"bake"_s,
             tr("Optional: set `config.bake_images: true` to bake, release and delete images."),
             m_project.settings.config.bakeImages, tr("Turn on baking")},
        };
    }

private:
    bool hasOldModules() const { return m_project.modules.isRead && !m_project.modules.publishesAccounts; }

    bool hasRun(pending::RunResult result) const
    {
        return std::ranges::contains(m_meta.runs[u"runs"_s].list(), result, pending::resultOf);
    }

    bool inheritsAccounts() const
    {
        QSet<QString> groups;
        for (const meta::LaunchParameters &launch : m_meta.launchParams)
            groups.insert(launch.group);
        return std::ranges::any_of(groups, [this](const QString &group) {
            return !lifecycle::InheritedRoster::of(m_meta, group).members.isEmpty();
        });
    }

    // The builders of other clouds stay with the Python program.
    bool isApplied() const
    {
        const auto isRecorded = [this](const model::ItemRef &item) {
            const model::Builder *builder =
                m_project.builder(item.kind == aws::storagesKind ? config::BuilderClass::Storage
                                                                 : config::BuilderClass::Instance,
                                  lifecycle::rootOfItem(m_project, m_meta, item));
            return !builder || !aws::runtimeOf(m_project, *builder) || m_applied.contains(builder->name);
        };
        return !m_applied.isEmpty() && std::ranges::all_of(lifecycle::deployedItems(m_meta), isRecorded);
    }

    QString settingsText() const
    {
        QStringList names;
        for (const model::ItemRef &storage : lackingMountTargets())
            names.append(storage.name);
        const QString tag = tr("Set `config.csis_config_tag: true` to keep the `csis_config` tag.");
        if (names.isEmpty())
            return tag;
        const QString targets =
            tr("Add `mount_targets: create` to %1 to keep the mount targets.").arg(names.join(u", "_s));
        return lacksTagKey() ? QString(tag + u' ' + targets) : targets;
    }

    SwitchStep modulesStep() const
    {
        if (!hasOldModules() && inheritsAccounts())
            return {SwitchStep::Task::TakeOverAccounts,
                    u"accounts"_s,
                    tr("Apply again to take over the accounts on the instances, which must be running."),
                    false,
                    tr("Review"),
                    {u"apply"_s}};
        return {SwitchStep::Task::UpgradeModules,
                u"modules"_s,
                tr("Upgrade the modules, and then apply again to take over the accounts."),
                !hasOldModules(),
                tr("Upgrade the modules…"),
                {u"upgrade-modules"_s, u"--write"_s}};
    }

    const config::Configuration &m_project;
    const meta::MetaState &m_meta;
    meta::AppliedRoots m_applied;
};

} // namespace

bool isSwitchingFromPython(const Facts &facts)
{
    return !facts.isSandbox && !facts.project().isSingleFile &&
           SwitchProgress(facts.project(), facts.meta).isUnderWay();
}

QList<SwitchStep> switchSteps(const Facts &facts)
{
    return isSwitchingFromPython(facts) ? SwitchProgress(facts.project(), facts.meta).steps(facts)
                                        : QList<SwitchStep>();
}

qsizetype nextStep(const QList<SwitchStep> &steps)
{
    return std::ranges::find(steps, false, &SwitchStep::isDone) - steps.begin();
}

void editForSwitch(config::ProjectEdit &edit, SwitchStep::Task task, const meta::MetaState &meta)
{
    const config::Place keys = edit.setting(u"config"_s);
    if (task == SwitchStep::Task::EnableBaking) {
        edit.setYaml(keys / u"bake_images", u"true"_s);
        return;
    }
    const SwitchProgress progress(*edit.loaded().configuration, meta);
    if (progress.lacksTagKey())
        edit.setYaml(keys / u"csis_config_tag", u"true"_s);
    for (const model::ItemRef &storage : progress.lackingMountTargets())
        edit.setYaml(edit.entry(storage) / u"mount_targets", u"create"_s);
}

} // namespace csis::overview
