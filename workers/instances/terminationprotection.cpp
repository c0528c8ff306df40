// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/terminationprotection.h"

#include "core/meta/resources.h"
#include "workers/cloud/accounts.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

TerminationProtection::TerminationProtection(const RootInputs &inputs)
    : m_inputs(inputs), m_toLift(protectedIds(false))
{
}

QStringList TerminationProtection::protectedIds(bool declared) const
{
    const meta::Resources resources(m_inputs.tree.meta);
    QStringList ids;
    for (const model::Instance &instance : m_inputs.emitted.instances) {
        if (m_inputs.root.lifecycle == "storage"_L1 || instance.type != m_inputs.root.name ||
            instance.protect != declared)
            continue;
        const meta::ResourceRecord record = resources.find(instance.kind, instance.name);
        if (record.protect && !record.id.isEmpty())
            ids.append(record.id);
    }
    return ids;
}

void TerminationProtection::lift()
{
    set(std::exchange(m_toLift, {}), false);
}

void TerminationProtection::enforce() const
{
    set(protectedIds(true), true);
}

void TerminationProtection::set(const QStringList &instances, bool enabled) const
{
    const auto *runtime = m_inputs.tree.configuration->builderAs<model::AwsRuntime>(
        config::BuilderClass::Runtime, m_inputs.root.runtime);
    if (!runtime || m_inputs.tree.target != Target::Cloud)
        return;
    for (const QString &instance : instances) {
        const Result<QByteArray> answer = process::aside([&] {
            return cloud::clientOf(*runtime, m_inputs.environment)
                .and_then([&](const cloud::AwsClient &client) {
                    return client.ask(
                        {u"ec2"_s,
                         u"ModifyInstanceAttribute"_s,
                         {{u"InstanceId"_s, instance},
                          {u"DisableApiTermination.Value"_s, enabled ? u"true"_s : u"false"_s}}});
                });
        });
        if (answer)
            continue;
        const QString warning = enabled
                                    ? tr("cannot switch on termination protection for %1: %2")
                                    : tr("cannot switch off termination protection for %1: %2. "
                                         "Switch it off in the EC2 console before you remove the instance.");
        m_inputs.session.warn(Notice::ProtectionNotSet,
                              warning.arg(instance, m_inputs.session.conceal(answer.error().message)));
    }
}

} // namespace csis::runs
