// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QFormLayout>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>

namespace csis::shell {

/// Edits the run configuration. Each change takes effect at once.
class RunConfigurationDialog : public QDialog
{
    Q_OBJECT
public:
    explicit RunConfigurationDialog(Workspace *workspace);

private:
    void addOverlayRow();
    void addScopeRows();
    void addCommandRow();
    void addNameRow();
    void showConfiguration();
    void showNames();
    void takeInput();

    Workspace *m_workspace;
    QFormLayout *m_form = new QFormLayout;
    QComboBox *m_target = new QComboBox;
    QListWidget *m_overlays = new QListWidget;
    QList<QCheckBox *> m_lifecycles;
    QComboBox *m_runtime = new QComboBox;
    QCheckBox *m_appliesRuntime = new QCheckBox;
    QListWidget *m_builders = new QListWidget;
    QCheckBox *m_commits = new QCheckBox;
    QLabel *m_command = new QLabel;
    QComboBox *m_name = new QComboBox;
    bool m_isShowing = false; ///< the controls are being set, and not by the user
};

} // namespace csis::shell
