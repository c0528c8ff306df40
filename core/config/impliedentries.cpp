// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What the entries of a single file imply. Deployed projects depend on every value here, so none may change.
#include "core/config/impliedentries.h"

#include "core/base/names.h"
#include "core/base/text.h"
#include "core/model/instancekeys.h"
#include "core/schema/scalars.h"
#include "core/secrets/markers.h"
#include "core/template/syntax.h"
#include "core/yaml/derived.h"
#include "core/yaml/edits.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRegularExpression>
#include <QtEndian>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

constexpr auto homeSuffix = "-home"_L1;

// The entries of a list that have a usable name.
QList<yaml::Node> namedEntries(const yaml::Node &list)
{
    QList<yaml::Node> entries = list.items();
    entries.removeIf([](const yaml::Node &entry) {
        const QString name = entry.find(u"name").text();
        return safeName(name).isEmpty() || isReservedWord(name) || templates::isTemplate(name) ||
               secrets::isMarker(name);
    });
    return entries;
}

std::optional<bool> booleanAt(const yaml::Node &entry, QStringView key)
{
    const QString text = entry.find(key).text();
    return text == u'1' || text == u'0' ? text == u'1' : schema::booleanWord(text);
}

QString flowList(QStringList names)
{
    for (QString &name : names)
        name = yaml::writeScalar(name, yaml::Style::Flow);
    return u'[' + names.join(u", "_s) + u']';
}

// Empty unless the instance needs the arm64 variant of an implied image.
QString armImageOf(const yaml::Node &instance)
{
    const yaml::Node image = instance.find(u"image");
    const QString written = image.isMissing() ? u"linux"_s : safeName(image.text());
    for (const auto &[name, source] : impliedImageSources()) {
        if ((written == name || written == source) && model::isArmType(instance.find(u"machine_type").text()))
            return name + armImageSuffix;
    }
    return {};
}

bool needsHome(const yaml::Node &instance)
{
    return instance.find(u"home").isMissing() && !booleanAt(instance, u"ephemeral").value_or(false) &&
           std::ranges::none_of(instance.find(u"storages").items(), [](const yaml::Node &mount) {
               return QDir::cleanPath(mount.find(u"mount_point").text()) == model::homeMountPoint;
           });
}

QStringList attachedNames(const yaml::Node &instance)
{
    QStringList names;
    for (const yaml::Node &mount : yaml::asList(instance.find(u"storages")) + QList{instance.find(u"home")})
        names.append(safeName((mount.isMapping() ? mount.find(u"name") : mount).text()));
    return names;
}

/// Writes the implied keys of each entry.
class EntryWriter
{
public:
    explicit EntryWriter(const ImpliedProject &project) : m_project(project), m_zones(project.keptZones)
    {
        for (const yaml::Node &storage : entries(u"storages"))
            m_storages.insert(safeName(storage.find(u"name").text()));
        for (const yaml::Node &instance : entries(u"instances")) {
            if (needsHome(instance))
                m_currentHomes.insert(safeName(instance.find(u"name").text()) + homeSuffix);
        }
    }

    QString text()
    {
        QString users;
        QString storages;
        QString instances;
        for (const yaml::Node &user : entries(u"users"))
            users += linesOf(user, userKeys(user));
        for (const yaml::Node &instance : entries(u"instances"))
            instances += instanceLines(instance);
        for (const yaml::Node &storage : entries(u"storages")) // now that the owners of the homes are known
            storages += linesOf(storage, storageKeys(storage));
        return group() + section(u"users"_s, users) + section(u"storages"_s, storages + m_homes) +
               section(u"instances"_s, instances);
    }

private:
    QList<yaml::Node> entries(QStringView list) const { return namedEntries(m_project.written.find(list)); }

    static QString section(const QString &list, const QString &lines)
    {
        return lines.isEmpty() ? lines : u"\n%1:\n%2"_s.arg(list, lines);
    }

    static QString entryLines(const QString &name, const QString &keys)
    {
        return keys.isEmpty() ? keys : u"  - name: %1\n%2"_s.arg(yaml::writeScalar(name), keys);
    }

    static QString linesOf(const yaml::Node &entry, const ImpliedKeys &keys, const QString &more = {})
    {
        return entryLines(entry.find(u"name").text(), more + missingKeys(entry, keys, u"    "_s));
    }

    QString group() const
    {
        QStringList admins;
        QStringList members;
        for (const yaml::Node &user : entries(u"users")) {
            const bool isAdmin = booleanAt(user, u"admin").value_or(false);
            (isAdmin ? admins : members).append(user.find(u"name").text());
        }
        const model::Access access = m_project.keys.access.value_or(model::Access());
        const QString lists = listIfSet(u"      read: "_s, access.read) +
                              listIfSet(u"      write: "_s, access.write) +
                              listIfSet(u"      policies: "_s, access.policies);
        return u"\ngroups:\n  - name: team\n    is_root: true\n    gid: 5001\n    admins: %1\n%2%3"_s.arg(
            flowList(admins), listIfSet(u"    members: "_s, members),
            lists.isEmpty() ? lists : QString(u"    access:\n"_s + lists));
    }

    static ImpliedKeys userKeys(const yaml::Node &user)
    {
        const QString name = user.find(u"name").text();
        return {{u"uid"_s, QString::number(impliedUid(name))},
                {u"first_name"_s, yaml::writeScalar(name)},
                {u"last_name"_s, u"\"-\""_s}};
    }

    ImpliedKeys storageKeys(const yaml::Node &storage) const
    {
        const QString name = safeName(storage.find(u"name").text());
        const QString type = safeName(storage.find(u"type").text());
        ImpliedKeys keys{{u"groups"_s, u"[team]"_s}};
        const yaml::Node owner = m_writtenHomes.value(name);
        if (owner.find(u"on_remove").text() == "retain"_L1)
            keys.append({u"on_remove"_s, u"retain"_s});
        if (booleanAt(owner, u"protect").value_or(false))
            keys.append({u"protect"_s, u"true"_s});
        if (type == "efs"_L1)
            return keys << std::pair(u"mount_targets"_s, u"attached"_s);
        if (type == "s3"_L1)
            return keys << std::pair(u"bucket_name"_s, m_project.bucketName(name));
        if (const QString zone = m_zones.value(name, m_project.otherZoneOf(owner)); !zone.isEmpty())
            keys.append({u"availability_zone"_s, zone});
        if (storage.find(u"on_remove").text() != "retain"_L1)
            keys.append({u"final_snapshot"_s, u"true"_s});
        // By its name, so that its backups go on when its instance is removed.
        if (name.endsWith(homeSuffix))
            keys.append({u"backup"_s, u"true"_s});
        return keys;
    }

    QString instanceLines(const yaml::Node &instance)
    {
        if (const QString zone = m_project.otherZoneOf(instance); !zone.isEmpty()) {
            for (const QString &name : attachedNames(instance))
                m_zones.insert(name, zone);
        }
        ImpliedKeys keys{{u"image"_s, u"linux"_s}, {u"machine_type"_s, u"t3.micro"_s}};
        const auto own = OwnImage::written(instance.find(u"image").text());
        const QString image = own && own->name != own->source ? own->name : armImageOf(instance);
        if (!image.isEmpty())
            keys.removeFirst();
        // Whether a subnet of the user's own has an internet gateway is not known.
        if (m_project.keys.subnetId.isEmpty())
            keys.append({u"internet"_s, u"true"_s});
        keys.append({u"mount_root"_s, u"/mnt"_s});
        if (needsHome(instance))
            keys.append({u"home"_s, yaml::writeScalar(homeOf(instance))});
        return linesOf(instance, keys, image.isEmpty() ? image : u"    image: %1\n"_s.arg(image));
    }

    // The home volume follows its instance through a rename, and shares its removal policy.
    QString homeOf(const yaml::Node &instance)
    {
        QStringList names{safeName(instance.find(u"name").text()) + homeSuffix};
        for (const yaml::Node &former : yaml::asList(instance.find(u"moved_from")))
            names.append(safeName(former.text()) + homeSuffix);
        for (const QString &name : std::as_const(names)) {
            // A former name may belong to a new instance by now.
            if (m_storages.contains(name) && (name == names.first() || !m_currentHomes.contains(name))) {
                m_writtenHomes.insert(name, instance);
                return name;
            }
        }
        ImpliedKeys keys{{u"groups"_s, u"[team]"_s}, {u"backup"_s, u"true"_s}};
        keys.append(instance.find(u"on_remove").text() == "retain"_L1
                        ? std::pair(u"on_remove"_s, u"retain"_s)
                        : std::pair(u"final_snapshot"_s, u"true"_s));
        if (booleanAt(instance, u"protect").value_or(false))
            keys.append({u"protect"_s, u"true"_s});
        if (const QString zone = m_project.otherZoneOf(instance); !zone.isEmpty())
            keys.append({u"availability_zone"_s, zone});
        if (names.size() > 1)
            keys.append({u"moved_from"_s, flowList(names.sliced(1))});
        if (!m_impliedHomes.contains(names.first())) // or else the instance is declared twice
            m_homes += entryLines(names.first(), missingKeys({}, keys, u"    "_s));
        m_impliedHomes.insert(names.first());
        return names.first();
    }

    const ImpliedProject &m_project;
    QSet<QString> m_storages;                  ///< the written ones
    QSet<QString> m_currentHomes;              ///< named after the instances as they are called now
    QHash<QString, yaml::Node> m_writtenHomes; ///< each with its instance
    QHash<QString, QString> m_zones;           ///< by storage, if it is not the project's
    QSet<QString> m_impliedHomes;
    QString m_homes;
};

} // namespace

QString ImpliedProject::bucketName(const QString &suffix) const
{
    constexpr qsizetype longest = 63;
    constexpr qsizetype digestLength = 6;
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    const QString start = keys.accountId.isEmpty() ? QString(model::placeholderBucketPrefix + id)
                                                   : QStringList{id, keys.accountId, keys.region}.join(u'-');
    const QString whole = start + u'-' + suffix;
    const QString name = whole.split(separators, Qt::SkipEmptyParts).join(u'-');
    return name == whole && name.size() <= longest
               ? name
               : QString(name.left(longest - digestLength) + sha256Hex(whole.toUtf8()).left(digestLength));
}

QString ImpliedProject::zone() const
{
    return keys.availabilityZone.isEmpty() && keys.subnetId.isEmpty() ? QString(keys.region + u'a')
                                                                      : keys.availabilityZone;
}

QString ImpliedProject::otherZoneOf(const yaml::Node &entry) const
{
    const QString own = entry.find(u"availability_zone").text();
    return isOtherZone(own) ? own : QString();
}

bool ImpliedProject::isOtherZone(const QString &name) const
{
    return !name.isEmpty() && keys.subnetId.isEmpty() && name != zone() &&
           model::regionOfZone(name) == keys.region;
}

void ImpliedProject::keepZones(const VolumeZones &deployed)
{
    if (std::ranges::none_of(deployed, [this](const QString &one) { return isOtherZone(one); }))
        return;
    QSet<QString> attached;
    for (const yaml::Node &instance : namedEntries(written.find(u"instances"))) {
        for (const QString &name : attachedNames(instance))
            attached.insert(name);
        if (needsHome(instance))
            attached.insert(safeName(instance.find(u"name").text()) + homeSuffix);
    }
    for (const yaml::Node &storage : namedEntries(written.find(u"storages"))) {
        const QString name = safeName(storage.find(u"name").text());
        QString recorded = deployed.value(name);
        for (const yaml::Node &former : yaml::asList(storage.find(u"moved_from")))
            recorded = recorded.isEmpty() ? deployed.value(safeName(former.text())) : recorded;
        if (!attached.contains(name) && !storage.entry(u"availability_zone") && isOtherZone(recorded))
            keptZones.insert(name, recorded);
    }
}

bool ImpliedProject::hasOtherZones() const
{
    const auto isElsewhere = [this](const yaml::Node &entry) { return !otherZoneOf(entry).isEmpty(); };
    return !keptZones.isEmpty() || std::ranges::any_of(written.find(u"instances").items(), isElsewhere) ||
           std::ranges::any_of(written.find(u"storages").items(), isElsewhere);
}

quint32 impliedUid(const QString &name)
{
    constexpr quint32 first = 20000;
    constexpr quint32 count = 40000;
    const QByteArray digest = QCryptographicHash::hash(safeName(name).toUtf8(), QCryptographicHash::Sha256);
    return first + (qFromBigEndian<quint32>(digest.constData()) % count);
}

QString listIfSet(const QString &start, const QStringList &entries)
{
    return entries.isEmpty() ? QString() : QString(start + flowList(entries) + u'\n');
}

QString missingKeys(const yaml::Node &written, const ImpliedKeys &keys, const QString &indent)
{
    QString lines;
    for (const auto &[key, value] : keys) {
        if (written.find(key).isMissing())
            lines += u"%1%2: %3\n"_s.arg(indent, key, value);
    }
    return lines;
}

const QList<std::pair<QString, QString>> &impliedImageSources()
{
    static const QList<std::pair<QString, QString>> images{{u"linux"_s, u"amazon-linux-2023"_s},
                                                           {u"ubuntu-24.04"_s, u"ubuntu-24.04"_s},
                                                           {u"debian-13"_s, u"debian-13"_s},
                                                           {u"gpu"_s, u"gpu"_s}};
    return images;
}

QStringList armImagesOf(const ImpliedProject &project)
{
    QStringList names;
    for (const yaml::Node &instance : namedEntries(project.written.find(u"instances"))) {
        const QString arm = armImageOf(instance);
        names.append(arm.isEmpty() ? safeName(instance.find(u"image").text()) : arm);
    }
    return names;
}

QMap<QString, OwnImage> ownImagesOf(const ImpliedProject &project)
{
    QMap<QString, OwnImage> images;
    for (const yaml::Node &instance : namedEntries(project.written.find(u"instances"))) {
        if (const auto own = OwnImage::written(instance.find(u"image").text()))
            images.insert(own->name, *own);
    }
    return images;
}

QString impliedEntries(const ImpliedProject &project)
{
    return EntryWriter(project).text();
}

} // namespace csis::config
