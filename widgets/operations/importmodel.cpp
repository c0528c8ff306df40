// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/importmodel.h"

#include "core/base/placeholders.h"
#include "widgets/look/icons.h"
#include "widgets/look/tooltip.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using people::RowResult;

bool isAbsentUser(const RowResult &row)
{
    return row.row == 0;
}

// A tick does not change it, so that no row moves from under the pointer.
int rankOfRow(const RowResult &row)
{
    using enum RowResult::Status;
    if (isAbsentUser(row))
        return 3;
    if (row.status == Bad || !row.rivals.isEmpty())
        return 0;
    if (row.isOptional)
        return row.isFormer ? 1 : 2;
    return row.status == Existing ? 4 : 1;
}

QIcon iconOfStatus(RowResult::Status status)
{
    using enum RowResult::Status;
    switch (status) {
    case New:
        return look::icon(u"chip-create"_s, look::Role::Create);
    case Updated:
        return look::icon(u"chip-change"_s, look::Role::Change);
    case Existing:
        return look::icon(u"check"_s, look::Role::Muted);
    case Bad:
        return look::icon(u"error"_s, look::Role::Error);
    case Absent:
        return look::icon(u"user"_s, look::Role::Warning);
    case Removed:
        return look::icon(u"chip-destroy"_s, look::Role::Destroy);
    case Duplicate:
    case Skipped:
        break;
    }
    return look::icon(u"skipped"_s, look::Role::Muted);
}

} // namespace

void ImportModel::setImport(const people::UserImport &import)
{
    QList<RowResult> rows = import.rows + import.absent;
    std::ranges::stable_sort(rows, {}, rankOfRow);
    if (rows.size() == m_rows.size()) { // the view keeps its position
        m_rows = rows;
        announceRows();
        return;
    }
    beginResetModel();
    m_rows = rows;
    endResetModel();
}

void ImportModel::announceRows()
{
    if (!m_rows.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

int ImportModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int ImportModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString ImportModel::textOf(const RowResult &row, int column)
{
    switch (column) {
    case LoginColumn:
        return row.name;
    case RowColumn:
        return isAbsentUser(row) ? QString() : QString::number(row.row);
    case ResultColumn:
        return RowResult::label(row.status);
    default:
        return forStudio(row.details());
    }
}

QVariant ImportModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const RowResult &row = m_rows.at(index.row());
    const int column = index.column();
    if (role == Qt::DisplayRole)
        return textOf(row, column);
    if (role == Qt::CheckStateRole && column == LoginColumn)
        return row.isOptional ? QVariant(isTicked(row) ? Qt::Checked : Qt::Unchecked) : QVariant();
    if (role == Qt::DecorationRole && column == ResultColumn)
        return iconOfStatus(row.status);
    if (role == Qt::ToolTipRole && column == DetailsColumn)
        return look::plainToolTip(textOf(row, column));
    if (role == Qt::AccessibleDescriptionRole)
        return u"%1. %2"_s.arg(textOf(row, ResultColumn), textOf(row, DetailsColumn));
    if (role == Qt::ForegroundRole && column == DetailsColumn && row.status == RowResult::Status::Bad)
        return look::Look::instance().colour(look::Role::Error);
    if (role == Qt::ForegroundRole &&
        (column == RowColumn || (column == DetailsColumn && row.remarks.isEmpty())))
        return look::Look::instance().colour(look::Role::Muted);
    return {};
}

QVariant ImportModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const std::array titles{tr("Login name"), tr("Row"), tr("Result"), tr("Details")};
    return titles.at(std::size_t(section));
}

Qt::ItemFlags ImportModel::flags(const QModelIndex &index) const
{
    Qt::ItemFlags flags = QAbstractTableModel::flags(index);
    return flags.setFlag(Qt::ItemIsUserCheckable,
                         index.column() == LoginColumn && m_rows.at(index.row()).isOptional);
}

bool ImportModel::isTicked(const RowResult &row) const
{
    if (isAbsentUser(row))
        return m_ticks.removed.contains(row.id);
    const auto isExcluded = [this](const QString &id) { return m_ticks.excluded.contains(id); };
    return !isExcluded(row.id) && std::ranges::all_of(row.rivals, isExcluded) &&
           (!row.isFormer || m_ticks.restored.contains(row.id));
}

void ImportModel::setTicked(const RowResult &row, bool isOn)
{
    const auto put = [&row](QSet<QString> &ids, bool isIn) {
        if (isIn)
            ids.insert(row.id);
        else
            ids.remove(row.id);
    };
    if (isAbsentUser(row)) {
        put(m_ticks.removed, isOn);
        return;
    }
    put(m_ticks.restored, isOn && row.isFormer);
    put(m_ticks.excluded, !isOn && !row.isFormer);
    for (const QString &rival : isOn ? row.rivals : QStringList()) {
        m_ticks.excluded.insert(rival);
        m_ticks.restored.remove(rival);
    }
}

bool ImportModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable))
        return false;
    if ((value.toInt() == Qt::Checked) != isTicked(m_rows.at(index.row())))
        toggle(index, {});
    return true;
}

void ImportModel::toggle(const QModelIndex &current, const QModelIndexList &others)
{
    const RowResult row = m_rows.value(current.row());
    if (!row.isOptional)
        return;
    const bool isOn = !isTicked(row);
    setTicked(row, isOn);
    // Bringing someone back, and choosing between two answers, are decided for each person.
    for (const QModelIndex &index : others) {
        const RowResult &other = m_rows.at(index.row());
        if (other.isOptional && !other.isFormer && other.rivals.isEmpty() &&
            isAbsentUser(other) == isAbsentUser(row))
            setTicked(other, isOn);
    }
    announceRows();
    Q_EMIT ticksChanged();
}

} // namespace csis::shell

#include "moc_importmodel.cpp"
