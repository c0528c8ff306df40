// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/directssh.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/base/settingchange.h"
#include "core/model/sshranges.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::aws {

bool mustSecureSsh(const meta::MetaState &meta, const model::Instance &instance)
{
    if (instance.sshFrom.isEmpty() || !meta.launchParams.value(instance.name).launched)
        return false;
    const meta::ResourceRecord record = meta::Resources(meta).find(instance.kind, instance.name);
    // A port that is open already was opened after this step, or at a launch that had the entry.
    return !record.settings.contains(model::sshFromKey) && !record.contents.upkeep.contains(keysOnlyEntry);
}

Advice startToSecureSsh(const QString &instance)
{
    return {QCoreApplication::translate("csis::aws",
                                        "Instance %1 is stopped, and must run to turn off password logins "
                                        "before its SSH port opens. Start it, and apply again.")
                .arg(instance),
            {Remedies::start(instance)}};
}

std::optional<SshEndpoint> SshEndpoint::recorded(const QString &instance, const meta::ResourceRecord &record)
{
    // Both values end up in commands that people paste, and root on the instance decides what it reports.
    static const QRegularExpression key(uR"(\A(ssh|ecdsa)-[a-z0-9-]+ AAAA[A-Za-z0-9+/]+={0,2}\z)"_s);
    const QStringList ranges = model::sshRanges(entriesOfListValue(record.settings.value(model::sshFromKey)));
    if (ranges.isEmpty())
        return std::nullopt;
    SshEndpoint endpoint{
        instance, model::sshRanges({record.settings.value(sshAddressKey)}).value(0).section(u'/', 0, 0),
        ranges};
    if (const meta::InstanceReport &report = record.contents.report; record.contents.instance == record.id) {
        endpoint.hostKey = key.match(report.upkeep.hostKey).captured();
        endpoint.isSimulated = report.simulated;
    }
    return endpoint;
}

QString SshEndpoint::whyIncomplete(const QString &instance)
{
    return QCoreApplication::translate(
               "csis::aws", "The address or the host key of %1 is not known yet. Apply while it runs.")
        .arg(instance);
}

QString SshEndpoint::whyLost() const
{
    return QCoreApplication::translate("csis::aws",
                                       "Instance %1 no longer has the address %2, because that was released "
                                       "or moved in AWS. Apply to give it an address again.")
        .arg(instance, address);
}

QList<SshEndpoint> SshEndpoint::all(const meta::MetaState &meta)
{
    const meta::Resources resources(meta);
    QList<SshEndpoint> endpoints;
    for (const auto &[name, launch] : meta.launchParams.asKeyValueRange()) {
        const meta::ResourceRecord record = resources.find(instancesKind, name);
        if (const auto found = recorded(name, record); found && launch.launched && !record.retained)
            endpoints.append(*found);
    }
    return endpoints;
}

} // namespace csis::aws
