// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/resourcemodel.h"

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "widgets/overview/billedcommands.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

QList<ResourceModel::Node> ResourceModel::nodesOf(const overview::Summary &summary)
{
    QList<Node> nodes{Node()};
    const auto add = [&](qsizetype parent, const QString &key, Kind kind, qsizetype source) {
        nodes.append({key, kind, source, parent, int(nodes[parent].children.size())});
        nodes[parent].children.append(nodes.size() - 1);
        return nodes.size() - 1;
    };
    QHash<QString, qsizetype> instances;
    QMap<Kind, qsizetype> groups;
    const auto group = [&](Kind kind) {
        if (!groups.contains(kind))
            groups.insert(kind, add(0, QString::number(int(kind)), kind, 0));
        return groups[kind];
    };
    for (qsizetype i = 0; i < summary.rows.size(); ++i) {
        const overview::DeployedRow &row = summary.rows[i];
        if (row.item.kind == "instances"_L1)
            instances.insert(row.item.name, add(0, key(row.item), Kind::Item, i));
        else if (row.hosts.size() == 1)
            add(instances.value(row.hosts.first()), key(row.item), Kind::Item, i);
        else if (!row.isPerson())
            add(group(Kind::Storages), key(row.item), Kind::Item, i);
    }
    const auto &billed = summary.facts.status.billed;
    for (qsizetype i = 0; billed && i < billed->size(); ++i)
        add(group(Kind::AlsoBilled), billed->at(i).id, Kind::Billed, i);
    return nodes;
}

void ResourceModel::refresh()
{
    const QList<Node> nodes = nodesOf(*m_live->summary());
    const bool isSame = nodes == m_nodes;
    if (!isSame)
        beginResetModel();
    m_summary = m_live->summary();
    m_nodes = nodes;
    if (!isSame)
        endResetModel();
    else if (const int count = rowCount({}); count > 0) // a view repaints everything for a range
        Q_EMIT dataChanged(index(0, 0, {}), index(count - 1, RowCells::Cost, {}), {Qt::DisplayRole});
}

const overview::DeployedRow *ResourceModel::item(const QModelIndex &index) const
{
    return index.isValid() && kind(index) == Kind::Item ? &m_summary->rows.at(node(index).source) : nullptr;
}

const operations::BilledResource *ResourceModel::billed(const QModelIndex &index) const
{
    return index.isValid() && kind(index) == Kind::Billed
               ? &m_summary->facts.status.billed->at(node(index).source)
               : nullptr;
}

QModelIndex ResourceModel::find(const QString &key) const
{
    const auto found = std::ranges::find(m_nodes, key, &Node::key);
    return key.isEmpty() || found == m_nodes.end()
               ? QModelIndex()
               : createIndex(found->row, 0, quintptr(found - m_nodes.begin()));
}

QString ResourceModel::groupTitle(const Node &group) const
{
    const QString count = QString::number(group.children.size());
    if (group.kind == Kind::Storages)
        return tr("Shared and unattached storage: %1").arg(count);
    cost::Estimate total;
    for (const operations::BilledResource &one : *m_summary->facts.status.billed)
        total.append(BilledCommands::costOf(one));
    // A snapshot counts with the size of its volume, but AWS bills only the blocks in use.
    return (total.monthly > 0
                ? tr("Also billed: %n resource(s), up to %1", nullptr, int(group.children.size()))
                : tr("Also billed: %n resource(s), %1", nullptr, int(group.children.size())))
        .arg(cost::CostText::amount(total));
}

RowCells::Cell ResourceModel::cell(const QModelIndex &index) const
{
    if (const overview::DeployedRow *row = item(index))
        return RowCells(*m_summary, *m_live, *row).cell(index.column());
    const operations::BilledResource *one = billed(index);
    if (index.column() == RowCells::Name)
        return one ? RowCells::Cell{BilledCommands::title(*one), one->id}
                   : RowCells::Cell{groupTitle(node(index))};
    if (one && index.column() == RowCells::Status && one->created.isValid())
        return {overview::OverviewText::dateAndTime(one->created)};
    return {{},
            one && index.column() == RowCells::Cost ? cost::CostText::amount(BilledCommands::costOf(*one))
                                                    : QString()};
}

QModelIndex ResourceModel::index(int row, int column, const QModelIndex &parent) const
{
    return hasIndex(row, column, parent) ? createIndex(row, column, quintptr(node(parent).children.at(row)))
                                         : QModelIndex();
}

QModelIndex ResourceModel::parent(const QModelIndex &child) const
{
    const qsizetype parent = node(child).parent;
    return parent == 0 ? QModelIndex() : createIndex(m_nodes.at(parent).row, 0, quintptr(parent));
}

int ResourceModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int(node(parent).children.size());
}

QVariant ResourceModel::data(const QModelIndex &index, int role) const
{
    const overview::DeployedRow *row = item(index);
    if (role == Qt::DisplayRole)
        return cell(index).text;
    if (role == Qt::DecorationRole && row && index.column() == RowCells::Name)
        return RowCells(*m_summary, *m_live, *row).icon();
    if (role != Qt::AccessibleTextRole && role != Qt::ToolTipRole)
        return {};
    const RowCells::Cell shown = cell(index);
    QString text = QString(shown.text + u'\n' + shown.detail).trimmed();
    if (row && row->isInstance() && index.column() == RowCells::Use)
        text = overview::OverviewText::use(*row);
    return role == Qt::AccessibleTextRole || text.isEmpty()
               ? text
               : Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal);
}

QVariant ResourceModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return role == Qt::DisplayRole && orientation == Qt::Horizontal ? RowCells::heading(section) : QVariant();
}

} // namespace csis::shell

#include "moc_resourcemodel.cpp"
