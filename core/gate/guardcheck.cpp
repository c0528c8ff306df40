// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What a verdict with guards adds: what cannot be judged, what loses or exposes something, and a state that was lost.
#include "core/gate/guards.h"

#include "core/base/remedies.h"
#include "core/gate/datalesstypes.h"
#include "core/gate/projectedstate.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

class Guard
{
public:
    Guard(Verdict &verdict, const Guards &guards) : m_verdict(verdict), m_guards(guards) {}

    void judge(const std::optional<Result<PlanState>> &state)
    {
        m_isStateless = state && *state && (*state)->lineage == projectedLineage;
        if (m_isStateless) // that state holds little more than IDs, so every resource differs from it
            m_verdict.plan.facts->drifted.clear();
        const GuardFacts &facts = *m_verdict.plan.facts;
        for (const QString &sentence : facts.notEvaluated)
            notEvaluated(sentence);
        if (facts.isPartial && !m_guards.allowsPartial)
            notEvaluated(u"the plan is not complete: some changes were deferred, or it was limited with -target or -exclude; plan the whole root module"_s);
        reasons();
        losses();
        checks(facts);
        if (!isBehind(state)) {
            stateFile(state);
            recreations(facts);
            lostAddresses(facts);
        }
        account(facts);
        for (const QString &address : facts.drifted) {
            // The roles and the bucket of `bootstrap` also list what their sibling resources add after them.
            const auto isChanged = [&](const Change &change) {
                return change.address == address && !change.actions.contains(u"no-op") && change.actions != QStringList{u"delete"_s};
            };
            if (!address.startsWith(u"module.bootstrap.") || std::ranges::any_of(m_verdict.plan.changes, isChanged))
                m_shown.append(u"Changed outside: %1"_s.arg(address));
        }
        if (m_verdict.passed())
            m_verdict.notes = m_shown + m_verdict.notes;
        else
            m_verdict.notes.clear();
    }

private:
    void notEvaluated(const QString &sentence)
    {
        if (m_verdict.passed()) {
            m_verdict.outcome = Outcome::NotEvaluated;
            m_verdict.rule = u"not-evaluated"_s;
        }
        m_verdict.blocks.append({u"not-evaluated"_s, u"NOT EVALUATED: %1"_s.arg(sentence)});
    }

    const GuardSanction *sanctionOf(const QString &address, const QString &rule) const
    {
        const auto found = std::ranges::find_if(m_guards.sanctions, [&](const GuardSanction &one) {
            return one.rule == rule && sanctions(one.address, address);
        });
        return found == m_guards.sanctions.end() ? nullptr : &*found;
    }

    // Who asked for a destroy that the whitelist allows.
    void reasons()
    {
        for (Change &change : m_verdict.plan.changes) {
            if (change.sanction != Sanction::Sanctioned)
                continue;
            if (const GuardSanction *sanction = sanctionOf(change.sanctionedBy, u"destroy"_s))
                change.reason = u"allowed by %1: %2"_s.arg(change.sanctionedBy, sanction->reason);
        }
    }

    void losses()
    {
        for (Change &change : m_verdict.plan.changes) {
            for (Loss &loss : change.losses) {
                if (loss.lossClass == LossClass::Outage) {
                    m_shown.append(u"Outage: %1: %2"_s.arg(change.address, loss.text));
                    continue;
                }
                if (loss.isInternal && sanctionOf(change.address, internalPortsRule)) {
                    loss.rule = internalPortsRule;
                    loss.text = QString::fromLatin1(QT_TRANSLATE_NOOP("csis::gate", "it would allow more traffic between its instances"));
                }
                if (const GuardSanction *sanction = sanctionOf(change.address, loss.rule)) {
                    loss.sanctionedBy = sanction->address;
                    loss.why = sanction->reason;
                    m_shown.append(u"Allowed %1: %2: %3 (%4)"_s.arg(lossClassName(loss.lossClass), change.address, loss.text, loss.why));
                    continue;
                }
                const QString name = lossClassName(loss.lossClass);
                const QString message = u"%1 NOT SANCTIONED: %2: %3 (rule %4)"_s.arg(name.toUpper(), change.address, loss.text, loss.rule);
                m_verdict.refuse(allowableBlock(name, message, change.address, loss.rule));
            }
        }
    }

    void checks(const GuardFacts &facts)
    {
        for (const FailedCheck &check : facts.failedChecks) {
            if (sanctionOf(check.address, u"check"_s))
                m_shown.append(u"Allowed check failure: %1"_s.arg(check.address));
            else
                m_verdict.refuse(allowableBlock(u"check"_s, u"CHECK DOES NOT HOLD: %1 (%2; rule check)"_s.arg(check.address, check.status), check.address, u"check"_s));
        }
    }

    // Such a checkout counts other resources than the state has, which is no loss.
    bool isBehind(const std::optional<Result<PlanState>> &state)
    {
        if (state && *state && (*state)->revision > m_guards.revision) {
            m_verdict.refuse({u"behind"_s, u"CHECKOUT BEHIND: another checkout has applied this root module since "
                                           "its files were generated; pull or run `%1`, and plan again"_s
                                        .arg(mention(Remedies::sync()))});
            return true;
        }
        bool blocks = false;
        for (const auto &[address, change] : m_guards.unseen.asKeyValueRange()) {
            const auto touches = [&](const Change &one) {
                return !one.isData && (sanctions(address, one.address) || sanctions(address, one.previousAddress));
            };
            if (std::ranges::none_of(m_verdict.plan.changes, touches) || sanctionOf(address, overwriteRule))
                continue;
            m_verdict.refuse(allowableBlock(u"behind"_s, u"CHECKOUT BEHIND: the plan changes %1, and this checkout has not seen that %2; pull the "
                                            "configuration that was applied, or pass --allow-change %1=overwrite"_s.arg(address, change), address, overwriteRule));
            blocks = true;
        }
        return blocks;
    }

    void lost(const QString &what, const QList<Remedy> &remedies = {})
    {
        m_verdict.refuse({u"lost-state"_s, u"STATE LOST: "_s + what, {{}, remedies}});
    }

    void recreated(const QString &address, const QString &what)
    {
        m_verdict.refuse(allowableBlock(u"lost-state"_s, u"STATE LOST: %1 %2"_s.arg(address, what), address, u"recreate"_s));
    }

    void stateFile(const std::optional<Result<PlanState>> &state)
    {
        if (!m_guards.isRecorded())
            return;
        if (!state) {
            notEvaluated(u"the state's serial and lineage are only in the plan file; pass it with --planfile"_s);
        } else if (!*state) {
            notEvaluated(u"serial and lineage of the state: %1"_s.arg(state->error().message));
        } else if (m_isStateless != (m_guards.lineage == projectedLineage)) {
            lost(u"the root module was switched to or from stateless mode; move it with --migrate-state (in the sandbox, run `%1`)"_s
                 .arg(mention(Remedies::resetSandbox())));
        } else if ((*state)->isAbsent()) {
            lost(u"the plan was made without a state, but meta-state records %1 object(s) of lineage %2 at serial %3; restore the"
                   " state in the backend and plan again"_s.arg(m_guards.addresses).arg(m_guards.lineage).arg(m_guards.serial),
                 {Remedies::rebuildState()});
        } else if ((*state)->lineage != m_guards.lineage) {
            lost(u"the plan was made from a state of lineage %1, but meta-state records lineage %2; point the backend to this "
                   "root module's state and plan again"_s.arg((*state)->lineage, m_guards.lineage));
        } else if (!m_isStateless && (*state)->serial < m_guards.serial) {
            lost(u"the plan was made from a state at serial %1, older than the recorded %2; restore the newer state and plan again"_s
                     .arg((*state)->serial).arg(m_guards.serial));
        }
    }

    void recreations(const GuardFacts &facts)
    {
        const QSet<QString> standing(m_guards.standing.begin(), m_guards.standing.end());
        const QSet<QString> vanished(facts.vanished.begin(), facts.vanished.end());
        for (const Change &change : std::as_const(m_verdict.plan.changes)) {
            const bool recorded = standing.contains(change.address);
            if (change.action != PlanAction::Create || change.isData || !(recorded || vanished.contains(change.address)))
                continue;
            if (!recorded && (holdsNoData(change.type) || isAccountList(change.address) || isFixedAddress(change.address) || isPublishedProgram(change.address))) {
                m_shown.append(u"Deleted outside and created again: %1"_s.arg(change.address));
            } else if (const GuardSanction *sanction = sanctionOf(change.address, u"recreate"_s)) {
                m_recreated += recorded && !vanished.contains(change.address);
                m_shown.append(u"Allowed loss: %1: would be re-created (%2)"_s.arg(change.address, sanction->reason));
            } else if (recorded) {
                recreated(change.address, u"would be made again, but meta-state records it as deployed; if it still exists, `import` it into the "
                                          "state; otherwise allow the change (rule recreate)"_s);
            } else {
                recreated(change.address, u"vanished from the account and would be re-created empty; restore its data first, or allow the "
                                          "change (rule recreate)"_s);
            }
        }
    }

    // An object that the records count and the plan neither found nor misses on its own account.
    void lostAddresses(const GuardFacts &facts)
    {
        const bool knows = m_guards.addresses > 0 || !m_guards.standing.isEmpty();
        const bool creates = std::ranges::any_of(m_verdict.plan.changes, [](const Change &one) { return one.action == PlanAction::Create && !one.isData; });
        if (!knows || !creates || m_guards.allowsPartial)
            return;
        // Resources that vanished were in the state, and recreations() has dealt with each.
        if (facts.standing == 0 && facts.vanished.isEmpty()) {
            lost(u"the plan would re-create every resource that meta-state records as deployed; restore the state and plan again "
                   "(this cannot be overridden)"_s);
            return;
        }
        const qsizetype missing = m_guards.addresses - facts.standing - facts.vanished.size() - m_recreated;
        if (missing > 0 && !m_isStateless)
            lost(u"the state has %1 object(s) fewer than after the last apply, and the plan would create new ones; restore the "
                   "state or `import` the objects, and plan again"_s.arg(missing));
    }

    void account(const GuardFacts &facts)
    {
        for (const QString &account : facts.accounts) {
            if (!m_guards.account.isEmpty() && account != m_guards.account)
                lost(u"the state holds objects of account %1, and the last apply was in account %2; use the credentials and the state "
                     "of that account"_s.arg(account, m_guards.account));
        }
    }

    Verdict &m_verdict;
    const Guards &m_guards;
    QStringList m_shown;
    qsizetype m_recreated = 0;
    bool m_isStateless = false;
};

} // namespace

void applyGuards(Verdict &verdict, const Guards &guards, const std::optional<Result<PlanState>> &state)
{
    // A plan that was read for no guards has nothing that they could judge, and that is no pass.
    if (!verdict.plan.facts)
        verdict.plan.facts.emplace().notEvaluated.append(u"the plan was loaded without the details that the guards need"_s);
    Guard(verdict, guards).judge(state);
}

} // namespace csis::gate
