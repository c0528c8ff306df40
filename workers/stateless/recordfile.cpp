// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/recordfile.h"

#include "core/secrets/identities.h"
#include "core/stateless/markers.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/store/say.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int maxSaveAttempts = 8;
constexpr auto fileName = "/records.json"_L1;

} // namespace

RecordFile::RecordFile(FileStore &store, QString estate, QStringList recipients)
    : m_store(store), m_estate(std::move(estate)), m_recipients(std::move(recipients))
{
}

QString RecordFile::key() const
{
    return m_estate + fileName;
}

Result<StoredRecords> RecordFile::decode(const RecordStore::Value &value) const
{
    if (value.version.isEmpty())
        return StoredRecords();
    if (!value.bytes.startsWith("age-encryption.org/"))
        return decodeRecords(value.bytes, m_estate);
    const Result<secrets::SecretBytes> json =
        secrets::readIdentities(files::SystemEnvironment(), files::DiskFiles())
            .and_then([&](const auto &identities) { return secrets::age::decrypt(value.bytes, identities); });
    if (!json)
        return failure(u"stateless.records"_s,
                       say("Cannot decrypt %1. Set CSIS_CONFIG_IDENTITY to a matching age identity. (%2)")
                           .arg(key(), json.error().message));
    return decodeRecords(secrets::viewOf(*json).toByteArray(), m_estate);
}

Result<QByteArray> RecordFile::encode(StoredRecords stored) const
{
    if (!m_recipients.isEmpty())
        stored.recipients = m_recipients;
    const QByteArray json = encodeRecords(stored, m_estate);
    if (stored.recipients.isEmpty())
        return json;
    files::SystemRandom random;
    return secrets::readRecipients(stored.recipients).and_then([&](const auto &recipients) {
        return secrets::age::encrypt(secrets::bytesOf(json), recipients, random);
    });
}

Result<StoredRecords> RecordFile::load() const
{
    return encode({})
        .and_then([this](const QByteArray &sample) { return decode({sample, u"sample"_s}); })
        .and_then([this](const StoredRecords &) { return m_store.get(key()); })
        .and_then([this](const RecordStore::Value &value) { return decode(value); });
}

Result<void> RecordFile::save(const Records &base, const Records &records, qint64 revision) const
{
    for (int attempt = 0; attempt < maxSaveAttempts; ++attempt) {
        const Result<RecordStore::Value> value = m_store.get(key());
        const Result<bool> written =
            value.and_then([this](const RecordStore::Value &one) { return decode(one); })
                .and_then([&](const StoredRecords &theirs) {
                    return encode({mergeRecords(base, records, theirs.records),
                                   std::max(revision, theirs.revision), theirs.recipients});
                })
                .and_then(
                    [&](const QByteArray &bytes) { return m_store.putIf(key(), bytes, value->version); });
        if (!written)
            return std::unexpected(written.error());
        if (*written)
            return {};
    }
    return failure(u"stateless.records"_s,
                   say("Other runs keep changing %1 in the record store. Try again when they have finished.")
                       .arg(key()));
}

Result<bool> RecordFile::removeIfEmpty() const
{
    const Result<RecordStore::Value> value = m_store.get(key());
    const Result<StoredRecords> stored =
        value.and_then([this](const RecordStore::Value &one) { return decode(one); });
    if (!stored || !stored->exists)
        return stored.transform([](const StoredRecords &) { return false; });
    if (!stored->records.isEmpty())
        return failure(u"stateless.records"_s,
                       say("%1 still records resources, such as %2. Destroy or release them first.")
                           .arg(key(), stored->records.firstKey()));
    Result<bool> removed = m_store.removeIf(key(), value->version);
    if (removed && !*removed)
        return failure(
            u"stateless.records"_s,
            say("Another run just changed %1, so it was not deleted. Try again when it has finished.")
                .arg(key()));
    return removed;
}

Result<QStringList> recordedEstates(FileStore &store)
{
    return store.list({}).transform([](const QStringList &keys) {
        QStringList estates;
        for (const QString &key : keys) {
            if (const QString estate = key.section(u'/', 0, 0);
                key == estate + fileName && isEstateName(estate))
                estates.append(estate);
        }
        estates.sort();
        return estates;
    });
}

} // namespace csis::stateless
