// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/awsview.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "workers/cloud/accounts.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

const model::Instance *AwsView::instance(const QString &name)
{
    if (const model::Instance *declared = m_tree.configuration->instance(name))
        return declared;
    if (!lifecycle::isDeployed(m_tree.meta, {aws::instancesKind, name}))
        return nullptr;
    model::Instance &standIn = m_undeclared[name];
    standIn.kind = aws::instancesKind;
    standIn.name = standIn.displayName = name;
    standIn.type = rootOf(standIn.ref());
    return &standIn;
}

QString AwsView::rootOf(const model::ItemRef &item) const
{
    return lifecycle::rootOfItem(*m_tree.configuration, m_tree.meta, item);
}

AwsView::Place *AwsView::placeOf(const QString &root)
{
    const config::Configuration &configuration = *m_tree.configuration;
    const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, root);
    if (!builder)
        builder = configuration.builder(config::BuilderClass::Storage, root);
    const model::AwsRuntime *declared = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    const meta::AppliedRoot applied = meta::appliedRoots(m_tree.meta).value(root);
    if (!declared && applied.region.isEmpty())
        return nullptr;

    model::AwsRuntime runtime = declared ? *declared : model::AwsRuntime();
    if (!declared)
        runtime.sessionMechanism = u"ssm"_s;
    const auto inPlaintext = [&](const QString &text) {
        return configuration.opened ? configuration.opened->clear(text) : text;
    };
    if (m_tree.target == Target::Cloud || !declared) {
        if (!applied.region.isEmpty())
            runtime.region = inPlaintext(applied.region);
        if (!applied.account.isEmpty() && inPlaintext(applied.account) != runtime.accountId)
            runtime.accountId.clear(); // verifyAccount() then compares with the record
    }
    return &placeAt(runtime);
}

AwsView::Place &AwsView::placeAt(const model::AwsRuntime &runtime)
{
    return m_places.try_emplace({runtime.name, runtime.region, runtime.accountId}, runtime).first->second;
}

const model::AwsRuntime *AwsView::runtimeOf(const QString &root)
{
    const Place *place = placeOf(root);
    return place ? &place->runtime : nullptr;
}

Result<cloud::AccountView *> AwsView::signIn(Place &place, const QStringList &roots)
{
    if (!place.account) {
        const cloud::RetryPolicy retries =
            m_environment ? cloud::RetryPolicy{.attempts = 2} : cloud::RetryPolicy();
        const Result<cloud::AwsClient> client =
            (m_environment ? *m_environment
                           : environmentForTarget(m_tree, QProcessEnvironment::systemEnvironment()))
                .and_then([&](const QProcessEnvironment &environment) {
                    return cloud::clientOf(place.runtime, environment, retries)
                        .transform_error([&](Error error) {
                            if (!place.runtime.name.isEmpty() && !m_environment)
                                error.message.prepend(place.runtime.name + u": "_s);
                            return error;
                        });
                });
        place.account = client.transform(
            [](const cloud::AwsClient &one) { return std::make_unique<cloud::AccountView>(one); });
    }
    if (!*place.account)
        return std::unexpected(place.account->error());
    // In another account, every resource would seem to be missing.
    const Result<QString> account =
        verifyAccount(m_tree, place.runtime, roots, (**place.account)->identity());
    if (!account && account.error().id == "account.wrong"_L1)
        return std::unexpected(account.error());
    return (*place.account)->get();
}

Result<cloud::AccountView *> AwsView::account(const QString &root)
{
    Place *place = placeOf(root);
    if (!place)
        return failure(u"machine.unknown"_s,
                       tr("builder '%1' is not declared, or has no AWS runtime").arg(root));
    return signIn(*place, {root});
}

Result<cloud::AccountView *> AwsView::accountOfRuntime(const QString &name)
{
    const auto &runtime =
        *m_tree.configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, name);
    const meta::AppliedRoots applied = meta::appliedRoots(m_tree.meta);
    for (const QString &root : rootsOf(*m_tree.configuration, runtime)) {
        if (applied.contains(root))
            return account(root);
    }
    return signIn(placeAt(runtime), {});
}

Result<cloud::AwsClient> AwsView::client(const QString &root)
{
    return account(root).transform([](const cloud::AccountView *one) { return one->client(); });
}

} // namespace csis::runs
