// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/signin.h"

#include "core/aws/addresses.h"
#include "core/aws/instanceroot.h"
#include "core/aws/stockimage.h"
#include "core/base/remedies.h"
#include "core/lifecycle/accountchanges.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/toolsignin.h"
#include "workers/process/aside.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Only this program's own requests can find the AMI of a stock image.
bool needsFirstImage(const Checkout &checkout, const QString &runtime)
{
    return !checkout.request.isShutdown && checkout.meta().lineage.isEmpty() &&
           std::ranges::any_of(checkout.emitted().instances, [&](const model::Instance &instance) {
               const model::Image *image = checkout.emitted().image(instance.image);
               return checkout.request.covers(instance.ref()) && image &&
                      aws::stockImageOf(checkout.emitted(), *image, runtime);
           });
}

} // namespace

Result<void> checkAccount(const Checkout &checkout, const QString &runtime, const QStringList &roots,
                          AccountIds &accounts)
{
    const auto *declared =
        checkout.emitted().builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime);
    if (!declared)
        return {};
    const auto identity = process::aside([&] {
        return cloud::askIdentity(*declared, checkout.environment(), {},
                                  checkout.session.stopSource.get_token());
    });
    const Result<QString> account = verifyAccount(checkout.tree(), *declared, roots, identity);
    if (checkout.session.stopped())
        return failure(u"run.stopped"_s, tr("stopped"));
    const QString planned = accounts.value(runtime);
    if (!account && (account.error().id == "account.wrong"_L1 || !planned.isEmpty()))
        return std::unexpected(account.error());
    if (account && !planned.isEmpty() && *account != planned)
        return failureWith(
            u"account.wrong"_s,
            {tr("You were signed in to another AWS account when the plan was made."), {Remedies::review()}});
    if (!account && !accounts.contains(runtime)) {
        const Remedy signIn = Remedies::signIn(declared->credentials.profileName);
        checkout.session.warn(
            Notice::AccountUnconfirmed,
            tr("The AWS account could not be confirmed: %1").arg(account.error().message) +
                byReader(u'\n' + tr("To sign in, run `%1`. Without an account, add --target sandbox.")
                                     .arg(mention(signIn))),
            {.arguments = {{u"cause"_s, account.error().message}}, .advice = {{}, {signIn}}});
        // Otherwise the provider may still find credentials that this program cannot, such as an instance
        // role.
        if (lacksCredentials(account.error()) && needsFirstImage(checkout, runtime))
            return failureWith(account.error().id,
                               tr("You are not signed in to AWS, so nothing was planned."), {{}, {signIn}});
    }
    accounts.insert(runtime, account.value_or(QString()));
    return {};
}

QStringList runtimesWithOnlyAnAccount(const Checkout &checkout, const QList<lifecycle::Root> &roots)
{
    const RunRequest &request = checkout.request;
    const config::Configuration &configuration = checkout.emitted();
    QStringList runtimes;
    if (request.target != Target::Cloud || request.isShutdown || !request.onlyBuilders.isEmpty() ||
        !checkout.request.covers({aws::instancesKind, {}}))
        return runtimes;
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        if (runtime && (request.runtimeScope().isEmpty() || request.runtimeScope() == runtime->name) &&
            configuration.settings.config.applyInstances.allows(owner.builder->name, {runtime->name}) &&
            !std::ranges::contains(roots, runtime->name, &lifecycle::Root::runtime) &&
            !lifecycle::accountChanges(configuration, checkout.meta(), *runtime).isEmpty())
            runtimes.append(runtime->name);
    }
    return runtimes;
}

StageResult signIn(Checkout &checkout, const QString &target, const QStringList &otherRuntimes,
                   Observation &seen)
{
    RunSession &session = checkout.session;
    const auto declared = [&](const QString &name) {
        return checkout.emitted().builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, name);
    };
    QMap<QString, QStringList> rootsByRuntime;
    for (const lifecycle::Root &root : std::as_const(seen.emission.roots))
        rootsByRuntime[root.runtime].append(root.name);
    rootsByRuntime.remove({}); // identity root modules use no AWS account
    for (const QString &runtime : otherRuntimes)
        rootsByRuntime.insert(runtime, rootsOf(checkout.emitted(), *declared(runtime)));
    events::TargetChecked checked{targetName(checkout.request.target), target, {}};
    // A run without lifecycles is about the account itself.
    const bool namesRegion = checkout.request.lifecycles.isEmpty();
    for (const auto &[runtime, roots] : rootsByRuntime.asKeyValueRange()) {
        if (const Result<void> right = checkAccount(checkout, runtime, roots, seen.accounts); !right)
            return session.report(right.error());
        checked.accounts.append({session.conceal(seen.accounts.value(runtime)), runtime,
                                 namesRegion ? session.conceal(declared(runtime)->region) : QString()});
    }
    session.events.send(checked);
    const QString account = seen.accounts.isEmpty() ? QString() : seen.accounts.first();
    const Result<void> assumed = account.isEmpty() ? Result<void>() : checkout.assumeFirstKeys(account);
    seen.hasCheckedAccounts = assumed.has_value();
    return session.require(assumed);
}

} // namespace csis::runs
