// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/pendingreports.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/resources.h"
#include "core/pending/changetext.h"
#include "core/pending/forecaster.h"
#include "core/pending/rowtext.h"
#include "workers/cloud/pricelist.h"
#include "workers/instances/instanceupdater.h"
#include "workers/instances/snapshots.h"
#include "workers/pipeline/reviewfile.h"
#include "workers/pipeline/rootvolumetypes.h"
#include "workers/process/aside.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

pending::PendingChanges pendingIn(const Checkout &checkout, const Observation &seen,
                                  const Decisions &decisions, const LaunchScripts &scripts = {})
{
    return pending::pendingChanges(checkout.emitted(), checkout.meta(),
                                   {&decisions.options, seen.power.isStopped, scripts.byId});
}

// Returns the keys. Only a plan knows the right value of a tag that the YAML does not declare.
QStringList takeValues(meta::ResourceRecord &record, const operations::ValuesInAws &values)
{
    QStringList keys;
    if (!values.machineType.isEmpty()) {
        keys.append(u"machine_type"_s);
        record.settings.insert(keys.last(), values.machineType);
    }
    for (const auto &[tag, value] : values.tags.asKeyValueRange()) {
        if (tag.startsWith("csis_"_L1) || tag == "Name"_L1 || record.moduleTags.contains(tag) ||
            value == QString())
            continue;
        keys.append(u"tags."_s + tag);
        record.tags.remove(tag);
        if (value)
            record.tags.insert(tag, *value);
    }
    return keys;
}

// The instances are planned last, which can be after the approval and after their volumes have changed.
QList<events::PendingItem> driftForecast(const Checkout &checkout, const Observation &seen,
                                         const Decisions &decisions)
{
    if (!decisions.drift)
        return {};
    meta::Resources resources(checkout.meta());
    QHash<model::ItemRef, QStringList> drifted;
    for (const auto &[item, values] : decisions.drift->valuesInAws.asKeyValueRange()) {
        meta::ResourceRecord record = resources.find(item.kind, item.name);
        if (const QStringList keys = takeValues(record, values); !keys.isEmpty()) {
            resources.set(item.kind, item.name, record);
            drifted.insert(item, keys);
        }
    }
    if (drifted.isEmpty())
        return {};
    meta::MetaState actual = checkout.meta();
    actual.files.insert(meta::file::resources, resources.record());
    pending::PendingChanges pending =
        pending::pendingChanges(checkout.emitted(), actual, {&decisions.options, seen.power.isStopped});
    pending.items.removeIf([&](const pending::Pending &item) { return !drifted.contains(item.ref()); });
    // If the YAML has taken the value over, nothing is left of that change.
    for (const events::PendingItem &listed : decisions.forecast.changes.items) {
        if (drifted.contains(listed.ref()) && !pending.find(listed.ref()))
            pending.items.append(pending::Pending{{listed.root, listed.kind, listed.name}});
    }
    for (pending::Pending &item : pending.items) {
        for (const QString &key : drifted.value(item.ref()))
            item.changedInAws.append(checkout.session.conceal(key));
    }
    return pending::forecastOf(pending, checkout.emitted(), actual, decisions.forecast.roots,
                               cloud::cachedPrices(), rootVolumeTypes(checkout.tree(), pending))
        .items;
}

// Only instances that wait for their storages are planned after the approval.
void addPortForecast(QList<events::PendingItem> &drifted, const Decisions &decisions,
                     const meta::MetaState &meta)
{
    const QList<events::PendingItem> &listed = decisions.forecast.changes.items;
    if (!decisions.drift || !std::ranges::contains(listed, aws::storagesKind, &events::PendingItem::kind))
        return;
    for (const auto &[item, values] : decisions.drift->valuesInAws.asKeyValueRange()) {
        const QString root = item.kind.isEmpty() ? item.name : lifecycle::recordedRoot(meta, item);
        if (values.openedPorts.isEmpty() || item.kind == aws::storagesKind ||
            !decisions.forecast.roots.contains(root))
            continue;
        // An entry here replaces the listed one.
        auto entry = std::ranges::find(drifted, item, &events::PendingItem::ref);
        if (entry == drifted.end()) {
            const auto own = std::ranges::find(listed, item, &events::PendingItem::ref);
            entry = drifted.insert(
                drifted.cend(), own == listed.end() ? events::PendingItem{root, item.kind, item.name} : *own);
        }
        QStringList ports = entry->isDeleted() ? QStringList() : values.openedPorts;
        ports.removeDuplicates();
        for (const QString &port : std::as_const(ports))
            entry->settings.append({events::openedPortKey, port, unsetValue});
    }
}

// If that fails, the row has only the snapshot's ID, and a step before the approval checks that it exists.
void addSnapshotTime(events::PendingItem &item, const LoadedTree &tree)
{
    SettingChange &change = *std::ranges::find(item.settings, u"snapshot_id"_s, &SettingChange::key);
    if (const auto found = process::aside([&] { return findSnapshot(tree, item.name, change.after); }))
        change.label = found->snapshot.settings.value(u"started"_s);
}

} // namespace

void sendForecast(const Checkout &checkout, const Observation &seen, Decisions &decisions)
{
    for (const PlannedRoot &planned : std::as_const(decisions.roots))
        decisions.forecast.roots.append(planned.root->name);
    pending::PendingChanges pending = pendingIn(checkout, seen, decisions);
    // The survey of an account knows more than its record. A speculative plan has only the record.
    for (const pending::Pending &item : std::as_const(pending.items)) {
        if (item.kind == aws::accountsKind && checkout.request.isSpeculative())
            decisions.forecast.accounts.append(item);
    }
    pending.items.removeIf([](const pending::Pending &item) { return item.kind == aws::accountsKind; });
    QStringList launching;
    for (const lifecycle::Root &root : std::as_const(decisions.emission.roots)) {
        if (root.mayApply && root.lifecycle == "instance-image"_L1 && !checkout.request.isShutdown)
            launching.append(root.name);
    }
    pending.items += pending::ephemeralLaunches(checkout.emitted(), checkout.meta(), launching);
    decisions.forecast.changes =
        pending::forecastOf(pending, checkout.emitted(), checkout.meta(), decisions.forecast.roots,
                            cloud::cachedPrices(), rootVolumeTypes(checkout.tree(), pending));
    decisions.forecast.changes.items += decisions.forecast.accounts;
    for (const QString &root : std::as_const(decisions.forecast.roots))
        decisions.forecast.digests.insert(root,
                                          forecastDigest(checkout.tree(), decisions.forecast.changes, root));
    decisions.forecast.changes.drift = driftForecast(checkout, seen, decisions);
    addPortForecast(decisions.forecast.changes.drift, decisions, checkout.meta());
    for (QList<events::PendingItem> *items :
         {&decisions.forecast.changes.items, &decisions.forecast.changes.drift}) {
        for (events::PendingItem &item : *items) {
            if (pending::RowText::verbOf(item) == pending::Verb::RollBack)
                addSnapshotTime(item, checkout.tree());
        }
    }
    checkout.session.events.send(decisions.forecast.changes);
}

void reportRemaining(const Checkout &checkout, const Observation &seen, const Decisions &decisions,
                     pending::ApplyProgress progress)
{
    const LaunchScripts scripts =
        checkout.request.plans() && !checkout.session.stopped()
            ? readLaunchScripts(checkout.emitted(), checkout.meta(), checkout.environment())
            : LaunchScripts();
    pending::PendingChanges pending = pendingIn(checkout, seen, decisions, scripts);
    for (const events::PendingItem &account : decisions.forecast.accounts) {
        if (!pending.find(account.ref()) && (progress.failures.contains(aws::moduleAddress(account.ref())) ||
                                             !progress.roots.contains(account.root)))
            pending.items.append(pending::Pending{account});
    }
    for (const QString &sentence : scripts.problems)
        checkout.session.note(Notice::InstanceUnread, sentence);
    // A plan has these in its summary, and an apply in what is left.
    for (const QString &sentence : pending.insideNotes()) {
        events::Note note = events::makeNote(Notice::PendingInside, sentence);
        note.isDetail = !decisions.forecast.roots.isEmpty();
        checkout.session.sendNote(note);
    }
    if (!checkout.request.applies() || decisions.forecast.roots.isEmpty() || checkout.request.isShutdown)
        return;
    progress.hasFailed = !checkout.session.error.isEmpty() || checkout.session.stopped();
    progress.isBlocked =
        checkout.session.blocked && !checkout.session.stepFailed && !checkout.session.stopped();
    const events::Remaining remaining = pending::remainingOf(pending, checkout.meta(), progress);
    // A plan may have held more than the list, such as the repair of a change made in AWS.
    const bool isComplete =
        !progress.hasFailed && std::ranges::all_of(decisions.forecast.roots, [&](const QString &root) {
            return progress.roots.contains(root);
        });
    if (remaining.isEmpty() && !isComplete)
        return;
    // An empty list tells readers of the events that everything is in effect.
    if (!remaining.isEmpty() || events::meaningOf(checkout.session.notes) == events::Note::Meaning::Nothing)
        checkout.session.events.send(remaining);
    QList<model::ItemRef> blocked;
    for (const events::PendingItem &item : remaining.items) {
        if (!progress.refusals.value(aws::moduleAddress(item.ref())).isEmpty())
            blocked.append(item.ref());
    }
    for (const QString &line : pending::ChangeText::conclusion(remaining, checkout.session.notes, blocked))
        checkout.session.console.detail(line);
}

} // namespace csis::runs
