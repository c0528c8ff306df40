// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/gatejson.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

gate::Loss parseGateLoss(const QJsonValue &value)
{
    using gate::LossClass;
    // An unknown class counts as the worst.
    gate::Loss loss{value["rule"_L1].toString(), LossClass::Loss, value["text"_L1].toString(),
                    value["sanctionedBy"_L1].toString(), value["why"_L1].toString()};
    for (const LossClass one : {LossClass::Harmless, LossClass::Outage, LossClass::Exposure}) {
        if (gate::lossClassName(one) == value["class"_L1].toString())
            loss.lossClass = one;
    }
    return loss;
}

} // namespace

gate::Change parseGateChange(const QJsonObject &object)
{
    gate::Change change;
    change.address = object["address"_L1].toString();
    change.type = object["type"_L1].toString();
    change.actions = jsonStrings(object["actions"_L1]);
    change.actionReason = object["actionReason"_L1].toString();
    change.replacePaths = jsonStrings(object["replacePaths"_L1]);
    change.previousAddress = object["previousAddress"_L1].toString();
    // Prefer the reason for an allow rule to the rule itself, which only repeats the address.
    change.sanctionedBy = object["declaredBy"_L1].toString(object["sanctionedBy"_L1].toString());
    const QString sanction = object["sanction"_L1].toString();
    change.sanction = sanction == "refused"_L1      ? gate::Sanction::Refused
                      : sanction == "sanctioned"_L1 ? gate::Sanction::Sanctioned
                                                    : gate::Sanction::None;
    change.reason = object["reason"_L1].toString();
    change.isImported = object["imported"_L1].toBool();
    change.isDeposed = object["deposed"_L1].toBool();
    for (const QJsonValue &entry : object["losses"_L1].toArray())
        change.losses.append(parseGateLoss(entry));
    return change;
}

} // namespace csis::desk
