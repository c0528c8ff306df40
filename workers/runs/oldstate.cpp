// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/oldstate.h"

#include "core/base/jsonnumbers.h"
#include "core/gate/storedvalue.h"
#include "workers/runs/say.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr int oldStateLockSeconds = 20;

} // namespace

// A state server rejects another lineage, and every backend an older serial.
Result<void> replaceOldState(const BackendClient &old, const QByteArray &marked,
                             const QByteArray &replacement)
{
    return lifecycle::readRootState(marked).and_then([&](const lifecycle::RootState &stored) {
        QJsonObject state = readExactJson(replacement).object();
        state.insert("lineage"_L1, stored.lineage);
        state.insert("serial"_L1, stored.serial + 1);
        return old.push(untagNumbers(QJsonDocument(state).toJson()), oldStateLockSeconds);
    });
}

Result<void> markOldState(const BackendClient &old, const lifecycle::StateMove &move,
                          const std::function<Result<QByteArray>()> &pullNew)
{
    const QString location = move.to[u"location"_s].text();
    const Result<QByteArray> original = old.pull();
    const Result<lifecycle::RootState> state = original.and_then(lifecycle::readRootState);
    if (!state)
        return std::unexpected(state.error());
    if (state->empty || lifecycle::newLocationOf(*original) == location)
        return {};
    if (state->content != move.content)
        return failure(u"run.stale"_s, tr("another run has changed it since it was copied"));
    return gate::withStoredValue(*original, gate::newLocationName, location.toUtf8(), {})
        .and_then([&](const QByteArray &marked) { return old.push(marked, oldStateLockSeconds); })
        .and_then(pullNew)
        .and_then([&](const QByteArray &current) {
            // Two locations can be names of the same state, which must stay in use.
            return lifecycle::newLocationOf(current).isEmpty() ? Result<void>()
                                                               : replaceOldState(old, current, *original);
        });
}

gate::Block movedStateBlock(const QString &from, const QString &to)
{
    return {u"behind"_s, tr("The state at %1 was migrated to %2. Pull your colleagues' changes, which have "
                            "the new backend.")
                             .arg(from, to)};
}

} // namespace csis::runs
