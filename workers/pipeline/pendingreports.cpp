// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/pendingreports.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/aws/instanceroot.h"
#include "core/aws/place.h"
#include "core/meta/resources.h"
#include "core/pending/changetext.h"
#include "core/pending/forecaster.h"
#include "core/pending/rowtext.h"
#include "workers/cloud/openedports.h"
#include "workers/cloud/pricelist.h"
#include "workers/instances/instanceupdater.h"
#include "workers/instances/snapshots.h"
#include "workers/pipeline/reviewfile.h"
#include "workers/process/aside.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

pending::PendingChanges pendingIn(const RunContext &context, const LaunchScripts &scripts = {})
{
    const lifecycle::RunOptions options = context.options();
    return pending::pendingChanges(*context.emitted, context.tree.meta,
                                   {&options, context.isStopped, scripts.byId});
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
QList<events::PendingItem> driftForecast(const RunContext &context)
{
    meta::Resources resources(context.tree.meta);
    QHash<model::ItemRef, QStringList> drifted;
    for (const auto &[item, values] : context.valuesInAws.asKeyValueRange()) {
        meta::ResourceRecord record = resources.find(item.kind, item.name);
        if (const QStringList keys = takeValues(record, values); !keys.isEmpty()) {
            resources.set(item.kind, item.name, record);
            drifted.insert(item, keys);
        }
    }
    if (drifted.isEmpty())
        return {};
    meta::MetaState actual = context.tree.meta;
    actual.files.insert(meta::file::resources, resources.record());
    const lifecycle::RunOptions options = context.options();
    pending::PendingChanges pending =
        pending::pendingChanges(*context.emitted, actual, {&options, context.isStopped});
    pending.items.removeIf([&](const pending::Pending &item) { return !drifted.contains(item.ref()); });
    // If the YAML has taken the value over, nothing is left of that change.
    for (const events::PendingItem &listed : context.forecast.items) {
        if (drifted.contains(listed.ref()) && !pending.find(listed.ref()))
            pending.items.append(pending::Pending{{listed.root, listed.kind, listed.name}});
    }
    for (pending::Pending &item : pending.items) {
        for (const QString &key : drifted.value(item.ref()))
            item.changedInAws.append(context.conceal(key));
    }
    return pending::forecastOf(pending, *context.emitted, actual, context.plannedRoots, cloud::cachedPrices())
        .items;
}

// Only instances that wait for their storages are planned after the approval. If AWS does not answer here,
// their plan asks again.
QList<events::PendingItem> portForecast(const RunContext &context)
{
    QList<events::PendingItem> items;
    if (!context.request.stateQuery ||
        !std::ranges::contains(context.forecast.items, aws::storagesKind, &events::PendingItem::kind))
        return items;
    const meta::Resources records(context.tree.meta);
    for (const aws::InstanceOwner &owner : aws::instanceOwners(*context.emitted)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(*context.emitted, *owner.builder);
        QStringList ids;
        QStringList applied;
        for (const model::Instance *instance : owner.instances) {
            ids.append(meta::instanceId(context.tree.meta, instance->name));
            applied += entriesOfListValue(records.find(instance->kind, instance->name)
                                              .settings.value(model::internalPortsKey.toString()));
        }
        if (!runtime || ids.join(QString()).isEmpty() || !context.plannedRoots.contains(owner.builder->name))
            continue;
        // What the last apply opened was not opened in AWS, even if the YAML no longer has it.
        aws::RuntimeView known = aws::viewOf(*runtime);
        known.internalPorts += model::portRanges(applied);
        const auto ports = process::aside([&] {
            return context.clientOf(*runtime).and_then(
                [&](const cloud::AwsClient &client) { return cloud::openedPorts(client, ids, known); });
        });
        events::PendingItem shared{owner.builder->name, {}, owner.builder->name};
        for (const QString &port : ports.value_or(QStringList()))
            shared.settings.append({events::openedPortKey, port, unsetValue});
        if (!shared.settings.isEmpty())
            items.append(shared);
    }
    return items;
}

// If that fails, the row has only the snapshot's ID, and a step before the approval checks that it exists.
void addSnapshotTime(events::PendingItem &item, const LoadedTree &tree)
{
    SettingChange &change = *std::ranges::find(item.settings, u"snapshot_id"_s, &SettingChange::key);
    if (const auto found = process::aside([&] { return findSnapshot(tree, item.name, change.after); }))
        change.label = found->snapshot.settings.value(u"started"_s);
}

} // namespace

void sendForecast(RunContext &context)
{
    pending::PendingChanges pending = pendingIn(context);
    // The survey of an account knows more than its record. A speculative plan has only the record.
    for (const pending::Pending &item : std::as_const(pending.items)) {
        if (item.kind == aws::accountsKind && context.request.isSpeculative())
            context.accountForecast.append(item);
    }
    pending.items.removeIf([](const pending::Pending &item) { return item.kind == aws::accountsKind; });
    QStringList launching;
    for (const lifecycle::Root &root : std::as_const(context.emission.roots)) {
        if (root.mayApply && root.lifecycle == "instance-image"_L1 && !context.request.isShutdown)
            launching.append(root.name);
    }
    pending.items += pending::ephemeralLaunches(*context.emitted, context.tree.meta, launching);
    context.forecast = pending::forecastOf(pending, *context.emitted, context.tree.meta, context.plannedRoots,
                                           cloud::cachedPrices());
    context.forecast.items += context.accountForecast;
    for (const QString &root : std::as_const(context.plannedRoots))
        context.forecastDigests.insert(root, forecastDigest(context, root));
    context.forecast.drift = driftForecast(context) + portForecast(context);
    for (QList<events::PendingItem> *items : {&context.forecast.items, &context.forecast.drift}) {
        for (events::PendingItem &item : *items) {
            if (pending::RowText::verbOf(item) == pending::Verb::RollBack)
                addSnapshotTime(item, context.tree);
        }
    }
    context.events.send(context.forecast);
}

void reportRemaining(const RunContext &context)
{
    const LaunchScripts scripts =
        context.request.plans() && !context.stopped()
            ? readLaunchScripts(*context.emitted, context.tree.meta, context.target.environment)
            : LaunchScripts();
    pending::PendingChanges pending = pendingIn(context, scripts);
    for (const events::PendingItem &account : context.accountForecast) {
        if (!pending.find(account.ref()) &&
            (context.progress.failures.contains(aws::moduleAddress(account.ref())) ||
             !context.progress.roots.contains(account.root)))
            pending.items.append(pending::Pending{account});
    }
    for (const QString &sentence : scripts.problems)
        context.note(Notice::InstanceUnread, sentence);
    // A plan has these in its summary, and an apply in what is left.
    for (const QString &sentence : pending.insideNotes()) {
        events::Note note = events::makeNote(Notice::PendingInside, sentence);
        note.isDetail = !context.plannedRoots.isEmpty();
        context.sendNote(note);
    }
    if (!context.request.applies() || context.plannedRoots.isEmpty() || context.request.isShutdown)
        return;
    pending::ApplyProgress progress = context.progress;
    progress.hasFailed = !context.error.isEmpty() || context.stopped();
    progress.isBlocked = context.blocked && !context.stepFailed && !context.stopped();
    const events::Remaining remaining = pending::remainingOf(pending, context.tree.meta, progress);
    // A plan may have held more than the list, such as the repair of a change made in AWS.
    const bool isComplete =
        !progress.hasFailed && std::ranges::all_of(context.plannedRoots, [&](const QString &root) {
            return progress.roots.contains(root);
        });
    if (remaining.isEmpty() && !isComplete)
        return;
    // An empty list tells readers of the events that everything is in effect.
    if (!remaining.isEmpty() || events::meaningOf(context.notes) == events::Note::Meaning::Nothing)
        context.events.send(remaining);
    QList<model::ItemRef> blocked;
    for (const events::PendingItem &item : remaining.items) {
        if (!progress.refusals.value(aws::moduleAddress(item.ref())).isEmpty())
            blocked.append(item.ref());
    }
    for (const QString &line : pending::ChangeText::conclusion(remaining, context.notes, blocked))
        context.console.detail(line);
}

} // namespace csis::runs
