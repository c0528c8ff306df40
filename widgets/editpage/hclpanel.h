// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/elidedlabel.h"
#include "widgets/preview/codeview.h"
#include "widgets/preview/itemcode.h"
#include "widgets/workspace/workspace.h"

#include <QStackedWidget>

namespace csis::shell {

/// The HCL of the selected item, with its cost and with what differs from the last apply.
class HclPanel : public QWidget
{
    Q_OBJECT
public:
    explicit HclPanel(Workspace *workspace);

    void refresh();
    preview::CodeView *code() const { return m_code; }
    /// Empty if no file is shown.
    const QString &path() const { return m_file.path; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showHeader(const model::Item *item);
    QString reasonForNoCode(const model::Item *item) const;
    preview::LineRange linesOf(const model::Item &item, const QString &key, QStringList words = {}) const;
    void markChanges();
    void showSource(int line);

    Workspace *m_workspace;
    QLabel *m_title = new look::ElidedLabel(Qt::ElideRight);
    QLabel *m_cost = new QLabel;
    QLabel *m_note = new look::ElidedLabel(Qt::ElideRight);
    QLabel *m_reason = new QLabel;
    preview::CodeView *m_code = new preview::CodeView;
    QStackedWidget *m_stack = new QStackedWidget;
    preview::PreviewFile m_file;
    QMap<int, Location> m_causes; ///< of the lines that are marked as changed
};

} // namespace csis::shell
