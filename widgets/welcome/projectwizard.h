// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/live/starter.h"
#include "widgets/look/messagebar.h"

#include <QComboBox>
#include <QDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QStackedWidget>
#include <QWidget>

#include <functional>

namespace csis::shell {

/// Collects the settings for a new project in two steps: the AWS account, then the directory and first user.
class ProjectWizard : public QDialog
{
    Q_OBJECT
public:
    explicit ProjectWizard(QWidget *parent);
    /// For a project that exists. It then ends after the first step, with accountChosen().
    void askOnlyForAccount(const QString &region);
    /// Fills the fields of the second step that are still empty.
    void propose(const QString &directory, const QString &user, const QString &keyFile);
    void setProfiles(const QStringList &profiles);
    /// The response to discoveryAsked().
    void setDiscovered(const Result<live::StarterValues> &account);
    void showError(const QString &message);
    QString directory() const;
Q_SIGNALS:
    void discoveryAsked(const QString &profile, const QString &region, const QString &vpc);
    /// `arguments` is an `init-config` command line.
    void creationAsked(const QStringList &arguments);
    void accountChosen(const csis::live::StarterValues &account);
    void signInAsked();

private:
    QFormLayout *addStep(const QString &title, QLabel *introduction);
    void addPathRow(QFormLayout *form, const QString &label, QLineEdit *field,
                    const std::function<QString()> &browse);
    void advance();
    void setBusy(bool busy);
    void updateButtons();

    QStackedWidget *m_steps = new QStackedWidget;
    QRadioButton *m_withoutAccount = new QRadioButton;
    QRadioButton *m_withAccount = new QRadioButton;
    QComboBox *m_profile = new QComboBox;
    QLineEdit *m_region = new QLineEdit;
    QLineEdit *m_vpc = new QLineEdit;
    QLabel *m_found = new QLabel;
    QLineEdit *m_directory = new QLineEdit;
    QComboBox *m_template = new QComboBox;
    QLabel *m_asItIs = new QLabel;
    QLineEdit *m_user = new QLineEdit;
    QLineEdit *m_key = new QLineEdit;
    look::MessageBar *m_error = new look::MessageBar;
    QProgressBar *m_progress = new QProgressBar;
    QPushButton *m_back = new QPushButton(csis::shell::ProjectWizard::tr("Back"));
    QPushButton *m_next = new QPushButton;
    live::StarterValues m_account;
    bool m_asksOnlyForAccount = false;
};

} // namespace csis::shell
