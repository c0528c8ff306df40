// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/oktaregistrations.h"

#include "core/aws/addresses.h"
#include "core/base/text.h"
#include "workers/cloud/oktaclient.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::runs {

using identity::RegisteredServer;

QList<gate::Block> OktaRegistrations::review(const gate::DetailedPlan &plan,
                                             QList<events::SideEffect> &effects)
{
    m_retirements.clear();
    QList<gate::Block> blocks;
    if (m_inputs.root.lifecycle != "instance-image"_L1 || !m_inputs.root.mayApply)
        return blocks;
    for (const auto &builder : m_inputs.tree.configuration->builders.value(config::BuilderClass::Group)) {
        const std::optional<identity::ServerRegistry> registry = identity::serverRegistryOf(*builder);
        if (!registry)
            continue;
        findInstances(plan);
        if (m_created.isEmpty() && m_destroyed.isEmpty() &&
            (m_running.isEmpty() || m_inputs.session.settings.isSpeculative()))
            break;
        if (!m_created.isEmpty() && identity::hasIdentityRoot(*builder) &&
            plan.variables["sft_enrollment_token"_L1]["value"_L1] == ""_L1)
            m_inputs.session.note(
                Notice::OktaNotDone,
                tr("warning: TF_VAR_sft_enrollment_token is not set, so new instances of '%1' get "
                   "no enrollment token.")
                    .arg(builder->name));
        if (m_inputs.tree.target == Target::Sandbox)
            m_inputs.session.note(
                Notice::OktaSimulated,
                tr("The sandbox does not contact the Okta registry of '%1'.").arg(builder->name));
        else
            blocks += reviewRegistry(*builder, *registry, effects);
    }
    for (const Retirement &one : std::as_const(m_retirements)) {
        effects.append({u"retire:"_s + one.instance,
                        events::EffectKind::Retire,
                        {u"instances"_s, one.instance},
                        one.server.id,
                        m_inputs.session.conceal(tr("Remove the Okta registration %1 (%2) after the apply")
                                                     .arg(one.server.name, one.server.id))});
    }
    return blocks;
}

void OktaRegistrations::findInstances(const gate::DetailedPlan &plan)
{
    m_created.clear();
    m_destroyed.clear();
    m_running.clear();
    QHash<QString, QString> names;
    for (const QString &name : m_inputs.tree.meta.launchParams.keys())
        names.insert(aws::moduleAddress({aws::instancesKind, name}), name);
    for (const gate::ResourceChange &change : plan.resources) {
        if (change.type != "aws_instance"_L1 || change.isData)
            continue;
        const QString module = moduleCallOf(change.address);
        if (change.creates())
            m_created.append(module);
        const Existing existing{names.value(module, module), change.priorId(),
                                change.before["private_ip"_L1].toString()};
        if (change.destroys())
            m_destroyed.append(existing);
        else if (change.isCurrent() && change.before["instance_state"_L1] == "running"_L1)
            m_running.insert(existing.name, existing);
    }
}

QList<gate::Block> OktaRegistrations::reviewRegistry(const model::Builder &builder,
                                                     const identity::ServerRegistry &registry,
                                                     QList<events::SideEffect> &effects)
{
    Result<QList<RegisteredServer>> servers = process::aside([&] {
        return cloud::OktaClient::signIn(registry, m_inputs.environment,
                                         m_inputs.session.stopSource.get_token())
            .and_then(&cloud::OktaClient::servers);
    });
    if (!servers && m_created.isEmpty() && !m_running.isEmpty())
        m_inputs.session.note(
            Notice::OktaUnchecked,
            tr("The Okta names of the instances were not checked: %1").arg(servers.error().message));
    for (const Existing &instance : std::as_const(m_destroyed)) {
        const QString hostname = m_inputs.tree.meta.launchParams.value(instance.name).hostname;
        if (!servers) {
            m_inputs.session.note(
                Notice::OktaNotDone,
                tr("warning: any Okta registration of %1 (%2) will remain; remove it by hand. Cause: %3")
                    .arg(instance.name, instance.id, servers.error().message),
                {.item = {u"instances"_s, instance.name}});
            continue;
        }
        servers->removeIf([&](const RegisteredServer &server) {
            const bool isOwn = server.belongsTo(instance.id, hostname, instance.privateIp);
            const auto isListed = [&](const Retirement &one) { return one.server.id == server.id; };
            if (isOwn && std::ranges::none_of(m_retirements, isListed))
                m_retirements.append({registry, server, instance.name});
            return isOwn;
        });
    }
    const config::Configuration &configuration = *m_inputs.tree.configuration;
    QList<gate::Block> blocks;
    for (const model::Instance &instance : configuration.instances) {
        const model::Image *image = configuration.image(instance.image);
        const model::Group *group = image ? configuration.group(image->group) : nullptr;
        if (instance.type != m_inputs.root.name || !group || group->type != builder.name)
            continue;
        if (const std::optional<gate::Block> block = checkName(instance, group->name, servers))
            blocks.append(*block);
        else if (const auto effect = servers ? reviewAltNames(instance, registry, *servers) : std::nullopt)
            effects.append(*effect);
    }
    return blocks;
}

std::optional<events::SideEffect> OktaRegistrations::reviewAltNames(const model::Instance &instance,
                                                                    const identity::ServerRegistry &registry,
                                                                    const QList<RegisteredServer> &servers)
{
    if (m_created.contains(aws::moduleAddress(instance.ref())))
        return m_altNames.review(instance, registry, servers, nullptr);
    const auto running = m_running.constFind(instance.name);
    if (running == m_running.cend())
        return std::nullopt;
    const QString hostname = m_inputs.tree.meta.launchParams.value(instance.name).hostname;
    const auto own = std::ranges::find_if(servers, [&](const RegisteredServer &server) {
        return server.belongsTo(running->id, hostname, running->privateIp);
    });
    if (own != servers.end())
        return m_altNames.review(instance, registry, servers, &*own);
    m_inputs.session.note(
        Notice::OktaNotDone,
        tr("warning: instance %1 (%2) is not registered in Okta.").arg(instance.name, running->id),
        {.item = {u"instances"_s, instance.name}});
    return std::nullopt;
}

std::optional<gate::Block> OktaRegistrations::checkName(const model::Instance &instance, const QString &group,
                                                        const Result<QList<RegisteredServer>> &servers) const
{
    const QString address = aws::moduleAddress(instance.ref());
    const auto declared = m_emission.launchParams.constFind(instance.name);
    if (declared == m_emission.launchParams.cend())
        return std::nullopt;
    const QString &hostname = declared->hostname;
    const bool isCreated = m_created.contains(address);
    QStringList ids;
    for (const RegisteredServer &server : servers.value_or(QList<RegisteredServer>())) {
        if (server.isNamed(hostname))
            ids.append(server.id);
    }
    QString message;
    if (!servers && isCreated)
        message = tr("instance '%1': could not check whether canonical hostname '%2' is already claimed "
                     "(group '%3's server registry did not answer); refusing to launch on silence. Cause: %4")
                      .arg(instance.name, hostname, group, servers.error().message);
    else if (ids.size() > (isCreated ? 0 : 1))
        message = tr("instance '%1': canonical hostname '%2' is already registered to %3 server(s) in Okta "
                     "(%4). Remove the stale registration there, or rename the instance.")
                      .arg(instance.name, hostname, QString::number(ids.size()), ids.join(u", "_s));
    if (message.isEmpty())
        return std::nullopt;
    const QString sentence =
        servers
            ? tr("Okta already has a server named %1. Remove that registration in Okta, or rename instance "
                 "%2.")
                  .arg(hostname, instance.name)
            : tr("Okta could not be asked whether the name %1 is free, so instance %2 is not launched. %3")
                  .arg(hostname, instance.name, servers.error().message);
    return gate::Block{u"claimed-hostname"_s,
                       m_inputs.session.conceal(message),
                       {m_inputs.session.conceal(sentence), {}},
                       {},
                       address};
}

void OktaRegistrations::retire(bool isApplied)
{
    for (const Retirement &one : std::exchange(m_retirements, {})) {
        const auto remove = [&] {
            return cloud::OktaClient::signIn(one.registry, m_inputs.environment)
                .and_then([&](const cloud::OktaClient &client) { return client.remove(one.server); });
        };
        const Result<void> removed =
            isApplied ? process::aside(remove) : failure(u"run.apply"_s, tr("the apply did not finish"));
        m_inputs.session.note(
            removed ? Notice::OktaChanged : Notice::OktaNotDone,
            removed
                ? tr("Instance %1: removed its Okta registration as '%2'").arg(one.instance, one.server.name)
                : tr("warning: instance %1: its Okta registration as '%2' was NOT retired (%3). If the "
                     "instance is gone, remove server %4 in Okta by hand.")
                      .arg(one.instance, one.server.name, removed.error().message, one.server.id),
            {.item = {u"instances"_s, one.instance}});
    }
}

} // namespace csis::runs
