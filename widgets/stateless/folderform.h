// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/statelessoptions.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>

#include <functional>

namespace csis::stateless {

/// The folder, the target and the other inputs of a stateless run.
class FolderForm : public QWidget
{
    Q_OBJECT
public:
    FolderForm();

    desk::StatelessOptions options() const;
    bool hasTarget() const { return m_target->currentIndex() >= 0; }
    /// Offers the sandbox of `project`. If the selected sandbox goes away, no target is selected.
    void setProject(const QString &project);
    void selectSandbox();
    void setProfiles(const QStringList &names);
    /// The settings to fill in when one of these folders is chosen, by path.
    void setKnownFolders(const QVariantMap &settings);
    /// Shows what the folder itself configures as the defaults of the fields.
    void setDefaults(const QString &estate, const QString &records);
    void setInitsRecords(bool inits) { m_initRecords->setChecked(inits); }
    void focusEstate() { m_estate->setFocus(); }

Q_SIGNALS:
    void edited();
    /// The folder, estate, target or profile changed, so other resources are meant.
    void scopeChanged();
    /// A folder was picked from the dialog or the list.
    void folderChosen();

private:
    void addField(const QString &title, QWidget *field, const std::function<void()> &browse = {});
    void connectFields();
    void loadFolderSettings();

    QComboBox *m_folder = new QComboBox;
    QLineEdit *m_estate = new QLineEdit;
    QComboBox *m_target = new QComboBox;
    QComboBox *m_profile = new QComboBox;
    QLineEdit *m_records = new QLineEdit;
    QCheckBox *m_initRecords = new QCheckBox(tr("First store of an existing estate"));
    QPlainTextEdit *m_variables = new QPlainTextEdit;
    QPlainTextEdit *m_variableFiles = new QPlainTextEdit;
    QComboBox *m_undeclared = new QComboBox;
    QCheckBox *m_reportForeign = new QCheckBox(tr("Search for resources to adopt"));
    QVariantMap m_knownFolders;
    QString m_previousFolder;
};

} // namespace csis::stateless
