// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/detailedplan.h"

#include "core/base/jsonnumbers.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

ResourceChange withValues(const Change &change, const QJsonValue &entry)
{
    const QJsonValue values = entry["change"_L1];
    return {change,
            entry["module_address"_L1].toString(),
            entry["name"_L1].toString(),
            entry["index"_L1],
            values["before"_L1],
            values["after"_L1],
            values["after_unknown"_L1],
            values["before_sensitive"_L1],
            values["after_sensitive"_L1]};
}

} // namespace

Result<DetailedPlan> readDetailedPlan(QByteArray json, JsonNumbers numbers)
{
    DetailedPlan plan;
    QString problem;
    const auto parse = [&](QByteArrayView part) {
        QJsonParseError error;
        const auto read = numbers == JsonNumbers::Exact ? readExactJson : readStateJson;
        const QJsonDocument list = read('[' + part.toByteArray() + ']', &error);
        if (list.isNull())
            problem = error.errorString();
        return list.array().at(0);
    };
    ReadOptions options{.guards = true, .fingerprint = true, .terms = &plan.terms};
    options.onChange = [&](const Change &change, QByteArrayView entry) {
        plan.resources.append(withValues(change, parse(entry)));
    };
    options.onSection = [&](std::string_view key, QByteArrayView section) {
        if (key == "output_changes")
            plan.outputs = parse(section).toObject();
        else if (key == "variables")
            plan.variables = parse(section).toObject();
        else if (key == "configuration")
            plan.configuration = parse(section);
        else if (key == "resource_drift")
            for (const QJsonValue one : parse(section).toArray())
                plan.drift.append(withValues({one[u"address"].toString(), one[u"type"].toString()}, one));
    };
    Result<Plan> summary = readPlan(std::move(json), options);
    if (!summary || !problem.isEmpty())
        return std::unexpected(summary.error_or(unreadablePlan(problem)));
    plan.summary = std::move(*summary);
    return plan;
}

} // namespace csis::gate
