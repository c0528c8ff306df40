// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accessrevoker.h"

#include "core/aws/addresses.h"
#include "core/aws/liveupdates.h"
#include "core/aws/place.h"
#include "core/base/text.h"
#include "core/lifecycle/projectchanges.h"
#include "core/pending/changetext.h"
#include "workers/instances/instanceupdater.h"
#include "workers/instances/revocationdelivery.h"
#include "workers/pipeline/applyrecorder.h"
#include "workers/pipeline/reviewfile.h"
#include "workers/process/aside.h"
#include "workers/runs/machines.h"
#include "workers/runs/say.h"
#include "workers/team/accesshistory.h"

#include <QFileInfo>
#include <QThreadPool>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using lifecycle::AccessLoss;

// A mistake in the entry of a person or a group can look like a revocation.
bool mayMisstateAccess(const Checkout &checkout)
{
    return std::ranges::any_of(
        validateTree(checkout.tree(), true, checkout.environment()).found, [&](const Diagnostic &problem) {
            const model::Item *item =
                checkout.tree().configuration->itemAt(problem.where.file, problem.where.range.begin.line);
            const bool isOfResource =
                item && (item->kind == aws::instancesKind || item->kind == aws::storagesKind);
            return problem.severity == Severity::Error && problem.id != "state.report"_L1 &&
                   (!isOfResource || problem.id == "instance.users"_L1);
        });
}

} // namespace

void AccessRevoker::findLosses()
{
    m_losses = lifecycle::accessLosses(m_checkout.emitted(), m_checkout.meta());
    const QList<meta::Revocation> recorded = lifecycle::recordedRevocations(m_checkout.meta());
    m_losses.removeIf([&](const AccessLoss &loss) {
        const auto root = std::ranges::find(m_decisions.emission.roots, loss.root, &lifecycle::Root::name);
        const bool isWaiting = !loss.contents.postponed.isEmpty() &&
                               m_seen.power.isStopped.value(loss.instance) &&
                               std::ranges::all_of(loss.grants, [&](const meta::Grant &grant) {
                                   return aws::Grants(recorded.begin(), recorded.end()).contains(grant);
                               });
        return root == m_decisions.emission.roots.end() || !root->mayApply || !runtimeOf(loss) || isWaiting;
    });
}

const model::AwsRuntime *AccessRevoker::runtimeOf(const AccessLoss &loss) const
{
    const model::Builder *builder = m_checkout.emitted().builder(config::BuilderClass::Instance, loss.root);
    return builder ? aws::runtimeOf(m_checkout.emitted(), *builder) : nullptr;
}

// The recorded name of a parameter has it, unless it is encrypted.
QString AccessRevoker::profileOf(const AccessLoss &loss) const
{
    const meta::MetaState &meta = m_checkout.meta();
    const QString parameter = meta::Resources(meta)
                                  .find(aws::instancesKind, loss.instance)
                                  .parts.value(uR"(aws_ssm_parameter.accounts["0"])"_s);
    if (parameter.startsWith(u'/'))
        return parameter.section(u'/', 2, 2);
    const auto group =
        identity::identityOf(m_checkout.emitted(), meta.launchParams.value(loss.instance).group);
    return group && !group->iamRole.isEmpty() ? group->iamRole : runtimeOf(loss)->sessionInstanceProfile;
}

bool AccessRevoker::isReachable(const AccessLoss &loss) const
{
    return aws::hasLiveUpdates(m_checkout.emitted(), *runtimeOf(loss)) && loss.contents.hasReconciler;
}

QString AccessRevoker::digest() const
{
    QStringList words;
    for (const AccessLoss &loss : m_losses) {
        for (const meta::Grant &grant : loss.grants)
            words << loss.contents.instance << grant.user << grant.what;
    }
    return sha256Hex(words.join(u' ').toUtf8());
}

QString AccessRevoker::describe() const
{
    QMap<QString, QStringList> instances;
    for (const AccessLoss &loss : m_losses) {
        if (isReachable(loss))
            instances[lifecycle::describeGrants(loss.grants)].append(loss.instance);
    }
    QStringList phrases;
    for (const auto &[grants, names] : instances.asKeyValueRange())
        phrases.append(tr("%1 on %2").arg(grants, pending::ChangeText::names(names)));
    return phrases.join(u"; "_s);
}

bool AccessRevoker::isReviewed() const
{
    const auto &approved = m_checkout.request.approved;
    return !approved || approved->forecasts.value(reviewKey(m_checkout.request, u"access"_s)) == digest();
}

QList<AccessLoss> AccessRevoker::announce()
{
    findLosses();
    // The gate will block the instances, but perhaps only after the approval of the storages.
    if (hasUnseenChanges())
        dropUnknownGrants();
    if (const QString text = describe(); !text.isEmpty() && isReviewed())
        m_checkout.session.note(Notice::WillRevoke,
                                tr("Once you approve, this is revoked before anything else: %1.").arg(text));
    return m_losses;
}

void AccessRevoker::addForecast(gate::ReviewedPlans &plans) const
{
    if (!m_losses.isEmpty())
        plans.forecasts.insert(reviewKey(m_checkout.request, u"access"_s), digest());
}

// A reviewed plan of the instances has the revocation, even if the file does not name it.
void AccessRevoker::revokeBefore(const lifecycle::Root &root)
{
    if (!m_hasRevoked && !m_losses.isEmpty() &&
        (isReviewed() || std::ranges::contains(m_losses, root.name, &AccessLoss::root)))
        revoke();
}

void AccessRevoker::finish(const QStringList &appliedRoots)
{
    if (!m_hasRevoked && !m_checkout.session.error.isEmpty() && !m_checkout.session.declined &&
        !m_checkout.session.stopped() && isApprovedAlone())
        revoke();
    if (!m_hasRevoked || m_seen.isBehind)
        return;
    for (const lifecycle::Root &root : m_decisions.emission.roots) {
        if (!std::ranges::contains(m_losses, root.name, &AccessLoss::root) ||
            appliedRoots.contains(root.name))
            continue;
        if (const Result<void> shared =
                ApplyRecorder(m_checkout, m_seen, m_decisions, root).shareBetweenApplies();
            !shared)
            m_checkout.session.warn(
                Notice::RevocationDeferred,
                tr("the backend has no record of the revocation yet: %1").arg(shared.error().message));
    }
}

bool AccessRevoker::isApprovedAlone()
{
    findLosses();
    if (m_losses.isEmpty() || !lifecycle::projectChanges(m_checkout.emitted(), m_checkout.meta()).isEmpty())
        return false;
    const QString cause = mayMisstateAccess(m_checkout)
                              ? tr("the errors in the configuration may concern its users")
                          : isReviewed() ? QString()
                                         : tr("the reviewed run did not have this revocation");
    m_losses.removeIf([&](const AccessLoss &loss) {
        const bool isKept = !cause.isEmpty() || !isReachable(loss);
        if (isKept)
            reportKept(loss, cause.isEmpty() ? tr("that takes a complete apply with live updates") : cause);
        return isKept;
    });
    if (!m_checkout.request.asks() || !isOwnUncommittedWork())
        dropUnknownGrants();
    if (m_losses.isEmpty() || !m_checkout.request.asks())
        return !m_losses.isEmpty();
    const QString prompt = tr("The rest cannot be applied. Revoke %1 anyway?").arg(describe());
    if (m_checkout.session.askForName(events::Ask::revocation, prompt, u"yes"_s))
        return m_checkout.session.require(m_checkout.checkUnedited(tr("The revocation"))) ==
               StageResult::Done;
    for (const AccessLoss &loss : std::as_const(m_losses))
        reportKept(loss, tr("the answer was no"));
    return false;
}

bool AccessRevoker::hasUnseenChanges() const
{
    const meta::AppliedRoots roots = meta::appliedRoots(m_checkout.meta());
    return std::ranges::any_of(m_losses, [&](const AccessLoss &loss) {
        const QString address = aws::moduleAddress({aws::instancesKind, loss.instance});
        return roots.value(loss.root).unseen.contains(address) &&
               !gate::isAllowed(m_decisions.options.allowedChanges, address, gate::overwriteRule);
    });
}

// Then no commit can have the access that the last apply gave, and yet nobody else gave it.
bool AccessRevoker::isOwnUncommittedWork() const
{
    const meta::AppliedRoots roots = meta::appliedRoots(m_checkout.meta());
    return !m_seen.isBehind && !hasUnseenChanges() &&
           std::ranges::all_of(m_losses, [&](const AccessLoss &loss) {
               return m_seen.sharedRecords.value(loss.root).commit.isEmpty() &&
                      QFileInfo::exists(m_checkout.session.folder->path() + u"/../"_s +
                                        roots.value(loss.root).run);
           });
}

// A run is often blocked because its checkout is out of date. That one also lacks whoever has joined since.
void AccessRevoker::dropUnknownGrants()
{
    if (m_losses.isEmpty())
        return;
    aws::Grants unknown;
    GitHistory history = m_checkout.history();
    process::aside([&] {
        return history.deepenUntil([&] {
            GitLineOfWork work(history.git(), m_checkout.tree().texts);
            AccessHistory access(m_checkout.tree(), work);
            unknown.clear();
            for (const AccessLoss &loss : std::as_const(m_losses))
                unknown += loss.grants;
            unknown.removeIf(
                [&](const meta::Grant &grant) { return !work.isTracked() || access.onceGave(grant); });
            return unknown.isEmpty();
        });
    });
    for (AccessLoss &loss : m_losses) {
        AccessLoss kept = loss;
        kept.grants.removeIf([&](const meta::Grant &grant) { return !unknown.contains(grant); });
        if (loss.grants.removeIf([&](const meta::Grant &grant) { return unknown.contains(grant); }) > 0)
            reportKept(kept, tr("no commit of this checkout has that access, so a colleague may have given "
                                "it. Get their changes first"));
    }
    m_losses.removeIf([](const AccessLoss &loss) { return loss.grants.isEmpty(); });
}

void AccessRevoker::revoke()
{
    m_hasRevoked = true;
    if (m_seen.isBehind)
        m_checkout.session.console.say(
            tr("This checkout may not know every instance. Apply again after you have pulled."));
    else if (const Result<void> recorded =
                 m_checkout.changeRecord(meta::file::applied, [this] { return withRevocations(); });
             !recorded)
        m_checkout.session.warn(Notice::NotRecorded,
                                tr("the revocation is not recorded: %1").arg(recorded.error().message));
    const QList<AccessLoss> starting = deliver(m_losses, false);
    for (const AccessLoss &loss : starting)
        m_checkout.session.console.say(
            tr("Instance %1 has just started. Waiting for its SSM agent.").arg(loss.instance));
    deliver(starting, true);
}

QByteArray AccessRevoker::withRevocations() const
{
    meta::AppliedRoots roots = meta::appliedRoots(m_checkout.meta());
    for (const AccessLoss &loss : std::as_const(m_losses)) {
        for (const meta::Grant &grant : roots.contains(loss.root) ? loss.grants : aws::Grants()) {
            // An earlier record may belong to access that a partial apply has given back since.
            QList<meta::Revocation> &revoked = roots[loss.root].revoked;
            revoked.removeIf([&](const meta::Grant &earlier) { return earlier == grant; });
            revoked.append({grant, m_checkout.session.id, recordTime(), qEnvironmentVariable("USER"),
                            m_seen.commit, roots[loss.root].restored.value(grant.user)});
        }
    }
    return meta::encodeApplied(roots, m_checkout.meta().files.value(meta::file::applied));
}

// Returns the losses of the instances that are still starting.
QList<AccessLoss> AccessRevoker::deliver(QList<AccessLoss> losses, bool awaitsAgent)
{
    using enum RevocationResult::State;
    constexpr int parallelRevocations = 8;
    losses.removeIf([this](const AccessLoss &loss) { return !isReachable(loss); });
    const std::vector<RevocationResult> results = process::aside([&] {
        std::vector<RevocationResult> all(losses.size());
        std::map<QString, Result<cloud::AwsClient>> clients;
        QThreadPool pool;
        pool.setMaxThreadCount(parallelRevocations);
        for (auto &&[loss, result] : std::views::zip(std::as_const(losses), all)) {
            if (!clients.contains(loss.root))
                clients.emplace(loss.root, m_checkout.clientOf(*runtimeOf(loss)));
            pool.start([&result = result, loss = loss, client = clients.at(loss.root),
                        profile = profileOf(loss), awaitsAgent] {
                result = client ? deliverRevocation(*client, loss, profile, awaitsAgent)
                                : RevocationResult{Failed, client.error().message};
            });
        }
        pool.waitForDone();
        return all;
    });
    QList<AccessLoss> starting;
    QMap<std::pair<QString, QString>, QStringList> revoked; // the instances, by result and grants
    for (auto &&[loss, result] : std::views::zip(losses, results)) {
        if (result.state == Starting)
            starting.append(loss);
        if (result.state == Failed)
            reportKept(loss, result.problem);
        if (result.state == Failed || result.state == Starting || result.state == Gone)
            continue;
        const QString text = result.state == Confirmed ? tr("Revoked on %1: %2.")
                             : result.state == Simulated
                                 ? tr("Revoked on %1 (simulated): %2.")
                                 : tr("%1 is stopped. It revokes this when it starts: %2.");
        // A stopped instance has a sentence of its own.
        if (const QString grants = lifecycle::describeGrants(loss.grants); result.state == AtNextStart)
            m_checkout.session.note(Notice::Revoked, text.arg(loss.instance, grants),
                                    {.item = {u"instances"_s, loss.instance}});
        else
            revoked[{text, grants}].append(loss.instance);
        if (result.state == AtNextStart || m_seen.isBehind)
            continue;
        // The rest of the change, such as the member's tag, stays pending until the instance is applied.
        aws::removeGrants(loss.contents.accounts, loss.grants);
        loss.contents.report.confirmed = false;
        if (const Result<void> recorded =
                recordContents(m_checkout.treeToUpdate(), loss.instance, loss.contents).and_then([this] {
                    return m_checkout.reloadRecords();
                });
            !recorded)
            m_checkout.session.warn(Notice::NotRecorded, recorded.error().message);
    }
    for (const auto &[what, instances] : revoked.asKeyValueRange())
        m_checkout.session.note(Notice::Revoked, what.first.arg(instances.join(u", "_s), what.second),
                                {.item = instances.size() == 1
                                             ? model::ItemRef{u"instances"_s, instances.first()}
                                             : model::ItemRef()});
    return starting;
}

void AccessRevoker::reportKept(const AccessLoss &loss, const QString &cause) const
{
    const QString text = tr("Not yet revoked on %1: %2. Cause: %3.")
                             .arg(loss.instance, lifecycle::describeGrants(loss.grants), cause);
    if (!std::ranges::contains(m_checkout.session.notes, text, &events::Note::message))
        m_checkout.session.note(Notice::RevocationDeferred, text, {.item = {u"instances"_s, loss.instance}});
}

} // namespace csis::runs
