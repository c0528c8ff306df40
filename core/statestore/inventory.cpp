// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/inventory.h"

#include "core/statestore/states.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr QLatin1StringView inventoryFolder("inventory");

QString inventoryEntry(const QByteArray &id)
{
    return inventoryFolder + u'/' + QString::fromLatin1(id);
}

} // namespace

Result<void> Inventory::add(const QByteArray &id, const QByteArray &path)
{
    const Result<qint64> entry = m_storage.sizeOf(inventoryEntry(id));
    if (entry)
        return {};
    if (!isMissing(entry.error()))
        return std::unexpected(entry.error());
    return m_storage.replace(inventoryEntry(id), path);
}

Result<void> Inventory::remove(const QByteArray &id)
{
    Result<void> removed = m_storage.remove(inventoryEntry(id));
    return !removed && isMissing(removed.error()) ? Result<void>() : removed;
}

Result<void> Inventory::addStoredStates()
{
    const QStringList ids = expectedStates(m_storage);
    const QSet<QString> known(ids.begin(), ids.end());
    for (const QString &name : m_storage.list(u"states"_s)) {
        const QString id = name.section(u'.', 0, 0);
        if (known.contains(id) || u"states/"_s + name != States::fileOf(id.toLatin1()))
            continue;
        const auto header = storedHeader(m_storage, u"states/"_s + name);
        if (auto added = add(id.toLatin1(), header.value_or(StateHeader()).path); !added)
            return added;
    }
    return {};
}

QStringList expectedStates(const Storage &storage)
{
    return storage.list(inventoryFolder);
}

QByteArray expectedPath(const Storage &storage, const QByteArray &id)
{
    return storage.read(inventoryEntry(id)).value_or(QByteArray());
}

Result<QByteArray> readStateFile(const Storage &storage, const QByteArray &id, qint64 most)
{
    // A reader holds no lock, so a first write or a deletion can happen between any two of these reads.
    constexpr int attempts = 2;
    Result<QByteArray> entry;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        Result<QByteArray> file = storage.read(States::fileOf(id), most);
        if (file || !isMissing(file.error()))
            return file;
        entry = storage.read(inventoryEntry(id));
        if (!entry)
            return isMissing(entry.error()) ? file : entry;
    }
    return failure(u"state.lost"_s,
                   u"the state %1 is missing but was never deleted; put its file back, restore a backup, run "
                   "'rollback', or send a DELETE request to give it up"_s.arg(
                       QString::fromUtf8(entry->isEmpty() ? id : *entry)));
}

bool isLost(const Error &error)
{
    return error.id == "state.lost"_L1;
}

} // namespace csis::statestore
