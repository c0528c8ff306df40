// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/instancefinder.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/suggest.h"
#include "core/lifecycle/removals.h"
#include "workers/process/hints.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

QStringList launchedInSandbox(const LoadedTree &tree)
{
    auto launches =
        readRecords(tree.configuration->root, tree.configuration, Target::Sandbox).state.launchParams;
    launches.removeIf([](const auto &launch) { return !launch.value().launched; });
    return launches.keys();
}

InstanceFinder::InstanceFinder(QString command, const LoadedTree &tree, SessionUse session)
    : m_command(std::move(command)), m_tree(tree), m_session(session)
{
}

Result<FoundInstance> InstanceFinder::find(const QString &name)
{
    const model::Instance *instance = m_tree.configuration->instance(declaredName(name));
    if (!instance) {
        QStringList names;
        for (const model::Instance &declared : m_tree.configuration->instances)
            names.append(declared.name);
        return std::unexpected(named({u"machine.unknown"_s, tr("instance '%1' is not declared").arg(name) +
                                                                didYouMeanText(didYouMean(name, names))}));
    }
    if (!m_tree.meta.launchParams.value(instance->name).launched &&
        !lifecycle::isDeployed(m_tree.meta, instance->ref()))
        return std::unexpected(named({u"machine.not-launched"_s, notLaunchedText(instance->name)}));
    if (!m_listingByBuilder.contains(instance->type))
        m_listingByBuilder.emplace(instance->type, list(*instance));
    return m_listingByBuilder.at(instance->type).and_then([&](const Listing &listing) {
        const MachineAccess access{instance, listing.access.runtime, listing.access.client};
        return cloud::machineAmong(listing.machines, instance->name, access.recordedId(m_tree.meta))
            .transform([&](const live::Machine &machine) { return FoundInstance{access, machine}; })
            .transform_error([&](Error error) {
                error.message += u". "_s + tr("If another checkout replaced it, pull or run `%1`.")
                                               .arg(process::mention(Remedies::sync()));
                error.advice.remedies.append(Remedies::sync());
                if (error.id == "machine.absent"_L1) {
                    error.advice = {tr("AWS does not have instance %1. A colleague may have replaced it, or "
                                       "it was terminated.")
                                        .arg(instance->name),
                                    {Remedies::sync(), Remedies::replace(instance->name)}};
                    error.message += u' ' + tr("If it was terminated, run `%1` and apply.")
                                                .arg(process::mention(Remedies::replace(instance->name)));
                }
                return named(error);
            });
    });
}

QString InstanceFinder::notLaunchedText(const QString &name)
{
    if (!m_inSandbox)
        m_inSandbox = m_tree.target == Target::Cloud ? launchedInSandbox(m_tree) : QStringList();
    // A user who forgot --target must not be sent to apply in AWS.
    if (m_inSandbox->contains(name))
        return tr("instance '%1' has not been launched in AWS, only in the sandbox; use --target sandbox")
            .arg(name);
    return tr("instance '%1' has not been launched; run `%2` first")
        .arg(name, process::mention(Remedies::review()));
}

QString InstanceFinder::declaredName(const QString &name) const
{
    if (name.isEmpty() || m_tree.configuration->instance(name))
        return name;
    for (const auto &[instance, launch] : m_tree.meta.launchParams.asKeyValueRange()) {
        if (launch.alias == name || launch.hostname == name)
            return instance;
    }
    return name;
}

Result<InstanceFinder::Listing> InstanceFinder::list(const model::Instance &instance) const
{
    const auto environment = environmentForTarget(m_tree, QProcessEnvironment::systemEnvironment());
    if (!environment)
        return std::unexpected(named(environment.error()));
    const auto access = accessTo(m_command, *m_tree.configuration, instance.name, *environment, m_session);
    if (!access)
        return std::unexpected(access.error());
    // In another account, every instance would seem to be missing.
    if (const auto account =
            verifyAccount(m_tree, *access->runtime, {instance.type}, access->client.callerIdentity());
        !account && account.error().id == "account.wrong"_L1)
        return std::unexpected(named(account.error()));
    return access->client.machinesNamed({})
        .transform([&](const QList<live::Machine> &machines) { return Listing{*access, machines}; })
        .transform_error([this](const Error &error) { return named(error); });
}

Error InstanceFinder::named(const Error &error) const
{
    return {error.id, m_command + u": "_s + error.message, error.code};
}

} // namespace csis::runs
