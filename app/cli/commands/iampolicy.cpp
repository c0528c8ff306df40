// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/iampolicy.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/policyoutput.h"
#include "core/aws/bootstraproot.h"
#include "core/aws/directssh.h"
#include "core/aws/memberaccess.h"
#include "core/aws/place.h"
#include "core/aws/policydocument.h"
#include "core/aws/roledocuments.h"
#include "core/live/awstables.h"
#include "core/model/singlefile.h"
#include "core/model/statelessbackend.h"
#include "workers/files/system.h"
#include "workers/runs/firstkeys.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class IamPolicyCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"iam-policy",
                "Print the IAM policy that deploying this project, or one of its members, needs",
                CommandGroup::Reference,
                DryRun::readOnly(),
                {Globals::Project | Globals::Json},
                "iam-policy\niam-policy --bootstrap\niam-policy --member NAME"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--runtime", m_runtime, "The runtime (default: the default runtime)").takesRuntime();
        options.flag("--bootstrap", m_bootstrap,
                     "Add the permissions of `bootstrap`, which can create any role's policy");
        options
            .text("--member", m_member, "Print the policy to start, stop and log in to this user's instances")
            .takesUser()
            .excludes("--bootstrap");
        options.flag("--roles", m_roles, "Print the roles of `bootstrap`, for an administrator to create")
            .excludes("--bootstrap")
            .excludes("--member");
        options
            .flag("--metrics", m_metrics, "Print only the permission to read running hours from CloudWatch")
            .excludes("--bootstrap")
            .excludes("--member")
            .excludes("--roles");
        m_output.declare(options);
    }

    int execute(const GlobalOptions &global) override
    {
        using enum config::BuilderClass;
        const Result<runs::LoadedTree> tree =
            runs::loadWithFirstKeys(treeOptions(global), files::SystemClock().now(), runs::AccountId::Omit);
        if (const auto failed = runs::loadFailure(tree))
            return tell(global, *failed);
        const config::Configuration &configuration = *tree->configuration;
        const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
            m_runtime.isEmpty() ? configuration.defaultBuilder(Runtime)
                                : configuration.builder(Runtime, m_runtime));
        if (!runtime)
            return tell(global, runs::refusal(tr("iam-policy: select an AWS runtime with --runtime")));
        if (std::ranges::any_of(configuration.storages, [](const model::Storage &storage) {
                return storage.bucketName.startsWith(model::placeholderBucketPrefix);
            }))
            return tell(global, runs::refusal(tr("iam-policy: the project's buckets are named after its "
                                                 "account. Add `account_id` to csis.yaml.")));
        aws::PolicyScope scope =
            aws::policyScopeOf(configuration, *runtime, live::partitionOf(runtime->region));
        // The apply that removes the last `ssh_from` has to release its address.
        scope.hasFixedAddresses |= !aws::SshEndpoint::all(tree->meta).isEmpty();
        if (m_roles) {
            printJson(
                QJsonObject{{u"roles"_s, aws::roleDocuments(aws::bootstrapNeeds(configuration, *runtime),
                                                            *runtime, scope.partition)}});
            return 0;
        }
        if (m_metrics)
            return m_output.print(global, {aws::policyDocument({aws::metricsStatement(scope)})});
        // An empty name, as from an unset shell variable, must not select the administrator's policy.
        if (!m_member.isNull())
            return printMemberPolicy(global, *tree, *runtime, scope);
        for (const config::BuilderPtr &backend : configuration.builders.value(StateBackend)) {
            if (dynamic_cast<const model::StatelessBackend *>(backend.get()))
                complain(tr("The policy does not cover the discovery and the lease store of stateless "
                            "backend '%1'.")
                             .arg(backend->name));
        }
        QList<QJsonObject> policies = aws::iamPolicies(scope, m_bootstrap);
        if (!aws::addMetricsStatement(policies, scope))
            complain(tr("There is no room for the optional permission to read running hours. Print it with "
                        "--metrics."));
        return m_output.print(global, policies);
    }

private:
    int printMemberPolicy(const GlobalOptions &global, const runs::LoadedTree &tree,
                          const model::AwsRuntime &runtime, const aws::PolicyScope &scope) const
    {
        const config::Configuration &configuration = *tree.configuration;
        const Result<aws::MemberAccess> access = aws::MemberAccess::of(configuration, tree.meta, m_member);
        if (!access)
            return tell(global, runs::refusal(u"iam-policy: "_s + access.error().message));
        QMap<QString, QStringList> byRuntime;
        for (const model::Instance *instance : access->instances) {
            const model::Builder *builder =
                configuration.builder(config::BuilderClass::Instance, instance->type);
            byRuntime[aws::runtimeOf(configuration, *builder)->name].append(instance->name);
        }
        const QStringList covered = byRuntime.take(runtime.name);
        complain(
            covered.isEmpty()
                ? tr("'%1' has no account on an instance of this runtime, so the policy covers none yet.")
                      .arg(m_member)
                : tr("Once the project is applied, the policy covers: %1").arg(covered.join(u", "_s)));
        for (const auto &[name, instances] : byRuntime.asKeyValueRange())
            complain(tr("Print another policy with --runtime %1 for: %2").arg(name, instances.join(u", "_s)));
        for (const QString &note : access->notes())
            complain(note);
        return m_output.print(global, {access->policy(scope)});
    }

    QString m_member;
    QString m_runtime;
    bool m_bootstrap = false;
    bool m_roles = false;
    bool m_metrics = false;
    PolicyOutput m_output;
};

const RegisterCommand<IamPolicyCommand> registerIamPolicy;

} // namespace
} // namespace csis::cli
