// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/listcolumns.h"

#include <QWidget>

class QComboBox;

namespace csis::shell {

/// Lets the user override which column of a list of people is used for what.
class ColumnSelector : public QWidget
{
    Q_OBJECT

public:
    ColumnSelector();

    /// Offers the columns of a list. The choices stay as long as its titles do.
    void setColumns(const people::ListColumns &columns);
    people::ColumnChoices choices() const;

Q_SIGNALS:
    void changed();

private:
    QMap<people::ColumnRole, QComboBox *> m_boxes;
    QStringList m_titles;
    QList<qsizetype> m_withKeys;
};

} // namespace csis::shell
