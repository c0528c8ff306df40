// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/reviewedplans.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

constexpr auto reviewedFormat = "csis-reviewed-plans-1"_L1;

} // namespace

QByteArray ReviewedPlans::encode() const
{
    QJsonObject plans;
    for (const auto &[root, terms] : roots.asKeyValueRange())
        plans.insert(root, QJsonDocument::fromJson(encodeTerms(terms)).object());
    QJsonObject expected;
    for (const auto &[root, digest] : forecasts.asKeyValueRange())
        expected.insert(root, digest);
    QJsonObject file{{u"format"_s, reviewedFormat}, {u"roots"_s, plans}, {u"forecasts"_s, expected}};
    if (!uuid.isEmpty())
        file.insert("uuid"_L1, uuid);
    return QJsonDocument(file).toJson();
}

Result<ReviewedPlans> ReviewedPlans::decode(const QByteArray &bytes)
{
    const auto invalid = [] {
        return failure(u"gate.approval"_s,
                       QCoreApplication::translate("csis::gate", "it is not a file that `plan --out` wrote"));
    };
    const QJsonDocument document = QJsonDocument::fromJson(bytes);
    if (document["format"_L1] != reviewedFormat)
        return invalid();
    ReviewedPlans reviewed;
    reviewed.uuid = document["uuid"_L1].toString();
    const QJsonObject plans = document["roots"_L1].toObject();
    for (const QString &root : plans.keys()) {
        const Result<PlanTerms> terms = decodeTerms(QJsonDocument(plans[root].toObject()).toJson());
        if (!terms)
            return invalid();
        reviewed.roots.insert(root, *terms);
    }
    for (const QString &root : document["forecasts"_L1].toObject().keys())
        reviewed.forecasts.insert(root, document["forecasts"_L1][root].toString());
    return reviewed;
}

} // namespace csis::gate
