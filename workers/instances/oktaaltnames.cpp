// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/oktaaltnames.h"

#include "core/identity/altnames.h"
#include "workers/cloud/awsconnection.h"
#include "workers/cloud/instancecommand.h"
#include "workers/cloud/machinesession.h"
#include "workers/cloud/oktaclient.h"
#include "workers/cloud/requests.h"
#include "workers/process/aside.h"
#include "workers/runs/machines.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::runs {
namespace {

using identity::RegisteredServer;

// A new instance needs a few minutes until its Systems Manager agent answers.
Result<live::Invocation> sendNames(const cloud::AwsClient &client, const QString &instance, const QString &id,
                                   const QStringList &names)
{
    constexpr int waitSeconds = 300;
    Result<live::Invocation> answer;
    const auto isDelivered = [&] {
        const auto script = [&](const QDateTime &) { return identity::altNamesScript(names, waitSeconds); };
        answer = cloud::runOnInstance(client, {instance, id, script, 2 * waitSeconds, u"add AltNames"_s});
        return answer || answer.error().id != "machine.unreachable"_L1;
    };
    return cloud::waitUntil(client, {.limit = std::chrono::seconds(waitSeconds), .firstPause = 3s},
                            isDelivered)
        .and_then([&] { return answer; });
}

} // namespace

std::optional<events::SideEffect> OktaAltNames::review(const model::Instance &instance,
                                                       const identity::ServerRegistry &registry,
                                                       const QList<RegisteredServer> &servers,
                                                       const RegisteredServer *own)
{
    const auto declared = m_emission.launchParams.constFind(instance.name);
    // The teardown of ephemeral instances is reviewed before write().
    if (declared == m_emission.launchParams.cend() || instance.ephemeral || m_pending.contains(instance.name))
        return std::nullopt;
    QStringList names{instance.name, declared->alias};
    names.removeIf([&](const QString &name) {
        return !identity::isAltName(name) || name == declared->hostname || (own && own->answersTo(name));
    });
    names = unclaimed(instance.name, names, servers, own ? own->id : QString());
    if (names.isEmpty())
        return std::nullopt;
    if (const auto access = accessTo(u"AltNames"_s, m_inputs.emitted, instance.name, m_inputs.environment);
        !access) {
        m_inputs.session.warn(Notice::OktaUnchecked, access.error().message);
        return std::nullopt;
    }
    m_pending.insert(instance.name, {registry, names});
    return events::SideEffect{
        u"alias:"_s + instance.name, events::EffectKind::Alias, instance.ref(), own ? own->id : instance.name,
        m_inputs.session.conceal(tr("Add %1 to the Okta names of instance %2 after the apply")
                                     .arg(names.join(u", "_s), instance.name))};
}

QStringList OktaAltNames::unclaimed(const QString &instance, QStringList names,
                                    const QList<RegisteredServer> &servers, const QString &ownId) const
{
    names.removeIf([&](const QString &name) {
        const auto other = std::ranges::find_if(servers, [&](const RegisteredServer &server) {
            return server.id != ownId && server.answersTo(name);
        });
        if (other != servers.end())
            m_inputs.session.note(
                Notice::OktaNotDone,
                tr("warning: instance %1 does not get the Okta name '%2', because server %3 has it.")
                    .arg(instance, name, other->id),
                {.item = {u"instances"_s, instance}});
        return other != servers.end();
    });
    return names;
}

void OktaAltNames::write()
{
    const QMap<QString, Pending> all = std::exchange(m_pending, {});
    for (const auto &[instance, pending] : all.asKeyValueRange()) {
        if (const Result<void> written = writeTo(instance, pending); !written)
            m_inputs.session.note(
                Notice::OktaNotDone,
                tr("warning: instance %1 did NOT get its Okta names; the next apply tries again. Cause: %2")
                    .arg(instance, written.error().message),
                {.item = {u"instances"_s, instance}});
    }
}

Result<void> OktaAltNames::writeTo(const QString &instance, const Pending &pending) const
{
    const std::stop_token stop = m_inputs.session.stopSource.get_token();
    const Result<MachineAccess> access =
        accessTo(u"AltNames"_s, m_inputs.emitted, instance, m_inputs.environment);
    if (!access)
        return std::unexpected(access.error());
    const Result<live::Machine> machine = process::aside([&] { return access->machine(m_inputs.tree.meta); });
    if (!machine)
        return std::unexpected(machine.error());
    // The registration of a replaced instance may have outlived it, and would share its names.
    const Result<QList<RegisteredServer>> servers = process::aside([&] {
        return cloud::OktaClient::signIn(pending.registry, m_inputs.environment, stop)
            .and_then(&cloud::OktaClient::servers);
    });
    if (!servers)
        return std::unexpected(servers.error());
    const QString hostname = m_inputs.tree.meta.launchParams.value(instance).hostname;
    const auto own = std::ranges::find_if(*servers, [&](const RegisteredServer &server) {
        return server.instanceId.isEmpty() ? server.isNamed(hostname) : server.instanceId == machine->id;
    });
    const QStringList names =
        unclaimed(instance, pending.names, *servers, own == servers->end() ? QString() : own->id);
    if (names.isEmpty())
        return {};
    m_inputs.session.console.say(tr("Instance %1: waiting until it has enrolled in Okta").arg(instance));
    const Result<live::Invocation> answer = process::aside([&] {
        return sendNames(access->client.stoppedBy(stop), access->instance->name, machine->id, names);
    });
    if (!answer)
        return std::unexpected(answer.error());
    if (!answer->isGood())
        return failure(u"okta.alt-names"_s,
                       answer->err.trimmed().isEmpty() ? answer->status : answer->err.trimmed());
    m_inputs.session.note(Notice::OktaChanged,
                          tr("Instance %1: added %2 to its AltNames").arg(instance, names.join(u", "_s)),
                          {.item = {u"instances"_s, instance}});
    return {};
}

} // namespace csis::runs
