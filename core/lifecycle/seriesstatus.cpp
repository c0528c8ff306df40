// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/seriesstatus.h"

#include "core/aws/place.h"
#include "core/packer/fingerprint.h"
#include "core/packer/problems.h"
#include "core/packer/say.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

using packer::tr;

SeriesStatus recordedStatus(const config::Configuration &configuration, const meta::MetaState &meta,
                            const packer::Series &series)
{
    SeriesStatus status{
        .item = series.item().ref(), .runtime = series.runtime->name, .parent = series.parent};
    status.fingerprint = packer::fingerprintOf(configuration, series);
    for (const meta::BuildRecord &build : meta.lineage) {
        if (build.series == status.item.name &&
            (build.runtime.isEmpty() || build.runtime == status.runtime) &&
            aws::originOf(build) != "stock"_L1) {
            status.builds.append(build);
            status.head = build.buildId;
        }
    }
    if (!series.image || status.head.isEmpty())
        return status;
    for (const model::Instance &instance : configuration.instances) {
        if (instance.image != series.image->name ||
            meta.pins.instances.value(instance.name, status.head) == status.head)
            continue;
        const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, instance.type);
        if (builder && aws::runtimeOf(configuration, *builder) == series.runtime)
            status.instancesBehind.append(instance.name);
    }
    return status;
}

/// The AMI from which the head was baked; empty if the record does not say.
QString recordedParent(const SeriesStatus &status)
{
    const QString parent = status.builds.isEmpty() ? QString() : status.builds.last().raw[u"parent"_s].text();
    return parent.startsWith("ami-"_L1) ? parent : QString();
}

/// Sets the parent build, and returns whether the choice of parent makes the series due.
SeriesStatus::Due chooseParent(SeriesStatus &status, const SeriesStatus &parent, const meta::Pins &pins,
                               bool follows)
{
    using enum SeriesStatus::Due;
    QString pin = follows ? QString() : pins.images.value(status.key(), pins.images.value(status.item.name));
    // After an edit of `source_image`, the pin still names a build of the old parent.
    if (!std::ranges::contains(parent.builds, pin, &meta::BuildRecord::buildId))
        pin.clear();
    status.parentBuild = pin.isEmpty() && !parent.bakes() ? parent.head : pin;
    const QString used = recordedParent(status);
    status.isParentBehind = !used.isEmpty() && !parent.head.isEmpty() && used != parent.head;
    if (follows && parent.bakes())
        return ParentBakes;
    const bool isChosen = !status.parentBuild.isEmpty() && (follows || !pin.isEmpty());
    return isChosen && !used.isEmpty() && used != status.parentBuild ? ParentMoved : No;
}

qint64 ageInDays(const meta::BuildRecord &build, QDate today)
{
    static const QRegularExpression date(uR"(\A(\d{4})\D?(\d\d)\D?(\d\d))"_s);
    const QRegularExpressionMatch match = date.match(build.raw[u"run"_s].text());
    return QDate(match.captured(1).toInt(), match.captured(2).toInt(), match.captured(3).toInt())
        .daysTo(today);
}

std::pair<SeriesStatus::Due, QString> dueReason(const config::Configuration &configuration,
                                                const SeriesStatus &status, const packer::Series &series,
                                                SeriesStatus::Due byParent, QDate today)
{
    using enum SeriesStatus::Due;
    if (status.builds.isEmpty())
        return {NoBuild, tr("no build yet")};
    if (byParent == ParentBakes)
        return {byParent, tr("its parent %1 is baked first (parent_policy: follow)").arg(status.parent)};
    if (byParent == ParentMoved)
        return {byParent,
                tr("its parent moved from %1 to %2").arg(recordedParent(status), status.parentBuild)};

    const meta::BuildRecord &head = status.builds.last();
    const QString scheme = head.raw[u"fingerprint_scheme"_s].text();
    const bool isComparable =
        scheme == packer::fingerprintScheme || scheme == packer::saltedFingerprintScheme;
    const QString salt = head.raw[u"fingerprint_salt"_s].text();
    const QString current = packer::saltedDigest(
        status.fingerprint, configuration.opened ? configuration.opened->clear(salt) : salt);
    if (const QString recorded = head.raw[u"input_fingerprint"_s].text(); isComparable && recorded != current)
        return {InputsChanged, tr("inputs changed (%1 -> %2)").arg(recorded.left(12), current.left(12))};
    const int limit = series.image ? 0 : series.os->node.find(u"update").find(u"refresh_days").text().toInt();
    if (const qint64 age = ageInDays(head, today); limit > 0 && age >= limit)
        return {TooOld, tr("%1 is %2 days old (refresh_days: %3)").arg(status.head).arg(age).arg(limit)};

    QString why = tr("current (%1)").arg(status.head);
    if (head.raw[u"simulated"_s].boolean())
        why += tr(", simulated");
    if (!isComparable)
        why +=
            tr("; it was not recorded by `bake`, so edits are not detected until you bake it with --force");
    if (status.isParentBehind)
        why += tr("; `upgrade image %1` moves it to the newest build of %2")
                   .arg(status.item.name, status.parent);
    return {No, why};
}

} // namespace

bool namesSeries(const config::Configuration &configuration, const QString &name, const SeriesStatus &status)
{
    const QString series = name.section(u'@', 0, 0);
    const model::Item *item = configuration.image(series);
    if (!item)
        item = configuration.builder(config::BuilderClass::Os, series);
    const model::Builder *runtime = configuration.builder(
        config::BuilderClass::Runtime, name.contains(u'@') ? name.section(u'@', 1) : status.runtime);
    return item && item->ref() == status.item && runtime && runtime->name == status.runtime;
}

QList<SeriesStatus> seriesStatus(const config::Configuration &configuration, const meta::MetaState &meta,
                                 QDate today, const BakeSelection &selection)
{
    const QList<packer::Series> all = packer::allSeries(configuration);
    QList<SeriesStatus> statuses;
    for (const packer::Series &series : all) {
        SeriesStatus status = recordedStatus(configuration, meta, series);
        const auto selects = [&](const QString &name) { return namesSeries(configuration, name, status); };
        status.isSelected =
            (selection.names.isEmpty() || std::ranges::any_of(selection.names, selects)) &&
            (selection.runtime.isEmpty() || selects(status.item.name + u'@' + selection.runtime));
        for (const packer::Problem &problem : packer::problemsOf(configuration, series, all))
            status.problems.append(problem.message);
        statuses.append(status);
    }
    const auto parentOf = [&](const SeriesStatus &child) -> SeriesStatus * {
        const auto found =
            std::ranges::find(statuses, QString(child.parent + u'@' + child.runtime), &SeriesStatus::key);
        return found == statuses.end() ? nullptr : &*found;
    };
    for (qsizetype i = 0; i < all.size(); ++i) {
        SeriesStatus &status = statuses[i];
        const SeriesStatus *parent = all[i].image ? parentOf(status) : nullptr;
        const SeriesStatus::Due byParent =
            parent ? chooseParent(status, *parent, meta.pins, all[i].image->parentPolicy == "follow"_L1)
                   : SeriesStatus::Due::No;
        std::tie(status.due, status.why) = selection.force && status.isSelected
                                               ? std::pair(SeriesStatus::Due::Forced, tr("forced"))
                                               : dueReason(configuration, status, all[i], byParent, today);
    }
    for (const SeriesStatus &status : std::views::reverse(statuses)) {
        if (SeriesStatus *parent = parentOf(status); parent && status.bakes() && parent->head.isEmpty())
            parent->isSelected = true;
    }
    return statuses;
}

} // namespace csis::lifecycle
