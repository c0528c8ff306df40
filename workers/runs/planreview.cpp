// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/planreview.h"

#include "core/base/text.h"
#include "core/terraform/backendstateless.h"
#include "workers/runs/approvals.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/runs/sideeffects.h"

#include <QFileInfo>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString planDigest(const QString &folder)
{
    const QByteArray plan = contentsOf(folder + u"/tfplan"_s);
    return plan.isEmpty() ? QString() : sha256Hex(plan);
}

} // namespace

PlanReview::PlanReview(RunContext &context, const PlannedRoot &planned, QString folder)
    : m_context(context), m_planned(planned), m_folder(std::move(folder))
{
}

QString PlanReview::keptPlanPath() const
{
    return m_context.folder->file(m_planned.parent.id + u".plan.json"_s);
}

// Decrypted values stay in the working copy. The run folder gets a copy without them.
QString PlanReview::planJsonPath() const
{
    return Concealer(m_context.emitted->opened).isNeeded() ? m_folder + u"/plan.json"_s : keptPlanPath();
}

QString PlanReview::reportPath() const
{
    return m_context.folder->file(m_planned.parent.id + u".gate.json"_s);
}

void PlanReview::readGateResult(const process::Outcome &outcome)
{
    if (const Concealer concealer(m_context.emitted->opened); concealer.isNeeded()) {
        for (const auto &[from, to] :
             {std::pair(planJsonPath(), keptPlanPath()), std::pair(reportPath(), reportPath())}) {
            if (QFile::exists(from) &&
                !m_context.folder->write(QFileInfo(to).fileName(), concealer.json(contentsOf(from))))
                m_context.console.say(tr("Cannot write %1").arg(to));
        }
    }
    m_digest = planDigest(m_folder);
    m_report = QJsonDocument::fromJson(contentsOf(reportPath())).object();
    m_refused = outcome.kind == process::Outcome::Kind::Exited && outcome.exitCode == 3;
    if (!m_refused)
        m_report.insert(u"verdict"_s, outcome.ok() ? u"passed"_s : u"not-evaluated"_s);
    if (Result<gate::PlanTerms> terms = gate::readTerms(contentsOf(keptPlanPath())); terms && outcome.ok())
        m_terms = std::move(*terms);
    // Without a state, every output is new in every plan.
    if (m_terms && !terraform::estateAt(m_planned.root->location).isEmpty())
        m_terms->removeIf([](const auto &term) { return term.key().startsWith("output."_L1); });
}

void PlanReview::readSideEffects(const process::Outcome &outcome, const QString &log)
{
    if (!outcome.ok()) {
        m_terms.reset();
        m_refused = outcome.exitCode == 3;
        m_report.insert(u"verdict"_s, m_refused ? u"refused"_s : u"not-evaluated"_s);
        m_report.insert(u"rule"_s, u"side-effect"_s);
        m_report.insert(u"errors"_s, QJsonArray{log.trimmed().section(u'\n', 1)});
        return;
    }
    const Concealer concealer(m_context.emitted->opened);
    const QByteArray listed = contentsOf(m_folder + u'/' + sideEffectsFile);
    const QJsonArray effects =
        QJsonDocument::fromJson(concealer.isNeeded() ? concealer.json(listed) : listed)["effects"_L1]
            .toArray();
    for (const QJsonValue &effect : effects) {
        if (effect["kind"_L1].toString() != "check"_L1)
            m_sideEffects.append(effect);
    }
}

void PlanReview::announce() const
{
    const lifecycle::Root &root = *m_planned.root;
    if (m_report.contains("counts"_L1))
        m_context.events.send(u"plan"_s, {{u"root"_s, root.name},
                                          {u"counts"_s, m_report["counts"_L1]},
                                          {u"digest"_s, m_digest},
                                          {u"path"_s, keptPlanPath()}});
    QJsonArray changes = m_report["changes"_L1].toArray();
    for (QJsonValueRef entry : changes) {
        QJsonObject change = entry.toObject();
        if (const QString reason = root.sanctions.value(change.value("sanctionedBy"_L1).toString());
            !reason.isEmpty()) {
            change.insert(u"declaredBy"_s, reason);
            entry = change;
        }
    }
    QJsonObject fields{
        {u"root"_s, root.name},          {u"verdict"_s, m_report["verdict"_L1].toString(u"refused"_s)},
        {u"changes"_s, changes},         {u"report"_s, reportPath()},
        {u"unchanged"_s, isUnchanged()}, {u"sideEffects"_s, m_sideEffects}};
    if (m_refused)
        fields.insert(u"rule"_s, m_report["rule"_L1].toString(u"gate"_s));
    for (const QString &part : {u"errors"_s, u"drift"_s, u"checks"_s, u"record"_s}) {
        if (m_report.contains(part))
            fields.insert(part, m_report[part]);
    }
    m_context.events.send(u"gate"_s, fields);
}

bool PlanReview::isUnchanged() const
{
    return m_terms && m_terms->isEmpty() && m_sideEffects.isEmpty();
}

bool PlanReview::hasVanishedResources() const
{
    return !m_report["drift"_L1]["vanished"_L1].toArray().isEmpty();
}

bool PlanReview::isIntact() const
{
    return !m_digest.isEmpty() && planDigest(m_folder) == m_digest;
}

QString PlanReview::approvalKey() const
{
    return targetName(m_context.request.target) + u'.' + m_planned.parent.id;
}

void PlanReview::forgetApproval() const
{
    Approvals(m_context.request.root, m_context.started).forget(approvalKey());
}

bool PlanReview::confirm() const
{
    const QString &root = m_planned.root->name;
    const QString id = u"apply."_s + root;
    const Approvals approvals(m_context.request.root, m_context.started);
    const std::optional<gate::PlanTerms> before = approvals.find(approvalKey());
    QJsonObject question{
        {u"id"_s, id}, {u"root"_s, root}, {u"digest"_s, m_digest}, {u"counts"_s, m_report["counts"_L1]}};
    std::optional<gate::PlanTerms> terms = m_terms;
    if (terms) {
        question.insert(u"fingerprint"_s, gate::fingerprintOf(*terms));
        for (const QJsonValue &effect : m_sideEffects)
            terms->insert(effect["step"_L1].toString() + u' ' + effect["id"_L1].toString(),
                          {{effect["kind"_L1].toString()}, {}});
    }
    if (terms && before == terms) {
        m_context.events.send(
            u"answer"_s, {{u"id"_s, id}, {u"root"_s, root}, {u"answer"_s, u"yes"_s}, {u"carried"_s, true}});
        m_context.console.say(tr("%1: you approved the same changes earlier").arg(root));
        return true;
    }
    if (terms && before)
        question.insert(u"new"_s, QJsonArray::fromStringList(gate::differences(*before, *terms)));
    m_context.events.send(u"ask"_s, question);
    const std::optional<QByteArray> line = m_context.answers ? m_context.answers->line() : std::nullopt;
    const bool yes = line && saysYes(*line, id, m_digest);
    m_context.events.send(u"answer"_s,
                          {{u"id"_s, id}, {u"root"_s, root}, {u"answer"_s, yes ? u"yes"_s : u"no"_s}});
    if (yes && terms)
        approvals.keep(approvalKey(), *terms);
    else
        forgetApproval();
    if (!yes)
        m_context.console.say(tr("%1 is not applied: the answer was no").arg(root));
    return yes;
}

} // namespace csis::runs
