// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/instanceupdates.h"

namespace csis::operations {

/// The script that brings one running instance up to date. Its tasks succeed or fail separately, and each can
/// be repeated.
class LiveUpdate
{
public:
    /// `launchScript` says which of the instance's accounts are ours.
    LiveUpdate(const config::Configuration &configuration, const meta::MetaState &meta,
               const aws::InstanceView &view, const meta::InstanceContents &known,
               const QString &launchScript);

    /// For `sh`.
    QString script() const;

    struct Outcome
    {
        meta::InstanceContents contents;
        bool hasFailed = false;
    };
    /// `output` is what script() printed.
    Outcome outcome(const QString &output) const;

private:
    struct Task
    {
        enum class Kind { Accounts, FetchCheck, FileSystem };

        Kind kind = Kind::Accounts;
        QString commands;
        QString storage = {};
    };

    void addAccounts(const aws::AccountList &accounts, const QString &launchScript);
    void addMount(const meta::MetaState &meta, const aws::MountView &mount, int size);

    const config::Configuration &m_configuration;
    aws::InstanceView m_view;
    meta::InstanceContents m_known;
    meta::InstanceContents m_declared;
    QList<Task> m_tasks;
};

} // namespace csis::operations
