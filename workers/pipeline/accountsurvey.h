// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/accountsettings.h"
#include "core/live/readiness.h"
#include "workers/pipeline/checkout.h"

#include <QLockFile>

namespace csis::runs {

/// Finds what a runtime's account has and lacks, and writes the root module in _bootstrap/ that makes up the
/// difference. That module's state is rebuilt from AWS each time, so every checkout gets the same plan.
class AccountSurvey
{
public:
    struct Options
    {
        bool createsEndpoints = true;
        bool completesEndpoints = false; ///< without that, still those that the project has begun or has lost
        bool createsClientGroup = false; ///< its ID then has to be written into the configuration
        bool followsInstances = false;   ///< the plan is applied once the declared instances have `internet`
        bool removes = false;
        bool isShutdown = false; ///< the removal keeps endpoints that other projects use
    };

    AccountSurvey(const Checkout &checkout, const QString &runtime, const Options &options);

    /// Asks AWS, and changes nothing.
    Result<void> read();

    /// Whether the root module would have anything to manage.
    bool needsPlan() const;

    /// Writes the root module, and keeps other runs out of it from then on.
    Result<void> write(const QList<gate::GuardSanction> &allowed);
    /// Call once the plan is applied. From then on, AWS has everything that the state had.
    void deleteState() const;

    /// The record once the plan is applied, without what it leaves out.
    meta::PreparedAccount recordAfter(const meta::PreparedAccount &before, bool hasBudget = true) const;

    /// The record, or what AWS shows in its place. `access` is always as AWS has it.
    meta::PreparedAccount settingsInAws(const meta::PreparedAccount &recorded) const;

    /// The entries of `access` that the plan would add to a role that exists.
    QList<meta::Grant> lackingGrants() const;
    /// The roles of backups and schedules that the plan creates.
    QStringList newServiceRoles() const;

    const model::AwsRuntime &runtime() const { return m_runtime; }
    const Options &options() const { return m_options; }
    const cloud::AwsClient &client() const { return *m_client; }
    const QString &folder() const { return m_folder; }
    const aws::BootstrapInputs &needs() const { return m_needs; }
    /// What the root module has; after a removal, that is what stays.
    const aws::BootstrapInputs &planned() const { return m_planned; }
    bool managesNothing() const { return m_state.resources.isEmpty(); }
    bool lacksStateBucket() const { return !m_newBuckets.isEmpty(); }
    /// What the plan leaves undone, in sentences.
    const QStringList &remarks() const { return m_remarks; }
    /// Why endpoints that the project no longer needs are kept; empty if none are.
    const QString &whyEndpointsStay() const { return m_whyEndpointsStay; }
    /// Why the removal of `destroy` keeps everything; empty if it does not.
    const QString &whyAllIsKept() const { return m_whyAllIsKept; }
    const QString &removedGroup() const { return m_removedGroup; }

private:
    Result<aws::BootstrapInputs> locateNeeds() const;
    Result<void> readLeftState();
    meta::PreparedAccount recorded() const;
    Result<void> adoptTagged(aws::BootstrapInputs &all);
    void adoptBudget(aws::BootstrapInputs &all, QList<aws::BootstrapResource> &found);
    Result<aws::BootstrapInputs> withBoundaries(aws::BootstrapInputs planned);
    Result<aws::BootstrapInputs> survey();
    Result<aws::BootstrapInputs> surveyRemoval();
    Result<void> dropUnusedEndpoints(aws::BootstrapInputs &planned);
    void reviewRoles(aws::BootstrapInputs &planned, const aws::BootstrapInputs &all);

    const Checkout &m_checkout;
    const config::ConfigurationPtr m_configuration; ///< it owns m_runtime
    const model::AwsRuntime &m_runtime;
    Options m_options;
    std::optional<cloud::AwsClient> m_client;
    QString m_folder;
    QLockFile m_lock;
    TofuState m_leftState; ///< by a failed apply, or by an earlier version
    TofuState m_state;
    aws::BootstrapInputs m_needs;
    aws::BootstrapInputs m_planned;
    aws::BootstrapInputs m_managed; ///< what a removal starts from
    live::RoleFacts m_roles;
    QStringList m_existingRoles; ///< among those that are planned
    QStringList m_newBuckets;
    QStringList m_remarks;
    QString m_removedGroup;
    QString m_whyAllIsKept;
    QString m_whyEndpointsStay;
    bool m_lacksBudget = false;
    bool m_keepsEndpointsForOthers = false;
};

} // namespace csis::runs
