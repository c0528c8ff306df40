// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/elidedlabel.h"
#include "widgets/preview/listingview.h"
#include "widgets/workspace/workspace.h"

#include <QStackedWidget>

namespace csis::shell {

class AppliedCode;

/// The HCL of the selected item, with its cost and with what differs from the last apply.
class HclPanel : public QWidget
{
    Q_OBJECT
public:
    explicit HclPanel(Workspace *workspace);

    void refresh();
    preview::ListingView *code() const { return m_code; }
    /// Empty if no file is shown.
    const QString &path() const { return m_file.path; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showHeader(const model::Item *item);
    QString headline(const review::Pending &pending) const;
    QString reasonForNoCode(const model::Item *item) const;
    preview::LineRange linesOf(const model::Item &item, const QString &key, QStringList words = {}) const;
    void addChanges(preview::Listing &listing);
    void showSource(int line);

    Workspace *m_workspace;
    AppliedCode *m_applied;
    QLabel *m_title = new look::ElidedLabel(Qt::ElideRight);
    QLabel *m_cost = new QLabel;
    QLabel *m_note = new QLabel;
    QLabel *m_reason = new QLabel;
    preview::ListingView *m_code = new preview::ListingView;
    QStackedWidget *m_stack = new QStackedWidget;
    preview::PreviewFile m_file;
    QMultiMap<int, SettingChange> m_causes; ///< by line of the file
    model::ItemRef m_item;                  ///< the last one that was selected
    QString m_key;
};

} // namespace csis::shell
