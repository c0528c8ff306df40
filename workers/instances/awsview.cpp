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
    return &m_places.try_emplace({runtime.name, runtime.region, runtime.accountId}, runtime).first->second;
}

const model::AwsRuntime *AwsView::runtimeOf(const QString &root)
{
    const Place *place = placeOf(root);
    return place ? &place->runtime : nullptr;
}

Result<cloud::AwsClient> AwsView::client(const QString &root)
{
    Place *place = placeOf(root);
    if (!place)
        return failure(u"machine.unknown"_s,
                       tr("builder '%1' is not declared, or has no AWS runtime").arg(root));
    if (!place->client) {
        place->client =
            environmentForTarget(m_tree, QProcessEnvironment::systemEnvironment())
                .and_then([&](const QProcessEnvironment &environment) {
                    return cloud::clientOf(place->runtime, environment).transform_error([&](Error error) {
                        if (!place->runtime.name.isEmpty())
                            error.message.prepend(place->runtime.name + u": "_s);
                        return error;
                    });
                });
        place->identity = place->client->and_then(&cloud::AwsClient::callerIdentity);
    }
    if (!*place->client)
        return *place->client;
    // In another account, every resource would seem to be missing.
    const Result<QString> account = verifyAccount(m_tree, place->runtime, {root}, place->identity);
    return !account && account.error().id == "account.wrong"_L1 ? std::unexpected(account.error())
                                                                : *place->client;
}

Result<QList<live::Machine>> AwsView::machines(const QString &root)
{
    return client(root).and_then([&](const cloud::AwsClient &aws) {
        auto &listed = placeOf(root)->machines;
        return listed ? *listed : listed.emplace(aws.machinesNamed({}));
    });
}

Result<QList<live::Resource>> AwsView::volumes(const QString &root)
{
    return client(root).and_then([&](const cloud::AwsClient &aws) {
        auto &listed = placeOf(root)->volumes;
        return listed ? *listed : listed.emplace(aws.volumesNamed({}));
    });
}

} // namespace csis::runs
