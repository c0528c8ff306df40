// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/rowcells.h"

#include <QAbstractItemModel>

namespace csis::shell {

/// The tree of the Overview: each instance with its own storages, and then groups of the other storages
/// and of what else is billed.
class ResourceModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum class Kind { Item, Billed, Storages, AlsoBilled };

    ResourceModel(const LiveStatus *live, QObject *parent)
        : QAbstractItemModel(parent), m_live(live), m_summary(live->summary())
    {
    }

    /// Takes the live summary. The model is reset only if rows come, go or move.
    void refresh();
    const overview::Summary &summary() const { return *m_summary; }

    Kind kind(const QModelIndex &index) const { return node(index).kind; }
    bool isGroup(const QModelIndex &index) const { return kind(index) > Kind::Billed; }
    /// These two are null for a row of another kind.
    const overview::DeployedRow *item(const QModelIndex &index) const;
    const operations::BilledResource *billed(const QModelIndex &index) const;
    /// Identifies a row across resets.
    QString key(const QModelIndex &index) const { return index.isValid() ? node(index).key : QString(); }
    static QString key(const model::ItemRef &item) { return item.kind + u'/' + item.name; }
    QModelIndex find(const QString &key) const;
    RowCells::Cell cell(const QModelIndex &index) const;

    QModelIndex index(int row, int column, const QModelIndex &parent) const override;
    QModelIndex parent(const QModelIndex &child) const override;
    int rowCount(const QModelIndex &parent) const override;
    int columnCount(const QModelIndex & /*parent*/) const override { return RowCells::ColumnCount; }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    /// The first node is the root.
    struct Node
    {
        QString key;
        Kind kind = Kind::Item;
        qsizetype source = 0; ///< its position in the summary's rows, or in what is billed
        qsizetype parent = 0;
        int row = 0;
        QList<qsizetype> children = {};

        bool operator==(const Node &) const = default;
    };

    static QList<Node> nodesOf(const overview::Summary &summary);
    const Node &node(const QModelIndex &index) const { return m_nodes.at(qsizetype(index.internalId())); }
    QString groupTitle(const Node &group) const;

    const LiveStatus *m_live;
    overview::SummaryPtr m_summary;
    QList<Node> m_nodes{Node()};
};

} // namespace csis::shell
