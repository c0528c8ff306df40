// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/base/accesschange.h"
#include "core/base/settingchange.h"
#include "core/meta/resources.h"

#include <QCoreApplication>

#include <map>

namespace csis::lifecycle {

/// What an instance lacks of the configuration, or still has beyond it.
struct PendingUpdate
{
    QString instance;
    bool isLive = false; ///< an apply carries it out
    QStringList changes; ///< for people
    QStringList revoked; ///< the accounts that keep a login, a key or sudo which the configuration took away
    QList<AccessChange> access = {};
    QList<SettingChange> settings = {}; ///< the keys behind `changes`, except for mounts and sizes
    bool isPostponed = false;           ///< the last apply had the same to do, but the instance was stopped
    QStringList restated = {};          ///< those of `changes` that only repeat one of `settings`

    bool isEmpty() const { return changes.isEmpty(); }
    void addRestated(const QString &change)
    {
        changes.append(change);
        restated.append(change);
    }
};

/// Compares what is set up inside instances with the configuration, whose values must be decrypted.
class InstanceUpdates
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::InstanceUpdates)

public:
    InstanceUpdates(const config::Configuration &configuration, const meta::MetaState &meta);
    ~InstanceUpdates() = default;
    Q_DISABLE_COPY_MOVE(InstanceUpdates)

    /// Nothing for an instance that is ephemeral or externally managed.
    std::optional<aws::InstanceView> viewOf(const model::Instance &instance);

    /// What the instance with this ID has: as recorded, or else according to its entry in `launchScripts`.
    std::optional<meta::InstanceContents> known(const QString &name, const QString &id,
                                                const QMap<QString, QString> &launchScripts = {}) const;
    /// Whether there is anything to compare, and known() would need the launch script.
    bool needsLaunchScript(const model::Instance &instance, const QString &id);

    /// True if an instance that was launched without accounts got them from the Python program.
    bool inheritsAccounts(const aws::InstanceView &view) const;
    /// Nothing if the project does not manage the instance's accounts.
    std::optional<aws::AccountList> declaredAccounts(const aws::InstanceView &view,
                                                     const meta::InstanceContents &known) const;
    meta::InstanceContents declared(const aws::InstanceView &view, const meta::InstanceContents &known);
    /// The size in GiB that a file system should have; 0 if it has none. `storage` may be the root volume.
    int declaredSize(const aws::InstanceView &view, const QString &storage) const;

    PendingUpdate compare(const aws::InstanceView &view, const meta::InstanceContents &known);
    /// The accounts that an instance gets when it is launched.
    static QList<AccessChange> accessAtLaunch(const aws::InstanceView &view);
    /// What to record after an apply, which may have detached storages and published the account list.
    meta::InstanceContents afterApply(const aws::InstanceView &view, meta::InstanceContents known,
                                      bool isComplete, bool isStopped);

    static QString describe(const PendingUpdate &update);

    /// Says why an update would lock out a user who takes over the uid of a removed one. Empty if none does.
    QString uidConflict(const aws::InstanceView &view, const meta::InstanceContents &known,
                        bool isRunning) const;
    /// The record of an account that may have either setup.
    static meta::AccountRecord unconfirmed(const meta::AccountRecord &known,
                                           const meta::AccountRecord &declared);

private:
    void compareAccounts(const aws::InstanceView &view, meta::InstanceContents known,
                         const meta::InstanceContents &wanted, PendingUpdate &update) const;
    void describeInheritance(const aws::InstanceView &view, PendingUpdate &update) const;
    static void compareUpkeep(const aws::InstanceView &view, const QStringList &known, PendingUpdate &update);
    static void compareGuards(const aws::InstanceView &view, const QStringList &known, PendingUpdate &update);
    static void compareAccount(const QString &name, const meta::AccountRecord &known,
                               const meta::AccountRecord &declared, PendingUpdate &update);
    meta::FileSystemRecord fileSystem(const aws::InstanceView &view, const QString &storage) const;

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    aws::Scope m_scope;
    meta::Resources m_resources;
    std::map<const model::AwsRuntime *, aws::InstanceViews> m_views;
    QHash<QString, QMap<QString, meta::AccountRecord>> m_accountsByImage;
};

} // namespace csis::lifecycle
