// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/deployedmodel.h"

#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/review/changetext.h"
#include "core/review/rowtext.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QIcon>
#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QIcon stateIcon(const QString &state)
{
    if (state == "missing"_L1 || state == "terminated"_L1 || state == "error"_L1)
        return look::icon(u"error"_s, look::Role::Error);
    if (state == "running"_L1 || state == "available"_L1 || state == "in-use"_L1 || state == "active"_L1)
        return look::icon(u"ok"_s, look::Role::Ok);
    if (state == "stopped"_L1)
        return look::icon(u"stop"_s, look::Role::Muted);
    return look::icon(state.isEmpty() || state == "unknown"_L1 ? u"help"_s : u"pending"_s, look::Role::Muted);
}

QString typeText(const DeployedRow &row)
{
    if (row.isPerson())
        return row.hasSudo ? DeployedModel::tr("Administrator") : DeployedModel::tr("User");
    const bool isInstance = row.type == "instance"_L1;
    const QString size = !row.resized ? row.size
                                      : (isInstance ? DeployedModel::tr("%1 (applied: %2)")
                                                    : DeployedModel::tr("%1 GiB (applied: %2)"))
                                            .arg(row.resized->actual, row.resized->applied);
    return isInstance ? size : u"%1 %2"_s.arg(row.type.toUpper(), size).trimmed();
}

QString daysText(const QStringList &days)
{
    QList<int> numbers;
    for (int day = 1; day <= model::weekdays().size(); ++day) {
        if (days.contains(model::weekdays().at(day - 1)))
            numbers.append(day);
    }
    QStringList names;
    for (const int day : std::as_const(numbers))
        names.append(QLocale().dayName(day, QLocale::ShortFormat));
    const bool isRange = numbers.size() > 2 && numbers.last() - numbers.first() == numbers.size() - 1;
    return isRange ? names.first() + u'–' + names.last() : names.join(u", "_s);
}

QString scheduleText(const DeployedRow &row)
{
    QStringList parts;
    if (row.isInstance() && !row.areSettingsKnown)
        parts.append(DeployedModel::tr("not recorded"));
    if (row.schedule)
        parts.append(u"%1 %2–%3"_s.arg(daysText(row.schedule->days), row.schedule->start, row.schedule->stop)
                         .trimmed());
    if (row.idleMinutes > 0)
        parts.append(DeployedModel::tr("idle stop %1 min").arg(row.idleMinutes));
    if (parts.isEmpty() && row.isInstance())
        return DeployedModel::tr("always on");
    return parts.join(u", "_s);
}

QString backupText(const DeployedRow &row)
{
    if (!row.isDeployed || row.isInstance() || row.isPerson())
        return {};
    if (row.snapshots && !row.snapshots->isEmpty())
        return DeployedModel::timeText(row.snapshots->first().taken);
    if (!row.snapshots && (row.isVolume() || row.hasBackups))
        return DeployedModel::tr("not read");
    if (!row.areSettingsKnown)
        return DeployedModel::tr("not recorded");
    return row.hasBackups ? DeployedModel::tr("none yet") : DeployedModel::tr("backups off");
}

QString pendingStep(const events::PendingItem &item)
{
    using review::ChangeText;
    const QString edits = review::RowText::texts(item).join(u"; "_s);
    const QString advice = withoutCodeMarks(review::RowText::advice(item).sentence);
    if (item.action != events::PendingItem::Action::Update || edits.isEmpty())
        return review::RowText::describe(item, u" · "_s);
    if (!review::isApplicable(item))
        return advice + u' ' + ChangeText::tr("Changes: %1.").arg(edits);
    return DeployedModel::tr("Apply: %1").arg(advice.isEmpty() ? edits : edits + u". "_s + advice);
}

QString stepOfPerson(const DeployedRow &row)
{
    QStringList steps;
    for (const events::PendingItem &item : row.pending) {
        const bool losesLogin =
            item.access.contains(AccessChange{row.item.name, AccessChange::Kind::LosesLogin});
        if (item.ref() == row.item)
            steps.append(pendingStep(item));
        else if (item.access.isEmpty() || item.waitsForStart() || !item.obstacle.isEmpty())
            steps.append(withoutCodeMarks(review::RowText::advice(item).sentence));
        else
            steps.prepend(losesLogin ? DeployedModel::tr("Apply to revoke the access")
                                     : DeployedModel::tr("Apply to change the access"));
    }
    if (!row.hasKey && row.isDeclared)
        steps.append(DeployedModel::tr("Add an SSH key"));
    return steps.value(0);
}

int percentUsed(const DeployedRow &row)
{
    return row.disk && row.disk->total > 0 ? int(100 * row.disk->used / row.disk->total) : -1;
}

} // namespace

void DeployedModel::setRows(const QList<DeployedRow> &rows, const ViewsPtr &views)
{
    const bool sameItems = std::ranges::equal(rows, m_rows, {}, &DeployedRow::item, &DeployedRow::item);
    if (!sameItems)
        beginResetModel();
    m_rows = rows;
    m_views = views;
    if (!sameItems)
        endResetModel();
    else if (!rows.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(int(rows.size()) - 1, ColumnCount - 1));
}

QString DeployedModel::timeText(const QDateTime &time)
{
    return QLocale().toString(time.toLocalTime(), u"d MMM yyyy, HH:mm"_s);
}

QString DeployedModel::statusText(const DeployedRow &row) const
{
    if (row.isPerson())
        return row.logins.isEmpty() ? tr("no account")
                                    : tr("on %n instance(s)", nullptr, int(row.logins.size()));
    const QString state = !row.isDeployed ? u"not-launched"_s : row.archived ? u"archived"_s : row.state;
    const QString text = m_live->text(row.item, state);
    return text.isEmpty() ? tr("not read") : text;
}

QIcon DeployedModel::statusIcon(const DeployedRow &row) const
{
    if (const auto activity = m_live->activity(row.item))
        return activity->phase == LiveStatus::Activity::Phase::Failed
                   ? look::icon(u"error"_s, look::Role::Error)
                   : look::icon(u"waiting"_s, look::Role::Accent);
    if (row.isPerson())
        return stateIcon(row.logins.isEmpty() ? u"stopped"_s : u"active"_s);
    if (row.resized)
        return look::icon(u"warning"_s, look::Role::Warning);
    return stateIcon(row.isDeployed ? row.state : u"not-launched"_s);
}

QString DeployedModel::nextStep(const DeployedRow &row) const
{
    constexpr int nearlyFull = 90;
    if (const auto activity = m_live->activity(row.item); activity && !activity->cause.isEmpty())
        return activity->cause;
    if (!row.formerName.isEmpty() && (row.isPerson() || row.pending.isEmpty()))
        return tr("Apply to rename it from %1").arg(row.formerName);
    if (row.isPerson())
        return stepOfPerson(row);
    if (!row.isDeployed && row.pending.value(0).obstacle.isEmpty())
        return tr("Apply to create it");
    if (!row.pending.isEmpty())
        return pendingStep(row.pending.first());
    if (row.resized)
        return tr("Review it, because it was changed in AWS");
    if (row.report.hasUserdataFailed() || !row.report.problems.isEmpty())
        return tr("Read its report: %1").arg(row.report.summary());
    if (percentUsed(row) >= nearlyFull)
        return tr("Grow the disk, which is nearly full");
    return row.report.upkeep.updates && row.report.upkeep.updates->needsReboot
               ? tr("Restart it to finish the updates")
               : QString();
}

QString DeployedModel::text(const DeployedRow &row, int column) const
{
    switch (column) {
    case Name:
        return row.item.name;
    case Type:
        return typeText(row);
    case Status:
        return statusText(row);
    case Disk:
        return percentUsed(row) < 0 ? QString() : tr("%1% used").arg(percentUsed(row));
    case Schedule:
        return scheduleText(row);
    case LastBackup:
        return backupText(row);
    case NextStep:
        return nextStep(row);
    default: {
        if (row.resized)
            return row.resized->monthly
                       ? cost::CostText::amount(cost::ItemCost{.monthly = *row.resized->monthly})
                       : tr("unknown");
        const cost::ItemCost *found = m_views ? m_views->cost.find(row.item) : nullptr;
        if (const cost::ItemCost *applied = m_views ? m_views->appliedCost.find(row.item) : nullptr)
            found = applied;
        return found ? cost::CostText::amount(*found) : row.isPerson() ? QString() : tr("unknown");
    }
    }
}

QVariant DeployedModel::data(const QModelIndex &index, int role) const
{
    const DeployedRow &row = m_rows.at(index.row());
    if (role == Qt::DisplayRole)
        return text(row, index.column());
    if (role == Qt::ToolTipRole && !text(row, index.column()).isEmpty())
        return u"<p>%1</p>"_s.arg(text(row, index.column()).toHtmlEscaped());
    if (role == Qt::DecorationRole && index.column() == Name)
        return look::icon(row.item.kind == "storages"_L1 ? u"storage-"_s + row.type : row.type);
    if (role == Qt::DecorationRole && index.column() == Status)
        return statusIcon(row);
    return {};
}

QVariant DeployedModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role != Qt::DisplayRole || orientation != Qt::Horizontal)
        return {};
    return QStringList{tr("Name"),     tr("Type"),        tr("Status"), tr("Disk"),
                       tr("Schedule"), tr("Last backup"), tr("Cost"),   tr("Next step")}
        .value(section);
}

} // namespace csis::shell

#include "moc_deployedmodel.cpp"
