// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/olderformats.h"

#include <QJsonArray>
#include <QRegularExpression>

#include "core/base/plainmessage.h"

using namespace Qt::StringLiterals;

namespace csis::events {
namespace {

gate::Block storedBlock(const QString &message, const QString &rule, const QHash<QString, Change> &changes)
{
    static const QRegularExpression destroy(u"^DESTROY NOT WHITELISTED: (.+)$"_s);
    static const QRegularExpression loss(uR"(^(LOSS|EXPOSURE) NOT SANCTIONED: (.+?): .*\(rule (\S+)\)$)"_s);
    static const QRegularExpression check(uR"(^CHECK DOES NOT HOLD: (.+) \()"_s);
    static const QRegularExpression recreate(uR"(^STATE LOST: (\S+) .*\brecreate\b)"_s);
    static const QRegularExpression mounted(uR"(^DETACH NOT UNMOUNTED: ([^: ]+:\S+))"_s);
    if (const auto match = destroy.match(message); changes.contains(match.captured(1)))
        return gate::destroyBlock(changes.value(match.captured(1)), message);
    if (const auto match = loss.match(message); match.hasMatch())
        return gate::allowableBlock(match.captured(1).toLower(), message, match.captured(2),
                                    match.captured(3));
    if (const auto match = check.match(message); match.hasMatch())
        return gate::allowableBlock(u"check"_s, message, match.captured(1), u"check"_s);
    if (const auto match = recreate.match(message); match.hasMatch())
        return gate::allowableBlock(u"lost-state"_s, message, match.captured(1), u"recreate"_s);
    if (const auto match = mounted.match(message); match.hasMatch())
        return gate::unmountBlock(match.captured(1), message);
    return {rule, message};
}

} // namespace

void upgrade(Diagnostic &problem)
{
    if (problem.arguments.contains(u"plain"_s))
        problem.message = problem.arguments.take(u"plain"_s);
}

void upgrade(const QJsonObject &stored, Step &step)
{
    static const QRegularExpression unmount(uR"(^unmount (\S+) on (\S+)$)"_s);
    if (stored.contains("kind"_L1))
        return;
    if (step.title == "apply"_L1) {
        step.kind = StepKind::Apply;
    } else if (const auto match = unmount.match(step.title); match.hasMatch()) {
        step.kind = StepKind::Unmount;
        step.storage = match.captured(1);
        step.item = match.captured(2);
    }
}

void upgrade(const QJsonObject &stored, Gate &gate)
{
    if (!stored.contains("unchanged"_L1)) {
        gate.unchanged = gate.passed() && std::ranges::all_of(gate.changes, [](const Change &change) {
                             return change.actions == QStringList{u"read"_s};
                         });
    }
    if (stored.contains("blocks"_L1))
        return;
    QHash<QString, Change> changes;
    for (const Change &change : std::as_const(gate.changes))
        changes.insert(change.address, change);
    for (const QJsonValue message : stored["errors"_L1].toArray())
        gate.blocks.append(storedBlock(message.toString(), gate.rule, changes));
    if (!gate.blocks.isEmpty() || gate.passed())
        return;
    for (const Change &change : std::as_const(gate.changes)) {
        for (const gate::Loss &loss : change.losses) {
            if (loss.lossClass >= gate::LossClass::Exposure && loss.sanctionedBy.isEmpty())
                gate.blocks.append(gate::allowableBlock(gate.rule, loss.text, change.address, loss.rule));
        }
    }
}

void upgrade(const QJsonObject &stored, RunFinished &finished)
{
    if (!stored.contains("reason"_L1))
        finished.reason = withoutRunErrorPrefix(finished.error);
}

void upgrade(SideEffect &effect)
{
    using enum EffectKind;
    if (!effect.item.kind.isEmpty() || effect.kind == DeleteLeftover)
        return;
    const bool isOfStorage = QList{CheckDetached, Snapshot, Empty, DeleteSnapshot}.contains(effect.kind) &&
                             !effect.step.startsWith(effectName(RootSnapshot));
    effect.item.kind = isOfStorage ? u"storages"_s : effect.kind >= Bake ? u"images"_s : u"instances"_s;
}

} // namespace csis::events
