// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/estaterecords.h"

#include "workers/files/atomic.h"
#include "workers/process/aside.h"
#include "workers/store/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::stateless {

EstateRecords::EstateRecords(RecordFile file, const Workspace &workspace, const EstatePlan &plan)
    : m_file(std::move(file)), m_workspace(workspace), m_plan(plan), m_stored(plan.records.records),
      m_projection(workspace.state())
{
}

Result<void> EstateRecords::begin()
{
    if (const Result<StoredRecords> now = m_file.load(); now != m_plan.records)
        return std::unexpected(now.error_or(estateChanged()));
    return m_file.save({}, {}).transform([this] {
        // A failure here is reported by finish().
        m_checkpoints.callOnTimeout(&m_checkpoints, [this, saved = m_projection]() mutable {
            if (const QByteArray state = m_workspace.state(); state != saved && store(current()))
                saved = state;
        });
        m_checkpoints.start(std::chrono::seconds(2));
    });
}

Result<void> EstateRecords::finish(bool succeeded)
{
    m_checkpoints.stop();
    if (!succeeded && m_workspace.state() == m_projection)
        return {};
    const Result<Records> records = current();
    Result<void> saved = process::aside([&] { return store(records, m_plan.revision); });
    if (saved || !records)
        return saved;
    const QString rescue = QDir::current().filePath(
        u"%1-%2.records.json"_s.arg(m_plan.estate.estate).arg(QDateTime::currentSecsSinceEpoch()));
    const Result<void> rescued = m_file.encode({*records, m_plan.revision, m_plan.records.recipients})
                                     .and_then([&](const QByteArray &bytes) {
                                         return files::replaceFile(rescue, bytes, {.root = {}, .mode = 0600});
                                     });
    const QString advice = rescued ? say("Before the next run, copy %1 to %2/records.json in the store.")
                                         .arg(rescue, m_plan.estate.estate)
                                   : rescued.error().message;
    return failure(u"stateless.records"_s,
                   say("Cannot store the records of this apply: %1. %2").arg(saved.error().message, advice));
}

Result<Records> EstateRecords::current() const
{
    return recordsInState(m_workspace.state()).transform([this](Records records) {
        // A failed destroy must not record an undeclared resource.
        records.removeIf([this](const auto &record) {
            const QString block = addressOfRecord(record.key()).value_or(Address()).declaration();
            return !m_workspace.inspection().blocks.contains(block) && !m_stored.contains(record.key());
        });
        for (const QString &address : m_plan.estate.kept) {
            if (m_stored.contains(address))
                records.insert(address, m_stored.value(address));
        }
        return records;
    });
}

Result<void> EstateRecords::store(const Result<Records> &records, qint64 revision)
{
    return records.and_then([&](const Records &now) {
        return m_file.save(m_stored, now, revision).transform([&] { m_stored = now; });
    });
}

} // namespace csis::stateless
