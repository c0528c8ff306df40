// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/userremoval.h"

#include "core/base/remedies.h"
#include "core/config/itemdeletion.h"
#include "core/pending/changetext.h"
#include "core/pending/homelocations.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::people {

using pending::ChangeText;

UserRemoval::UserRemoval(config::Loaded loaded, meta::MetaState meta, QStringList names)
    : m_loaded(std::move(loaded)), m_meta(std::move(meta)), m_names(std::move(names))
{
}

Result<QList<FileEdit>> UserRemoval::edits(const config::TextOf &text) const
{
    QList<model::ItemRef> users;
    for (const model::User &user : m_project.users) {
        if (m_names.contains(user.name))
            users.append(user.ref());
    }
    return config::deleteItems(m_loaded, users, text);
}

QStringList UserRemoval::consequences() const
{
    return accessAndFiles() + emptiedLists();
}

QStringList UserRemoval::accessAndFiles() const
{
    const pending::PendingChanges pending = pending::pendingChanges(m_project, m_meta);
    const pending::HomeLocations locations(m_project, m_meta, pending);
    const meta::Resources resources(m_meta);
    lifecycle::InstanceUpdates updates(m_project, m_meta);
    QStringList instances = m_project.names(u"instances"_s) + m_meta.launchParams.keys();
    instances.sort();
    instances.removeDuplicates();
    QStringList live;
    QStringList unreachable;
    QList<events::HomeLocation> deployedHomes;
    QList<events::HomeLocation> declaredHomes;
    for (const QString &name : std::as_const(instances)) {
        const model::Instance *entry = m_project.instance(name);
        const std::optional<aws::InstanceView> view = entry ? updates.viewOf(*entry) : std::nullopt;
        const meta::InstanceContents contents = resources.find(u"instances"_s, name).contents;
        QStringList users = contents.accounts.keys();
        if (contents.isEmpty() && view && view->firstBoot) {
            for (const aws::Login &login : view->firstBoot->accounts.logins)
                users.append(login.name);
        }
        users.removeIf([this](const QString &user) { return !m_names.contains(user); });
        if (users.isEmpty())
            continue;
        const bool isDeployed = m_meta.launchParams.value(name).launched;
        (isDeployed ? deployedHomes : declaredHomes) += locations.find(name, users);
        if (isDeployed)
            (view && !view->isLive && !view->replaced ? unreachable : live).append(name);
    }
    QStringList lines;
    if (!live.isEmpty())
        lines.append(
            byReader(tr("They keep their access until you run `%1`.").arg(mention(Remedies::review())),
                     tr("The next apply removes their access to %1, and ends their sessions.")
                         .arg(ChangeText::list(live))));
    if (!unreachable.isEmpty())
        lines.append(tr("An apply does not end their access to %1, because live updates are off there. Turn "
                        "them on, or replace each of these instances.")
                         .arg(ChangeText::list(unreachable)));
    if (lines.isEmpty())
        lines.append(tr("According to meta-state, they have no account on a deployed instance."));
    return lines + pending::HomeLocations::sentences(deployedHomes.isEmpty() ? declaredHomes : deployedHomes);
}

bool UserRemoval::empties(const QStringList &people) const
{
    return !people.isEmpty() &&
           std::ranges::all_of(people, [this](const QString &name) { return m_names.contains(name); });
}

QStringList UserRemoval::emptiedLists() const
{
    QStringList instances;
    for (const model::Instance &instance : m_project.instances) {
        if (empties(instance.users.value_or(QStringList())))
            instances.append(instance.name);
    }
    QStringList groups;
    QStringList administrators;
    for (const model::Group &group : m_project.groups) {
        administrators += group.admins;
        if (!m_project.isSingleFile && empties(group.members))
            groups.append(group.name);
    }
    QStringList lines;
    if (!groups.isEmpty())
        lines.append(tr("These groups have no members left: %1.").arg(groups.join(u", "_s)));
    if (empties(administrators))
        lines.append(tr("No administrator is left, so no user will have sudo."));
    else if (!instances.isEmpty())
        lines.append(tr("Only administrators keep an account on %1.").arg(ChangeText::list(instances)));
    return lines;
}

QStringList UserRemoval::administratorsAmong(const config::Configuration &project, const QStringList &names)
{
    QStringList found = names;
    found.removeIf([&](const QString &name) {
        return std::ranges::none_of(project.groups,
                                    [&](const model::Group &group) { return group.admins.contains(name); });
    });
    return found;
}

} // namespace csis::people
