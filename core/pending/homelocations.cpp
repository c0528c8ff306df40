// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/homelocations.h"

#include "core/aws/recordedsettings.h"
#include "core/config/singlefileloader.h"
#include "core/model/instancekeys.h"
#include "core/pending/changetext.h"

#include <QDir>

#include <map>

using namespace Qt::StringLiterals;

namespace csis::pending {

using events::HomeLocation;

QList<HomeLocation> HomeLocations::find(const QString &instance, const QStringList &users) const
{
    const QMap<QString, QString> storages = storagesByMountPoint(instance);
    const QString home = model::homeMountPoint;
    QList<HomeLocation> found;
    for (const QString &user : users) {
        const HomeLocation one =
            locationOf(instance, storages.value(home + u'/' + user, storages.value(home)));
        if (!found.contains(one))
            found.append(one);
    }
    return found;
}

QMap<QString, QString> HomeLocations::storagesByMountPoint(const QString &instance) const
{
    const model::Instance *entry = m_project.instance(instance);
    QMap<QString, QString> declared;
    for (const model::StorageMapping &mount : entry ? entry->storages : QList<model::StorageMapping>())
        declared.insert(QDir::cleanPath(mount.mountPoint), mount.storage);
    const meta::LaunchParameters launch = m_meta.launchParams.value(instance);
    if (!launch.launched)
        return declared;
    QMap<QString, QString> applied;
    for (const meta::LaunchMount &mount : launch.mounts) {
        if (mount.type != "s3"_L1) // a bucket is not mounted
            applied.insert(aws::hasEncryptedPart(mount.mountPoint) ? declared.key(mount.storage)
                                                                   : QDir::cleanPath(mount.mountPoint),
                           mount.storage);
    }
    return applied;
}

HomeLocation HomeLocations::locationOf(const QString &instance, const QString &storage) const
{
    using enum HomeLocation::Kind;
    const model::ItemRef owner{u"instances"_s, instance};
    const model::ItemRef holder = storage.isEmpty() ? owner : model::ItemRef{u"storages"_s, storage};
    const model::Storage *implied = config::impliedHomeOf(m_project, owner);
    const bool goesWithInstance = implied && implied->name == storage && implied->onRemove != "retain"_L1;
    const Pending *change = m_pending.find(holder);
    return {storage.isEmpty()  ? RootVolume
            : goesWithInstance ? InstanceStorage
                               : Storage,
            holder.name, change && (change->isDeleted() || change->keepsSnapshot)};
}

QStringList HomeLocations::sentences(const QList<HomeLocation> &homes)
{
    using enum HomeLocation::Kind;
    std::map<std::pair<bool, HomeLocation::Kind>, QStringList> groups;
    for (const auto &[kind, name, isEndangered] : homes)
        groups[{!isEndangered, isEndangered && kind != RootVolume ? Storage : kind}].append(name);
    QStringList all;
    for (auto &[key, names] : groups) {
        names.sort();
        names.removeDuplicates();
        all.append(sentence(key.second, !key.first, names));
    }
    return all.isEmpty() ? QStringList{tr("Their files are kept.")} : all;
}

QString HomeLocations::sentence(HomeLocation::Kind kind, bool isEndangered, const QStringList &names)
{
    using enum HomeLocation::Kind;
    const auto say = [&](const QString &one, const QString &several) {
        return (names.size() == 1 ? one : several).arg(ChangeText::list(names));
    };
    const QString where = kind == RootVolume ? say(tr("the root volume of %1"), tr("the root volumes of %1"))
                                             : say(tr("the storage %1"), tr("the storages %1"));
    if (isEndangered)
        return tr("They have home directories on %1, which a pending change deletes or replaces. First copy "
                  "what they need.")
            .arg(where);
    if (kind == RootVolume)
        return say(tr("Their files stay in /home on the root volume of %1, until you replace or delete that "
                      "instance."),
                   tr("Their files stay in /home on the root volumes of %1, until you replace or delete "
                      "those instances."));
    if (kind == InstanceStorage)
        return say(tr("Their files stay in /home on the storage %1, until you delete it or its instance."),
                   tr("Their files stay in /home on the storages %1, until you delete those storages or "
                      "their instances."));
    return say(tr("Their files stay in /home on the storage %1, until you delete that storage."),
               tr("Their files stay in /home on the storages %1, until you delete those storages."));
}

} // namespace csis::pending
