// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/awsview.h"

#include <QDateTime>

namespace csis::runs {

class MetaStateUpdate;

/// What is deployed, for every command that is not a run: the newest records that the checkout or its
/// backends have, what AWS reports, and what other checkouts have changed. Studio gets the same records
/// through files::BackendCache.
class DeployedProject
{
public:
    enum class Use {
        Instances, ///< it acts on instances by their records, even while the configuration has an error
        Status,    ///< the same, with the records of storages
        Records,   ///< it needs the configuration, and writes no meta-state
        Requests,  ///< it writes meta-state, which is therefore first updated as a run would update it
    };

    /// Takes no lock in a backend. It may block.
    DeployedProject(const TreeOptions &requested, Use use);

    /// The answer of a command that cannot use this project; nothing if it can.
    std::optional<CommandAnswer> failure() const;
    /// These two must not be called after a failure().
    const LoadedTree &tree() const { return *m_tree; }
    AwsView &aws() const { return *m_aws; }

    /// Rejects a request about one of these names if it would rest on a configuration or on records that
    /// lack a colleague's change.
    std::optional<CommandAnswer> rejectOutdated(const QStringList &names) const;
    /// What to tell the user before anything else.
    QStringList warnings() const;

    TreeOptions options;     ///< they load the project with those records
    QStringList errors;      ///< of the configuration, if the project is used in spite of them
    QStringList missed;      ///< what was applied since the checkout's records were updated, in sentences
    QStringList problems;    ///< why a backend could not be read
    QString age;             ///< if a backend was not read, a sentence on how old the records are
    QDateTime recordsRead;   ///< when the backends were last read; invalid if they never were
    bool hasUnseen = false;  ///< the checkout's history lacks some of what was applied
    bool isDenied = false;   ///< the user may not read the backends, which is normal for a member
    bool isShutDown = false; ///< by `destroy`

private:
    void load();
    void readBackends();
    void takeUpdate(const MetaStateUpdate &update);
    void takeUnseen();
    bool writeUpdate(MetaStateUpdate update, const LoadedTree &tree);

    Use m_use;
    Result<LoadedTree> m_tree;
    std::unique_ptr<AwsView> m_aws;
    QMap<model::ItemRef, QString> m_outdated; ///< each with a sentence on its change
};

} // namespace csis::runs
