// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/importmodel.h"

#include <QWidget>

class QLabel;
class QTreeView;

namespace csis::shell {

/// Shows what an import does with each row, with a tick for each. The current row's reason is shown in full.
class ImportTable : public QWidget
{
    Q_OBJECT

public:
    ImportTable();

    void setImport(const people::UserImport &import);
    const ImportModel *model() const { return m_model; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showCurrentRow();

    ImportModel *m_model;
    QTreeView *m_view;
    QLabel *m_summary;
    QLabel *m_details;
};

} // namespace csis::shell
