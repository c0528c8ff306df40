// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStyledItemDelegate>

namespace csis::shell {

class ResourceModel;

/// Paints the cells of a ResourceModel: two lines of text, an instance's chart, or how full a disk is.
class ResourceDelegate : public QStyledItemDelegate
{
public:
    ResourceDelegate(const ResourceModel *model, QObject *parent)
        : QStyledItemDelegate(parent), m_model(model)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;

private:
    const ResourceModel *m_model;
};

} // namespace csis::shell
