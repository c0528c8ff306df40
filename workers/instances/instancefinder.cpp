// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/instancefinder.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/suggest.h"
#include "core/lifecycle/removals.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

QStringList launchedInSandbox(const LoadedTree &tree)
{
    auto launches =
        readRecords(tree.configuration->root, tree.configuration, Target::Sandbox).state.launchParams;
    launches.removeIf([](const auto &launch) { return !launch.value().launched; });
    return launches.keys();
}

InstanceFinder::InstanceFinder(QString command, const DeployedProject &project, SessionUse session)
    : m_command(std::move(command)), m_project(project), m_session(session)
{
}

Result<FoundInstance> InstanceFinder::find(const QString &name)
{
    AwsView &aws = m_project.aws();
    const model::Instance *instance = aws.instance(declaredName(name));
    if (!instance) {
        QStringList names = m_tree.meta.launchParams.keys();
        for (const model::Instance &declared : m_tree.configuration->instances)
            names.append(declared.name);
        names.removeDuplicates();
        names.removeAll(name);
        return std::unexpected(named({u"machine.unknown"_s, tr("instance '%1' is not declared").arg(name) +
                                                                didYouMeanText(didYouMean(name, names))}));
    }
    if (!m_tree.meta.launchParams.value(instance->name).launched &&
        !lifecycle::isDeployed(m_tree.meta, instance->ref()))
        return std::unexpected(named({u"machine.not-launched"_s, notLaunchedText(instance->name)}));
    const QString root = aws.rootOf(instance->ref());
    const model::AwsRuntime *runtime = aws.runtimeOf(root);
    if (runtime && m_session == SessionUse::Required && runtime->sessionMechanism.isEmpty())
        return std::unexpected(
            named({u"machine.session"_s,
                   tr("runtime '%1' has no session_mechanism, so its instances cannot be reached")
                       .arg(runtime->name)}));
    return aws.account(root)
        .and_then(&cloud::AccountView::machines)
        .and_then([&](const QList<live::Machine> &machines) {
            const MachineAccess access{instance, runtime, *aws.client(root)};
            return cloud::machineAmong(machines, instance->name, access.recordedId(m_tree.meta))
                .transform([&](const live::Machine &machine) { return FoundInstance{access, machine}; })
                .transform_error(std::bind_front(&InstanceFinder::absent, this, instance->name));
        })
        .transform_error([this](const Error &error) { return named(error); });
}

Error InstanceFinder::absent(const QString &name, Error error) const
{
    error.message += u". "_s;
    error.message +=
        m_project.isDenied
            ? tr("You may not read the backend, so pull if a colleague has replaced it.")
            : tr("If another checkout replaced it, pull or run `%1`.").arg(mention(Remedies::sync()));
    error.advice.remedies.append(Remedies::sync());
    if (error.id == "machine.absent"_L1) {
        error.message +=
            u' ' + tr("If it was terminated, run `%1` and apply.").arg(mention(Remedies::replace(name)));
        error.advice.remedies.append(Remedies::replace(name));
    }
    return error;
}

QString InstanceFinder::notLaunchedText(const QString &name)
{
    if (!m_inSandbox)
        m_inSandbox = m_tree.target == Target::Cloud ? launchedInSandbox(m_tree) : QStringList();
    // A user who forgot --target must not be sent to apply in AWS.
    if (m_inSandbox->contains(name))
        return tr("instance '%1' has not been launched in AWS, only in the sandbox; use --target sandbox")
            .arg(name);
    if (m_project.isDenied)
        return tr("this checkout has no record of instance '%1', and you may not read the backend; pull, or "
                  "ask your administrator")
            .arg(name);
    return tr("instance '%1' has not been launched; run `%2` first").arg(name, mention(Remedies::review()));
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

Error InstanceFinder::named(const Error &error) const
{
    return {error.id, m_command + u": "_s + error.message, error.code};
}

} // namespace csis::runs
