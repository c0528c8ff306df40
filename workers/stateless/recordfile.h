// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/records.h"
#include "workers/store/recordstore.h"

namespace csis::stateless {

/// The file ESTATE/records.json in a record store. It is an age file if there are recipients, and is opened
/// with the identities in CSIS_CONFIG_IDENTITY. A file that is encrypted stays so, even if a run names no
/// recipients. Errors: "stateless.records".
class RecordFile
{
public:
    /// `store` must outlive this object.
    RecordFile(FileStore &store, QString estate, QStringList recipients = {});

    /// Also fails if the records could not be read again after encrypting them.
    Result<StoredRecords> load() const;
    /// Stores the differences between `base` and `records`, and keeps what other runs wrote in the meantime.
    /// The revision never decreases.
    Result<void> save(const Records &base, const Records &records, qint64 revision = 0) const;
    /// Deletes the file, and fails if it still has records. Returns false if there is none.
    Result<bool> removeIfEmpty() const;
    /// The bytes of the file.
    Result<QByteArray> encode(StoredRecords stored) const;

private:
    Result<StoredRecords> decode(const RecordStore::Value &value) const;
    QString key() const;

    FileStore &m_store;
    QString m_estate;
    QStringList m_recipients;
};

/// The estates that have such a file, sorted. Errors: "stateless.records".
Result<QStringList> recordedEstates(FileStore &store);

} // namespace csis::stateless
