// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/applyaudit.h"

#include "core/aws/addresses.h"
#include "core/meta/applied.h"
#include "core/pending/changetext.h"
#include "core/runreview/changerows.h"
#include "core/runreview/gatereview.h"
#include "core/secrets/publicsafe.h"
#include "workers/runs/say.h"
#include "workers/team/backendguard.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// The history is committed, so the commit hook must accept it.
QString publicText(const RunSession &session, const QString &text)
{
    const QString concealed = session.conceal(text);
    return secrets::PublicSafe().judge(meta::file::runs, concealed.toUtf8()).isEmpty() ? concealed
                                                                                       : u"(withheld)"_s;
}

QStringList publicTexts(const RunSession &session, QStringList texts)
{
    for (QString &text : texts)
        text = publicText(session, text);
    texts.removeDuplicates();
    return texts;
}

// `left` has what the apply has not done, or is null.
pending::AppliedChange appliedChange(const RunSession &session, const events::PendingItem &listed,
                                     const events::PendingItem *left)
{
    pending::AppliedChange change{listed.ref(),
                                  pending::RowText::verbOf(listed),
                                  {},
                                  listed.formerName,
                                  left != nullptr && pending::isApplicable(*left)};
    for (const SettingChange &setting : listed.settings) {
        if (listed.action != events::PendingItem::Action::Create &&
            (change.isUnfinished || !left || !left->setting(setting.key)))
            change.keys.append(setting.owner.isEmpty() ? setting.key : setting.owner + u'.' + setting.key);
    }
    change.keys = publicTexts(session, change.keys);
    return change;
}

} // namespace

pending::RunOrigin originOf(const Checkout &checkout, const Observation &seen,
                            const lifecycle::RunOptions &options)
{
    constexpr qsizetype shortCommit = 12; // a whole ID looks like a secret
    const RunSession &session = checkout.session;
    const RunRequest &request = checkout.request;
    lifecycle::Author author = authorOf(session.id, seen.commit);
    QStringList overlays;
    for (const QString &path : request.overlays) {
        const QString relative = QDir(request.root).relativeFilePath(path);
        overlays.append(relative.startsWith("../"_L1) ? QFileInfo(path).fileName() : relative);
    }
    QStringList scope;
    const auto add = [&scope](QLatin1StringView option, const QStringList &values) {
        for (const QString &value : values) {
            if (!value.isEmpty())
                scope.append(option + u' ' + value);
        }
    };
    add("--only-runtime"_L1, {request.onlyRuntime});
    add("--apply-runtime"_L1, {request.applyRuntime});
    add("--only-builder"_L1, request.onlyBuilders);
    add("--only"_L1, request.only);
    add("--undeclare"_L1, options.undeclared);
    const QString ci = qEnvironmentVariable("CI");
    const bool isCi = !ci.isEmpty() && ci != "false"_L1 && ci != "0"_L1;
    if (isCi)
        author.who =
            qEnvironmentVariable("GITHUB_ACTOR", qEnvironmentVariable("GITLAB_USER_LOGIN", author.who));
    return {.at = author.occasion.at,
            .who = publicText(session, author.who.replace(u'@', u" at "_s)),
            .isCi = isCi,
            .commit = seen.auditedCommit.left(shortCommit),
            .overlays = publicTexts(session, overlays),
            .lifecycles = request.lifecycleNames(),
            .scope = publicTexts(session, scope)};
}

QList<pending::HistoryEntry> accountApplies(const RunSession &session, const RunForecast &forecast,
                                            const pending::ApplyProgress &progress)
{
    QList<pending::HistoryEntry> applies;
    for (const events::PendingItem &account : forecast.accounts) {
        const bool hasFailed = progress.failures.contains(aws::moduleAddress(account.ref()));
        if (hasFailed || progress.roots.contains(account.root))
            applies.append({.run = session.id,
                            .root = account.root,
                            .result = hasFailed ? pending::RunResult::Failed : pending::RunResult::Applied,
                            .changes = {appliedChange(session, account, hasFailed ? &account : nullptr)}});
    }
    return applies;
}

void ApplyAudit::noteStep(const events::Gate &gate)
{
    if (!std::ranges::contains(m_gates, gate.report, &events::Gate::report))
        m_gates.append(gate);
}

QList<pending::AppliedChange> ApplyAudit::changes(bool hasFailed) const
{
    runreview::GateReview reader;
    for (const QString &kind : {QString(aws::storagesKind), QString(aws::instancesKind)}) {
        for (const QString &name : m_checkout.emitted().names(kind))
            reader.addName(kind, name);
    }
    for (const events::PendingItem &listed : m_decided.forecast.changes.items)
        reader.addName(listed.kind, listed.name);
    QMap<model::ItemRef, runreview::ReviewAction> planned;
    for (const events::Gate &gate : m_gates) {
        runreview::RootReport report;
        report.gate = gate;
        for (const runreview::ItemChanges &item : reader.itemsOf(report))
            planned.insert(item.item, std::min(item.action, planned.value(item.item, item.action)));
    }

    const pending::PendingChanges pending = pending::pendingChanges(
        m_checkout.emitted(), m_checkout.meta(), {&m_decided.options, m_decided.observed.power.isStopped});
    QList<pending::AppliedChange> found;
    for (const events::PendingItem &listed : m_decided.forecast.changes.items) {
        const pending::Pending *left = pending.find(listed.ref());
        const auto action = planned.constFind(listed.ref());
        // No plan shows a policy such as `protect`.
        if (listed.root != m_root || (action == planned.cend() && (left || listed.isEphemeral)))
            continue;
        pending::AppliedChange &change = found.emplace_back(appliedChange(m_checkout.session, listed, left));
        if (action != planned.cend() && *action <= runreview::ReviewAction::Replace &&
            change.verb > pending::Verb::Archive && !listed.isEphemeral)
            change.verb = runreview::verbOfAction(*action);
        // An ephemeral instance that could not be launched is not pending.
        change.isUnfinished |= listed.isEphemeral && *action != runreview::ReviewAction::Destroy;
        planned.remove(listed.ref());
    }
    // Such as the repair of a change that was made in AWS.
    for (const auto &[item, action] : planned.asKeyValueRange())
        found.append({.item = item, .verb = runreview::verbOfAction(action), .isUnfinished = hasFailed});
    return found;
}

QStringList ApplyAudit::allowRules() const
{
    QStringList rules;
    for (const events::Gate &gate : m_gates) {
        for (const events::Change &change : gate.changes) {
            if (change.sanction == gate::Sanction::Sanctioned)
                rules.append(u"destroy %1: %2"_s.arg(
                    change.sanctionedBy, change.declaredBy.isEmpty() ? change.reason : change.declaredBy));
            for (const gate::Loss &loss : change.losses) {
                if (!loss.sanctionedBy.isEmpty())
                    rules.append(u"%1 %2: %3"_s.arg(loss.rule, loss.sanctionedBy, loss.why));
            }
        }
    }
    return publicTexts(m_checkout.session, rules);
}

pending::HistoryEntry ApplyAudit::describe(RootRun::Status status) const
{
    using enum pending::RunResult;
    pending::RunResult result = Applied;
    if (status == RootRun::Status::Refused)
        result = Blocked;
    else if (status != RootRun::Status::Ok && m_checkout.session.stopped())
        result = Stopped;
    else if (status == RootRun::Status::Declined)
        result = Declined;
    else if (status == RootRun::Status::Failed)
        result = Failed;
    return {m_checkout.session.id,
            m_root,
            result,
            originOf(m_checkout, m_decided.observed, m_decided.options),
            changes(result == Failed || result == Stopped),
            allowRules()};
}

void ApplyAudit::share(RootRun::Status status)
{
    pending::HistoryEntry apply = describe(status);
    const meta::AppliedRoots roots = meta::appliedRoots(m_checkout.meta());
    // Writing to the backend would put the other clones behind for nothing.
    if (apply.changes.isEmpty() && roots.value(m_root).run != m_checkout.session.id)
        return;
    m_shared = apply;
    if (!roots.contains(m_root))
        return;
    if (const Result<void> written = m_checkout.changeRecord(
            meta::file::applied, [&] { return pending::withApply(m_checkout.meta(), apply); });
        !written)
        m_checkout.session.console.say(
            tr("The history of %1 lacks this apply: %2").arg(m_root, written.error().message));
}

std::optional<pending::HistoryEntry> ApplyAudit::entry(RootRun::Status status) const
{
    if (m_shared || (!m_gates.isEmpty() && status != RootRun::Status::Ok))
        return describe(status);
    return std::nullopt;
}

} // namespace csis::runs
