// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/instructionsfile.h"

#include "core/aws/addresses.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/sshinstructions.h"
#include "core/base/remedies.h"
#include "core/operations/partdrift.h"
#include "core/pending/rowtext.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/instances/statusquery.h"
#include "workers/runs/say.h"

#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString appliedHours(const meta::MetaState &meta, const QString &instance)
{
    const model::ItemRef item{aws::instancesKind, instance};
    model::InstanceOptions applied;
    aws::RecordedSettings(meta::Resources(meta).find(item.kind, instance), nullptr).readInto(applied);
    return applied.schedule ? pending::RowText::schedule(*applied.schedule) : QString();
}

// What the next apply will make outdated.
QStringList pendingSshNotes(const LoadedTree &tree, const QList<aws::SshEndpoint> &endpoints)
{
    QStringList notes;
    for (const model::Instance &instance : tree.configuration->instances) {
        const auto applied = std::ranges::find(endpoints, instance.name, &aws::SshEndpoint::instance);
        const bool isOpen = applied != endpoints.end();
        if (instance.sshFrom != (isOpen ? applied->ranges : QStringList()) ||
            (isOpen && tree.meta.pins.pendingReplacements.contains(instance.name)))
            notes.append(tr("warning: the next apply changes how to reach %1. Write the instructions again "
                            "after it.")
                             .arg(instance.name));
    }
    return notes;
}

CommandAnswer refusalWithReview(const QString &sentence)
{
    const Advice advice{sentence, {Remedies::review()}};
    return refusal(u"ssh-instructions: "_s + offering(advice), advice);
}

} // namespace

CommandAnswer writeSshInstructions(const DeployedProject &project, const QString &file)
{
    if (const auto failed = project.failure())
        return *failed;
    const LoadedTree &tree = project.tree();
    const QList<aws::SshEndpoint> endpoints = aws::SshEndpoint::all(tree.meta);
    if (endpoints.isEmpty())
        return refusalWithReview(tr("No instance has its SSH port open. Give one `ssh_from`, and apply."));
    const QList<operations::Drift> drift = listedDrift(project);
    QList<aws::SshDestination> destinations;
    for (const aws::SshEndpoint &endpoint : endpoints) {
        if (operations::hasLostAddress(drift, endpoint.instance))
            return refusalWithReview(endpoint.whyLost());
        if (!endpoint.isComplete())
            return refusalWithReview(aws::SshEndpoint::whyIncomplete(endpoint.instance));
        destinations.append({endpoint, appliedHours(tree.meta, endpoint.instance)});
    }
    const QString page = aws::sshInstructions(tree.configuration->forEmission().settings.id, destinations);
    QStringList notes = pendingSshNotes(tree, endpoints);
    AwsView &view = project.aws();
    if (const auto listed =
            view.account(view.rootOf({aws::instancesKind, endpoints.first().instance}))
                .and_then([](cloud::AccountView *one) { return one->resources(u"address"_s); });
        !listed)
        notes.append(tr("warning: it was not checked whether the instances still have these addresses: %1")
                         .arg(listed.error().message));
    if (file.isEmpty())
        return {0, {page.trimmed()}, notes};
    if (QFileInfo::exists(file) &&
        !files::DiskFiles().read(file).value_or(QByteArray()).trimmed().endsWith(aws::sshInstructionsMark))
        return refusal(
            tr("ssh-instructions: %1 was not written by this command, so it is kept. Choose another file.")
                .arg(file));
    if (const Result<void> saved = files::replaceFile(file, page.toUtf8()); !saved)
        return refusal(u"ssh-instructions: "_s + saved.error().message);
    return {0, {tr("Wrote %1. Send it to everyone; it has no secret and names nobody.").arg(file)}, notes};
}

} // namespace csis::runs
