// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The list of pending changes, as problems.
#include "core/base/remedies.h"
#include "core/lifecycle/projectchanges.h"
#include "core/model/singlefile.h"
#include "core/pending/changetext.h"
#include "core/pending/pendingchanges.h"
#include "core/pending/rowtext.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/terraform/sources.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using pending::ChangeText;
using pending::Pending;

bool isImmutable(const Pending &item, const SettingChange &change)
{
    return !item.immutable.isEmpty() && change.consequence == Consequence::Replacement;
}

QString settingsText(const Pending &item, const auto &isWanted)
{
    QStringList texts;
    for (SettingChange change : item.settings) {
        change.obstacle.clear();
        if (isWanted(change))
            texts.append(ChangeText::setting(change));
    }
    return texts.join(u"; "_s);
}

void checkImmutable(const Subject &subject, Findings &findings)
{
    for (const Pending &item : subject.pending->items) {
        if (item.immutable.isEmpty())
            continue;
        const QString parameters = item.immutable.keys().join(u", "_s);
        QString advice;
        if (parameters == "mounts"_L1)
            advice = item.needsLiveUpdates
                         ? RuleText::tr(". To keep the instance, set `config.live_updates: true`")
                         : RuleText::tr(". To keep the instance, detach the storage, apply, and attach it "
                                        "again with live updates");
        const meta::LaunchParameters launch = subject.meta.launchParams.value(item.name);
        const QString edits = settingsText(item, std::bind_front(isImmutable, item));
        const QString cause =
            subject.configuration.isSingleFile
                ? ChangeText::tr("Instance '%1' is already launched, so these settings cannot change: %2.")
                      .arg(item.name, edits.isEmpty() ? parameters : edits)
                : RuleText::tr(
                      "instance '%1' was launched (run %2) and its launch parameters changed (%3); launch "
                      "parameters are immutable after launch -- replace the instance%4.%5")
                      .arg(item.name, launch.launchedRun.isEmpty() ? launch.run : launch.launchedRun,
                           parameters,
                           byReader(RuleText::tr(" (upgrade instance, or decommission and redeclare)")),
                           edits.isEmpty() ? QString() : u' ' + ChangeText::tr("Changes: %1.").arg(edits));
        const Remedy replace = Remedies::replace(item.name);
        const QString fix =
            ChangeText::tr("Undo the edit, or replace the instance with `%1`").arg(mention(replace));
        findings.add(item.ref(), item.immutable.first(), cause + u' ' + fix + advice + u'.')
            .advice.remedies = {replace};
    }
}

Advice adviceOnRow(const events::PendingItem &item)
{
    return {pending::RowText::describe(item, u" · "_s), pending::RowText::advice(item).remedies};
}

void checkInside(const Subject &subject, Findings &findings)
{
    for (const Pending &item : subject.pending->items) {
        if (item.inside.isEmpty())
            continue;
        QString message = lifecycle::InstanceUpdates::describe(item.inside);
        if (const QString edits = settingsText(item, std::mem_fn(&SettingChange::isInside)); !edits.isEmpty())
            message += u' ' + ChangeText::tr("Changes: %1.").arg(edits);
        if (item.waitsForStart())
            message += u' ' + offering(ChangeText::waiting(item));
        Diagnostic &found = findings.add(item.ref(), u"name"_s, message);
        found.arguments = {{u"instance"_s, item.name}};
        // Otherwise the message names no command.
        if (!item.inside.isLive || item.waitsForStart())
            found.advice = adviceOnRow(item);
        if (item.inside.isLive && item.inside.revoked.isEmpty())
            found.severity = Severity::Info;
    }
}

// The request to remove an item, or else the list that it was in.
Location placeInEditor(const Subject &subject, const Pending &item)
{
    Location list;
    for (const auto &[file, document] : subject.documents.asKeyValueRange()) {
        for (const yaml::Node &request : yaml::asList(document.root.find(u"removed"))) {
            if (request.find(u"name").text() == item.name &&
                item.kind.startsWith(request.find(u"kind").text()))
                return {file, request.range()};
        }
        const yaml::Entry *entry = file == model::impliedFile ? nullptr : document.root.entry(item.kind);
        if (entry && (list.file.isEmpty() || file < list.file))
            list = {file, entry->key.range()};
    }
    return list;
}

// Where a missing entry was, or what may have taken its place.
Location placeOfRemoval(const Subject &subject, const Pending &item)
{
    const config::Configuration &project = subject.configuration;
    if (item.possibleNames.isEmpty()) {
        if (Location where = placeInEditor(subject, item); !where.file.isEmpty())
            return where;
    }
    return item.possibleNames.isEmpty() ? project.locate(terraform::settingsRef(), u"id"_s)
                                        : project.locate({item.kind, item.possibleNames.first()}, u"name"_s);
}

/// Reports what the other rules leave: the changes that an apply makes, or else those that it does not.
void reportChanges(const Subject &subject, Findings &findings, bool areBlocked)
{
    for (const Pending &whole : subject.pending->items) {
        if (whole.action == Pending::Action::Create && whole.obstacle.isEmpty())
            continue;
        events::PendingItem item = static_cast<const events::PendingItem &>(whole);
        item.updates.clear();
        item.settings.removeIf([&](const SettingChange &change) {
            return (change.isInside && !whole.inside.isEmpty()) || isImmutable(whole, change) ||
                   (item.obstacle.isEmpty() && change.obstacle.isEmpty()) == areBlocked;
        });
        if (item.settings.isEmpty() && (areBlocked ? item.obstacle.isEmpty() : !pending::isApplicable(item)))
            continue;
        if (!areBlocked && pending::consequenceOf(item) < Consequence::LostProtection)
            continue;
        Diagnostic &found = findings.add(item.ref(), u"name"_s, ChangeText::describe(item));
        if (!item.settings.isEmpty())
            found.where = std::ranges::max(item.settings, {}, &SettingChange::consequence).location;
        else if (whole.location.file.isEmpty())
            found.where = placeOfRemoval(subject, whole);
        found.arguments = {{u"kind"_s, item.kind}, {u"name"_s, item.name}};
        found.advice = adviceOnRow(item);
    }
}

void checkApplicable(const Subject &subject, Findings &findings)
{
    reportChanges(subject, findings, false);
}

void checkBlocked(const Subject &subject, Findings &findings)
{
    if (lifecycle::projectChanges(subject.configuration, subject.meta)
            .isEmpty()) // project.changed says it once for all items
        reportChanges(subject, findings, true);
}

/// In a project that does not load, a missing entry or value would look like a change.
template<auto check> void ifProjectLoads(const Subject &subject, Findings &findings)
{
    if (subject.loads)
        check(subject, findings);
}

} // namespace

bool isPendingChange(const Diagnostic &finding)
{
    return finding.id == "instance.pending"_L1 || finding.id.startsWith("change."_L1);
}

QList<Rule> pendingChangeRules()
{
    return {
        {u"instance.pending"_s, Severity::Warning, ifProjectLoads<checkInside>},
        {u"launch.immutable"_s, Severity::Error, ifProjectLoads<checkImmutable>},
        {u"change.pending"_s, Severity::Warning, ifProjectLoads<checkApplicable>},
        {u"change.blocked"_s, Severity::Warning, ifProjectLoads<checkBlocked>},
    };
}

} // namespace csis::rules
