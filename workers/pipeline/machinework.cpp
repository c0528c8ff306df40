// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What a run does with accounts and machines beside its steps: the state query before, and names for new machines.
#include "workers/pipeline/engine.h"

#include "core/operations/ephemerals.h"
#include "workers/instances/statequery.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace csis::runs {

// What stands in the account is asked where the run will change it. A dry run asks nobody.
void Engine::queryState()
{
    const bool contact = m_run.request.plans() && m_run.tree.loads;
    const Result<operations::StateReport> report = runs::queryState(m_run.tree, m_run.summary.runId, m_run.target.environment, contact, m_run.request.allowedChanges);
    if (!report) {
        m_run.console.say(tr("state query: %1").arg(report.error().message));
        return;
    }
    const QJsonObject counts = report->counts();
    for (auto one = counts.begin(); one != counts.end(); ++one)
        m_run.summary.state.insert(one.key(), one->toInt());
    if (!contact)
        m_run.console.detail(tr("state query: checking meta-state only; the account is not contacted"));
    if (contact || !report->drift.isEmpty()) {
        for (const QString &line : report->lines())
            report->drift.isEmpty() && report->unavailable.isEmpty() ? m_run.console.detail(line) : m_run.console.say(line);
    }
}

void Engine::drawAliases(lifecycle::RunOptions &options)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (!m_run.request.isDryRun()) {
        options.givenUp = operations::givenUp(*m_run.tree.configuration, m_run.tree.meta, now);
        for (const QString &name : std::as_const(options.givenUp))
            m_run.console.say(u"Ephemeral instance %1: teardown_after elapsed since its failed verification; tearing down without re-verifying"_s.arg(name));
    }
    const operations::Draw draw =
        operations::drawAliases(*m_run.tree.configuration, m_run.tree.meta, options, m_run.request.applies(), now.toString(u"yyyy-MM-dd'T'HH:mm:ss'Z'"_s));
    for (const QString &note : draw.notes)
        m_run.console.say(note);
    if (draw.drawn.isEmpty())
        return;
    if (const RecordStore::Written written = m_records->write(QString(meta::file::aliasPool), draw.pool); !written.refused.isEmpty()) {
        m_run.console.say(written.refused);
        return;
    }
    m_drawnAliases = draw.drawn;
    for (const operations::DrawnAlias &one : std::as_const(m_drawnAliases))
        options.aliases.insert(one.instance, one.alias);
}

void Engine::returnAliases()
{
    if (m_drawnAliases.isEmpty())
        return;
    m_records.reset();
    const Result<RecordStore> store = m_run.takeRecords();
    if (!store) {
        m_run.console.say(store.error().message);
        return;
    }
    const meta::MetaState now = store->read().state;
    const RecordStore::Written written = store->write(QString(meta::file::aliasPool), operations::withReturned(now, m_drawnAliases, m_run.summary.runId));
    if (!written.refused.isEmpty())
        m_run.console.say(written.refused);
    else if (written.changed)
        m_run.console.say(tr("unused aliases were returned to the pool"));
}

} // namespace csis::runs
