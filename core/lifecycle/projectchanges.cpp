// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/projectchanges.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/aws/projecttag.h"
#include "core/base/remedies.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "core/secrets/markers.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

/// Compares the project's settings with the record of each root module.
class ProjectComparison
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::ProjectComparison)

public:
    ProjectComparison(const config::Configuration &configuration, const meta::MetaState &meta)
        : m_configuration(configuration), m_meta(meta)
    {
    }

    void compareId(const QString &root, const QString &id)
    {
        if (!isKnown(id) || !isKnown(m_configuration.settings.id) ||
            aws::isProjectId(m_configuration.settings, plain(id)))
            return;
        const QStringList rename{u"project"_s, u"rename"_s};
        const QStringList separate{u"project"_s, u"new"_s};
        add(root, {terraform::settingsRef(), u"id"_s, id,
                   gate::advisedBlock(
                       u"project"_s,
                       {tr("The deployed resources belong to project %1, but `id` is now %2. If that is a "
                           "mistake, set it back.")
                            .arg(id, m_configuration.forEmission().settings.id),
                        {gate::Remedy::command(tr("Make this copy a new project"), separate),
                         gate::Remedy::command(tr("Rename the project"), rename)}})});
    }

    void compareUuid(const QString &root, const QString &recorded)
    {
        const QString &declared = m_configuration.settings.uuid;
        if (recorded.isEmpty() || declared.isEmpty() || declared == recorded)
            return;
        add(root,
            {terraform::settingsRef(), u"uuid"_s, recorded,
             gate::advisedBlock(u"project"_s,
                                {tr("The deployed resources belong to the project with `uuid: %1`. If this "
                                    "is that project, set the key back.")
                                     .arg(recorded),
                                 {Remedies::newProject()}})});
    }

    void compareRegion(const QString &root, const QString &region)
    {
        const model::Builder *builder = m_configuration.builder(config::BuilderClass::Storage, root);
        if (!builder)
            builder = m_configuration.builder(config::BuilderClass::Instance, root);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        if (!runtime || !isKnown(region) || runtime->region == plain(region))
            return;
        const QString message =
            tr("This project was applied in %1, and its resources cannot change their region. Set `region` "
               "back to %1. To move, make a copy of the directory a new project, apply it in the new region, "
               "and copy your data.")
                .arg(region) +
            byReader(u' ' + tr("Run `cs-image-system project new ID` in the copy, and at the end `%1` here.")
                                .arg(mention(Remedies::deleteEverything())));
        add(root, {runtime->ref(), u"region"_s, region, {u"region"_s, message}});
    }

    const QList<ProjectChange> &changes() const { return m_changes; }

private:
    QString plain(const QString &text) const
    {
        return m_configuration.opened ? m_configuration.opened->clear(text) : text;
    }

    // A value that was encrypted again cannot be compared.
    bool isKnown(const QString &text) const
    {
        return !text.isEmpty() && secrets::markersIn(plain(text)).isEmpty();
    }

    void add(const QString &root, ProjectChange change)
    {
        change.block.items = deployedItems(m_meta);
        const auto isInRoot = [&](const model::ItemRef &item) { return recordedRoot(m_meta, item) == root; };
        if (std::ranges::any_of(change.block.items, isInRoot) &&
            !std::ranges::contains(m_changes, change.item, &ProjectChange::item))
            m_changes.append(change);
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    QList<ProjectChange> m_changes;
};

} // namespace

QList<ProjectChange> projectChanges(const config::Configuration &configuration, const meta::MetaState &meta)
{
    ProjectComparison comparison(configuration, meta);
    const meta::AppliedRoots roots = meta::appliedRoots(meta);
    for (const auto &[name, root] : roots.asKeyValueRange()) {
        comparison.compareId(name, root.project);
        comparison.compareUuid(name, root.uuid);
        comparison.compareRegion(name, root.region);
    }
    return comparison.changes();
}

std::optional<Block> shutdownBlock(const config::Configuration &configuration, const meta::MetaState &meta)
{
    const meta::AppliedRoots roots = meta::appliedRoots(meta);
    if (std::ranges::none_of(roots, &meta::AppliedRoot::isShutDown))
        return std::nullopt;
    Block block = gate::advisedBlock(
        u"shut-down"_s,
        {byReader(ProjectComparison::tr("This project was shut down with `destroy`.") + u' ') +
             ProjectComparison::tr("Everything in this project was deleted."),
         {gate::Remedy::runAgain(ProjectComparison::tr("Deploy it again"), {u"--redeploy"_s}),
          gate::Remedy::runAgain(ProjectComparison::tr("Redeploy with the data of all volumes"),
                                 {u"--redeploy"_s, u"--restore-volumes"_s})}});
    const auto add = [&](const auto &item) {
        if (roots.value(item.type).isShutDown)
            block.items.append(item.ref());
    };
    std::ranges::for_each(configuration.storages, add);
    std::ranges::for_each(configuration.instances, add);
    return block.items.isEmpty() ? std::nullopt : std::optional(block);
}

} // namespace csis::lifecycle
