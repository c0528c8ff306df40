// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/catalog.h"

#include "core/statestore/inventory.h"
#include "core/statestore/states.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::statestore {

VersionSummary VersionSummary::fromHeader(const QString &name, const StateHeader &header)
{
    return {.name = name,
            .serial = header.hasSerial ? QString::number(header.serial) : QString(),
            .lineage = QString::fromUtf8(header.lineage),
            .writtenAt = QString::fromUtf8(header.at),
            .writtenBy = QString::fromUtf8(header.by)};
}

VersionSummary VersionSummary::fromJson(const QJsonObject &json)
{
    return {.name = json[u"name"].toString(),
            .serial = json[u"serial"].toString(),
            .lineage = json[u"lineage"].toString(),
            .writtenAt = json[u"at"].toString(),
            .writtenBy = json[u"by"].toString()};
}

QJsonObject VersionSummary::toJson() const
{
    return {{u"name"_s, name},
            {u"serial"_s, serial},
            {u"lineage"_s, lineage},
            {u"at"_s, writtenAt},
            {u"by"_s, writtenBy}};
}

LockSummary LockSummary::fromRecord(const LockRecord &record)
{
    const auto field = [&record](const char *name) { return QString::fromUtf8(record.field(name)); };
    return {
        .id = field("ID"), .who = field("Who"), .operation = field("Operation"), .created = field("Created")};
}

LockSummary LockSummary::fromJson(const QJsonObject &json)
{
    return {.id = json[u"id"].toString(),
            .who = json[u"who"].toString(),
            .operation = json[u"operation"].toString(),
            .created = json[u"created"].toString()};
}

QJsonObject LockSummary::toJson() const
{
    return {{u"id"_s, id}, {u"who"_s, who}, {u"operation"_s, operation}, {u"created"_s, created}};
}

StateSummary StateSummary::fromJson(const QJsonObject &json)
{
    return {.id = json[u"id"].toString(),
            .path = json[u"path"].toString(),
            .isDeleted = json[u"deleted"].toBool(),
            .latest = VersionSummary::fromJson(json[u"latest"].toObject()),
            .lock = LockSummary::fromJson(json[u"lock"].toObject()),
            .isLost = json[u"lost"].toBool()};
}

QJsonObject StateSummary::toJson() const
{
    return {{u"id"_s, id},
            {u"path"_s, path},
            {u"deleted"_s, isDeleted},
            {u"lost"_s, isLost},
            {u"latest"_s, latest.name.isEmpty() ? QJsonValue() : QJsonValue(latest.toJson())},
            {u"lock"_s, lock.id.isEmpty() ? QJsonValue() : QJsonValue(lock.toJson())}};
}

QList<StateSummary> listStates(Storage &storage)
{
    QMap<QString, StateSummary> found;
    const auto add = [&](const QString &id, const QString &file, const QString &version) {
        const StateHeader header = storedHeader(storage, file).value_or(StateHeader());
        found.insert(id, {.id = id,
                          .path = QString::fromUtf8(header.path),
                          .isDeleted = version != currentVersion,
                          .latest = VersionSummary::fromHeader(version, header)});
    };
    for (const QString &name : storage.list(u"states"_s))
        add(name.section(u'.', 0, 0), u"states/"_s + name, currentVersion);
    for (const QString &id : storage.folders(u"versions"_s)) {
        const QStringList names = found.contains(id) ? QStringList() : storage.list(u"versions/"_s + id);
        if (!names.isEmpty())
            add(id, u"versions/%1/%2"_s.arg(id, names.back()), names.back());
    }
    for (const QString &id : expectedStates(storage)) {
        if (found.contains(id) && !found[id].isDeleted)
            continue;
        if (const auto file = readStateFile(storage, id.toLatin1(), 0); !file && isLost(file.error())) {
            found[id] = {.id = id,
                         .path = QString::fromUtf8(expectedPath(storage, id.toLatin1())),
                         .latest = {.name = currentVersion},
                         .isLost = true};
        }
    }
    const Locks locks(storage);
    for (const QString &name : storage.list(u"locks"_s)) {
        const QString id = name.section(u'.', 0, 0);
        if (const auto holder = name.endsWith(".lock"_L1) ? locks.holder(id.toLatin1()) : std::nullopt) {
            found[id].id = id;
            found[id].lock = LockSummary::fromRecord(*holder);
        }
    }
    QList<StateSummary> states = found.values();
    for (StateSummary &state : states) {
        if (state.path.isEmpty())
            state.path = QString::fromUtf8(locks.recordedPath(state.id.toLatin1()).value_or(QByteArray()));
    }
    std::ranges::sort(states, {}, &StateSummary::path);
    return states;
}

bool hasStates(const Storage &storage)
{
    return !storage.list(u"states"_s).isEmpty() || !storage.folders(u"versions"_s).isEmpty() ||
           !expectedStates(storage).isEmpty();
}

QMap<QString, QString> statesOfAnotherSecret(const Storage &storage, const KeyRing &keys,
                                             QByteArrayView idSecret)
{
    QMap<QString, QString> problems;
    for (const QString &name : storage.list(u"states"_s)) {
        const QString file = u"states/"_s + name;
        const auto header = storedHeader(storage, file);
        const auto path = header ? readPath(header->path, true) : std::nullopt;
        if (!path || stateId(*path, idSecret) == header->id)
            continue;
        // A damaged header says nothing about the secret.
        if (storage.read(file).and_then(
                [&](const QByteArray &bytes) { return openState(bytes, header->id, keys); }))
            problems.insert(file,
                            u"%1 was stored with a different id_secret, so clients would not find it; set "
                            "id_secret to its earlier value"_s.arg(QString::fromUtf8(header->path)));
    }
    return problems;
}

QMap<QString, QString> lostStates(const Storage &storage)
{
    QMap<QString, QString> problems;
    for (const QString &id : expectedStates(storage)) {
        if (const auto file = readStateFile(storage, id.toLatin1(), 0); !file && isLost(file.error()))
            problems.insert(States::fileOf(id.toLatin1()), file.error().message);
    }
    return problems;
}

QStringList unreachableStates(Storage &storage, const AccessRules &rules, bool upperCase)
{
    QStringList problems;
    for (const StateSummary &state : listStates(storage)) {
        if (state.path.isEmpty() || state.isDeleted || state.latest.name.isEmpty())
            continue;
        const auto path = readPath(state.path.toUtf8(), upperCase);
        QString cause;
        if (!path)
            cause = u"it has uppercase letters; set upper_case: true"_s;
        else if (!rules.owns(*path))
            cause =
                u"an access rule gives its ID to another project; rename that project or move the state"_s;
        else if (!rules.permitsAnyone(*path))
            cause = u"no access rule allows it; add a rule or delete the state"_s;
        if (!cause.isEmpty())
            problems.append(u"the state %1 is unreachable: %2"_s.arg(state.path, cause));
    }
    return problems;
}

Result<void> removeDuplicateVersions(Storage &storage)
{
    for (const QString &id : storage.folders(u"versions"_s)) {
        const QString folder = u"versions/%1/"_s.arg(id);
        const QStringList names = storage.list(folder.chopped(1));
        for (qsizetype i = 1; i < names.size(); ++i) {
            if (names[i - 1].section(u'-', 1) != names[i].section(u'-', 1))
                continue;
            const auto older = storage.read(folder + names[i - 1]);
            const auto newer = storage.read(folder + names[i]);
            if (!older || !newer || *older != *newer)
                continue;
            if (auto removed = storage.remove(folder + names[i - 1]); !removed)
                return removed;
        }
    }
    return {};
}

Result<QStringList> quarantineVersions(Storage &storage, const VerifyReport &report)
{
    for (const QString &file : report.damagedVersions) {
        const QString name = u"damaged/"_s + file.section(u'/', 1).replace(u'/', u'-');
        if (const auto moved = storage.rename(file, name); !moved)
            return std::unexpected(moved.error());
    }
    return report.damagedVersions;
}

VerifyReport verifyStorage(const Storage &storage, const KeyRing &keys, QByteArrayView idSecret)
{
    VerifyReport report{.problems = statesOfAnotherSecret(storage, keys, idSecret)};
    report.problems.insert(lostStates(storage));
    const auto check = [&](const QString &file, const auto &parse) {
        const auto parsed = storage.read(file).and_then(parse);
        if (!parsed && isMissing(parsed.error()))
            return; // a running server removed it after the listing
        ++report.files;
        if (parsed)
            return;
        report.problems.insert(file, parsed.error().message);
        static const QStringList damage{u"envelope.broken"_s, u"envelope.place"_s, u"state.syntax"_s};
        if (file.startsWith("versions/"_L1) && damage.contains(parsed.error().id))
            report.damagedVersions.append(file);
    };
    const auto checkState = [&](const QString &file, const QString &id) {
        check(file, [&](const QByteArray &bytes) {
            return openState(bytes, id.toLatin1(), keys).and_then(readStateDocument);
        });
    };
    for (const QString &name : storage.list(u"states"_s))
        checkState(u"states/"_s + name, name.section(u'.', 0, 0));
    for (const QString &id : storage.folders(u"versions"_s)) {
        for (const QString &name : storage.list(u"versions/"_s + id))
            checkState(u"versions/%1/%2"_s.arg(id, name), id);
    }
    for (const QString &name : storage.list(u"locks"_s)) {
        if (name.endsWith(".lock"_L1))
            check(u"locks/"_s + name, &LockRecord::read);
    }
    return report;
}

} // namespace csis::statestore
