// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Hard drift that the last state query found.
#include "core/base/remedies.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"
#include "core/rules/missingitem.h"

#include "core/config/sourcetree.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// The item that a line of the report speaks of: `instance:web` of a pin, a storage, an instance, a group, an image.
model::ItemRef itemOf(const QString &kind, const QString &name)
{
    if (kind == "pin"_L1) {
        const qsizetype colon = name.indexOf(u':');
        const QString rest = name.sliced(colon + 1);
        return name.startsWith("instance:"_L1) ? model::ItemRef{u"instances"_s, rest}
                                               : model::ItemRef{u"images"_s, rest.section(u'@', 0, 0)};
    }
    return {kind + u's', name};
}

void judgeReport(const Subject &subject, Findings &findings)
{
    if (subject.stateReport.isEmpty())
        return;
    const auto addAtReport = [&](const QString &message) {
        Diagnostic &problem = findings.add(message);
        problem.where.file = config::stateReportFile;
        problem.advice.remedies = {Remedies::checkDrift()};
    };
    const QJsonDocument report = QJsonDocument::fromJson(subject.stateReport);
    if (!report.isObject()) {
        addAtReport(RuleText::tr("state: the report %1 cannot be read; re-run 'state query', or remove the file").arg(config::stateReportFile));
        return;
    }
    const QJsonArray drift = report[u"drift"_s].toArray();
    for (const QJsonValue &value : drift) {
        const QJsonObject entry = value.toObject();
        if (!entry[u"hard"_s].toBool())
            continue;
        const QString kind = entry[u"kind"_s].toString();
        const QString name = entry[u"name"_s].toString();
        if (kind == "instance"_L1 && subject.meta.pins.pendingReplacements.contains(name))
            continue; // `replace` has answered it since
        const QString message
            = RuleText::tr("state: %1 %2 %3: %4 (from state-report.json; re-run 'state query' after fixing)").arg(
                entry[u"drift"_s].toString(), kind, name, entry[u"detail"_s].toString());
        const model::ItemRef item = itemOf(kind, name);
        if (!subject.configuration.item(item)) {
            const auto isOfItem = [&](const model::RemovalRequest &request) { return request.kind == kind && request.name == name; };
            if (std::ranges::none_of(subject.configuration.settings.removed, isOfItem)) // else `remove` has answered it since
                addAtReport(message);
            continue;
        }
        Diagnostic &problem = findings.add(item, u"name"_s, message);
        if (const QString plain = missingItemMessage({kind + u's', name}, entry[u"snapshot"_s].toString()); !plain.isEmpty()) {
            problem.message = plain;
            problem.advice.remedies = missingItemRemedies({kind + u's', name}, entry[u"snapshot"_s].toString());
        }
        problem.advice.remedies.append(Remedies::checkDrift());
    }
}

} // namespace

QList<Rule> reportRules()
{
    return {
        {u"state.report"_s, Severity::Error, judgeReport},
    };
}

} // namespace csis::rules
