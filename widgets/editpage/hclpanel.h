// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/elidedlabel.h"
#include "widgets/look/pricebutton.h"
#include "widgets/preview/listingview.h"
#include "widgets/preview/settingcode.h"
#include "widgets/workspace/workspace.h"

#include <QStackedWidget>

namespace csis::shell {

class AppliedCode;
class RootPanel;

/// The HCL of the selected item or project key, with its cost and with what differs from the last apply. A
/// switch shows all generated files instead.
class HclPanel : public QWidget
{
    Q_OBJECT
public:
    HclPanel(Workspace *workspace, QWidget *allFiles);

    void refresh();
    void showAllFiles(bool shows) { m_allFiles->setChecked(shows); }
    preview::ListingView *code() const { return m_code; }
    RootPanel *rootPanel() const { return m_root; }
    /// Empty if no file is shown.
    const QString &path() const { return m_file.path; }

Q_SIGNALS:
    void allFilesOpened();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void layOut(QWidget *allFiles);
    void showSetting(const preview::ComparisonPtr &files);
    void showRoot(const RootModule &root);
    void showHeader(const model::Item *item);
    QStringList sharedBy(const model::Item &item) const;
    QString headline(const pending::Pending &pending) const;
    QString reasonForNoCode(const model::Item *item) const;
    QString reasonForNoCode(const preview::SettingCode &code) const;
    preview::LineRange linesOf(const model::Item &item, const QString &key, QStringList words = {}) const;
    void addChanges(preview::Listing &listing);
    void showSource(int line);

    Workspace *m_workspace;
    AppliedCode *m_applied;
    RootPanel *m_root;
    QWidget *m_noteRow = nullptr;
    QLabel *m_title = new look::ElidedLabel(Qt::ElideRight);
    look::PriceButton *m_price = new look::PriceButton;
    QToolButton *m_allFiles = new QToolButton;
    QLabel *m_note = new QLabel;
    QLabel *m_reason = new QLabel;
    preview::ListingView *m_code = new preview::ListingView;
    QStackedWidget *m_stack = new QStackedWidget;
    preview::PreviewFile m_file;
    QMultiMap<int, SettingChange> m_causes; ///< by line of the file
    model::ItemRef m_item;                  ///< the last one that was selected
    QString m_key;
    Selection::Setting m_setting; ///< in the place of an item
    preview::LineRange m_settingLines;
};

} // namespace csis::shell
