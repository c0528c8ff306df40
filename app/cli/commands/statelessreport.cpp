// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/statelessreport.h"

#include "app/cli/console.h"
#include "core/base/text.h"
#include "workers/runs/gatereport.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QString signOf(const QString &verb)
{
    static const QMap<QString, QString> signs{
        {u"create"_s, u"+"_s}, {u"update"_s, u"~"_s}, {u"replace"_s, u"-/+"_s}, {u"destroy"_s, u"-"_s}};
    return signs.value(verb, u"."_s);
}

// Other people's tags must not control the terminal.
QString printableTag(QString text)
{
    static const QRegularExpression controls(u"\\p{C}"_s);
    return text.replace(controls, u" "_s);
}

// A resource that is destroyed while one of its type is created may have been renamed.
QString renamedTo(const gate::Change &destroyed, const gate::Plan &plan)
{
    QStringList created;
    for (const gate::Change &change : plan.changes) {
        if (change.action == gate::PlanAction::Create && change.type == destroyed.type)
            created.append(change.address);
    }
    return destroyed.action == gate::PlanAction::Delete && created.size() == 1 ? created.first() : QString();
}

// The module call under which the plan creates the same resource again. Empty if there is none.
QString renamedModule(const gate::Change &destroyed, const gate::Plan &plan)
{
    for (const gate::Change &change : plan.changes) {
        if (change.action == gate::PlanAction::Create && change.address.startsWith("module."_L1) &&
            destroyed.address.startsWith("module."_L1) &&
            change.address.section(u'.', 2) == destroyed.address.section(u'.', 2))
            return change.address.section(u'.', 0, 1);
    }
    return {};
}

QString estateSummary(const stateless::Planned &planned)
{
    const gate::Plan &plan = planned.verdict.plan;
    if (planned.hasChanges()) {
        return tr("Estate %1: %2 to create, %3 to change, %4 to replace, %5 to destroy.")
                   .arg(planned.estate)
                   .arg(plan.creates)
                   .arg(plan.updates)
                   .arg(plan.replaces)
                   .arg(plan.destroys) +
               (planned.released.isEmpty()
                    ? QString()
                    : QString(u' ' + tr("%1 to release.").arg(planned.released.size())));
    }
    if (!planned.kept.isEmpty())
        return tr("Nothing to apply, but estate %1 has resources that are not in the configuration (%2 "
                  "kept).")
            .arg(planned.estate)
            .arg(planned.kept.size());
    if (!planned.isComplete)
        return tr("Nothing to apply, but estate %1 could not be fully checked for removed resources.")
            .arg(planned.estate);
    return tr("No changes: estate %1 matches the configuration (%2 resources).")
        .arg(planned.estate)
        .arg(planned.known);
}

void showRemedies(const gate::Change &change, const gate::Plan &plan)
{
    for (const gate::Loss &loss : change.losses) {
        if (loss.lossClass != gate::LossClass::Outage && loss.sanctionedBy.isEmpty())
            complain(tr("To allow it, pass --allow-change %1.")
                         .arg(shellQuote(change.address + u'=' + loss.rule)));
    }
    if (change.sanction != gate::Sanction::Refused)
        return;
    const auto quoted = [](QString address) { return address.replace(u'\'', u"'\\''"_s); };
    const auto isNamed = [&change](const char *name) {
        return change.address.startsWith(change.type + u'.' + QLatin1StringView(name) + u'[');
    };
    complain(tr("To destroy it, pass --allow-destroy '%1'.").arg(quoted(change.address)));
    if (isNamed(stateless::undeclaredName) || isNamed(stateless::foreignName))
        complain(tr("If someone else manages it, pass --foreign '%1'.")
                     .arg(quoted(isNamed(stateless::foreignName) ? change.address.section(u'"', 1, -2)
                                                                 : change.address)));
    else if (const QString module = renamedModule(change, plan); !module.isEmpty())
        complain(tr("If you renamed the module, run: stateless mv '%1' '%2'")
                     .arg(quoted(change.address.section(u'.', 0, 1)), quoted(module)));
    else if (const QString renamed = renamedTo(change, plan); !renamed.isEmpty())
        complain(tr("If you renamed it, run: stateless mv '%1' '%2'")
                     .arg(quoted(change.address), quoted(renamed)));
}

QString adoptionHint(const stateless::AdoptionCandidate &candidate)
{
    return tr("%1 matches the existing %2. To adopt it, pass --adopt %3")
        .arg(candidate.address, candidate.id, shellQuote(candidate.address + u'=' + candidate.id));
}

} // namespace

void showForeign(const stateless::ForeignReport &report)
{
    printLine(tr("Foreign resources: %1. Types searched: %2.")
                  .arg(report.resources.size())
                  .arg(report.searched.isEmpty() ? tr("none") : report.searched.join(u", "_s)));
    for (const stateless::LiveObject &object : report.resources)
        printLine(
            u"  "_s +
            printableTag(
                QStringList{object.type, object.id, object.region, object.tags.value(u"Name"_s)}.join(u' '))
                .simplified());
    for (const auto &[type, error] : report.notSearched.asKeyValueRange())
        printLine(tr("Could not search %1: %2").arg(type, error));
    for (const auto &[estate, count] : report.otherEstates.asKeyValueRange())
        printLine(tr("Resources of estate %2: %1").arg(count).arg(printableTag(estate)));
    for (const stateless::AdoptionCandidate &candidate : report.candidates)
        printLine(adoptionHint(candidate));
}

void showPlanned(const stateless::Planned &planned)
{
    for (const QString &note : planned.notes)
        complain(note);
    if (planned.reportsForeign)
        showForeign(planned.foreign);
    for (const stateless::PlannedChange &change : planned.changes) {
        if (change.verb == "forget"_L1)
            continue; // listed as released
        printLine(u"%1 %2%3"_s.arg(signOf(change.verb).rightJustified(3), change.address,
                                   change.id.isEmpty() ? QString() : u" ("_s + change.id + u')'));
        for (const QString &detail : change.details)
            printLine(u"      "_s + detail);
    }
    for (const auto &[address, id] : planned.released.asKeyValueRange())
        printLine(u"  . "_s + tr("%1 (%2) leaves the estate and stays in AWS").arg(address, id));
    printLine(estateSummary(planned));
    for (const stateless::AdoptionCandidate &candidate : planned.foreign.candidates) {
        if (!planned.reportsForeign && !candidate.blocks)
            complain(tr("Possible duplicate: %1").arg(adoptionHint(candidate)));
    }
    for (const QString &line : planned.verdict.errors)
        complain(line);
    for (const gate::Change &change : planned.verdict.plan.changes)
        showRemedies(change, planned.verdict.plan);
}

QJsonObject foreignJson(const stateless::ForeignReport &report)
{
    const auto objectOf = [](const auto &map) {
        QJsonObject object;
        for (const auto &[key, value] : map.asKeyValueRange())
            object.insert(key, value);
        return object;
    };
    QJsonArray resources;
    for (const stateless::LiveObject &object : report.resources)
        resources.append(QJsonObject{{u"type"_s, object.type},
                                     {u"id"_s, object.id},
                                     {u"region"_s, object.region},
                                     {u"name"_s, object.tags.value(u"Name"_s)}});
    QJsonArray candidates;
    for (const stateless::AdoptionCandidate &candidate : report.candidates)
        candidates.append(QJsonObject{{u"address"_s, candidate.address},
                                      {u"id"_s, candidate.id},
                                      {u"matched"_s, QJsonArray::fromStringList(candidate.matched)},
                                      {u"blocks"_s, candidate.blocks}});
    return {{u"resources"_s, resources},
            {u"candidates"_s, candidates},
            {u"otherEstates"_s, objectOf(report.otherEstates)},
            {u"searched"_s, QJsonArray::fromStringList(report.searched)},
            {u"notSearched"_s, objectOf(report.notSearched)}};
}

QJsonObject plannedJson(const stateless::Planned &planned, bool applied)
{
    QJsonArray changes;
    for (const stateless::PlannedChange &change : planned.changes)
        changes.append(change.json);
    QJsonArray released;
    for (const auto &[address, id] : planned.released.asKeyValueRange())
        released.append(QJsonObject{{u"address"_s, address}, {u"id"_s, id}});
    QJsonArray targets;
    for (const stateless::CloudPlace &place : planned.targets) {
        if (const QJsonObject target{{u"account"_s, place.account}, {u"region"_s, place.region}};
            !targets.contains(target))
            targets.append(target);
    }
    return {{u"estate"_s, planned.estate},
            {u"known"_s, planned.known},
            {u"targets"_s, targets},
            {u"changes"_s, changes},
            {u"released"_s, released},
            {u"notes"_s, QJsonArray::fromStringList(planned.notes)},
            {u"kept"_s, QJsonArray::fromStringList(planned.kept)},
            {u"complete"_s, planned.isComplete},
            {u"foreign"_s, foreignJson(planned.foreign)},
            {u"gate"_s, runs::gateReport(planned.verdict)},
            {u"applied"_s, applied}};
}

} // namespace csis::cli
