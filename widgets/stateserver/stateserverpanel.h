// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/catalog.h"
#include "core/statestore/serverlogin.h"
#include "core/statestore/statediff.h"
#include "widgets/look/messagebar.h"

#include <functional>

class QLineEdit;
class QPushButton;
class QStackedWidget;
class QTreeWidget;

namespace csis::stateserver {

class LoginForm;

/// Shows the states on a state server, with their locks, versions and differences. It asks for
/// confirmation before it requests a rollback or a force-unlock.
class StateServerPanel : public QWidget
{
    Q_OBJECT

public:
    explicit StateServerPanel(QWidget *parent = nullptr);

    /// Offers the server of the project's `http` state backend. Does not connect.
    void suggestServer(const QString &address, const QString &user);

    void setStates(const QList<statestore::StateSummary> &states);
    /// The reply to the latest versionsRequested().
    void setVersions(const QList<statestore::VersionSummary> &versions);
    /// The reply to the latest diffRequested().
    void setChanges(const QList<statestore::StateChange> &changes);
    /// Shows progress and a Cancel button. While `isWriting`, nothing else can be started.
    void setBusy(bool isBusy, bool isWriting = false);
    void showMessage(look::MessageBar::Kind kind, const QString &text);

Q_SIGNALS:
    void connectRequested(const csis::statestore::ServerLogin &login);
    void refreshRequested();
    /// Also emitted when the selection changes and a pending reply no longer applies.
    void cancelRequested();
    void versionsRequested(const QString &path);
    void diffRequested(const QString &path, const QString &from, const QString &to);
    void rollbackRequested(const QString &path, const QString &version, const QString &latestAt);
    void unlockRequested(const QString &path, const QString &lockId);

private:
    QWidget *createBrowser();
    QWidget *createProgress();
    statestore::StateSummary selectedState() const;
    QList<int> selectedVersionRows() const;
    void applyFilter();
    void stateSelected();
    void versionSelected();
    void confirmRollback();
    void confirmUnlock();
    void confirm(const QString &action, const QString &question, const std::function<void()> &accepted);

    QList<statestore::StateSummary> m_states;
    QList<statestore::VersionSummary> m_versions;
    LoginForm *m_login;
    look::MessageBar *m_messages;
    QStackedWidget *m_pages;
    QWidget *m_progress = nullptr;
    QLineEdit *m_filter = nullptr;
    QTreeWidget *m_stateTable = nullptr;
    QTreeWidget *m_versionTable = nullptr;
    QTreeWidget *m_changeTable = nullptr;
    QLabel *m_changesTitle = nullptr;
    QPushButton *m_unlock = nullptr;
    QPushButton *m_rollback = nullptr;
};

} // namespace csis::stateserver
