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

bool isSameChange(const PlanTerm &now, const PlanTerm &approved)
{
    if (now.actions != approved.actions ||
        now.values.value(u"before.id"_s) != approved.values.value(u"before.id"_s))
        return false;
    const bool isUpdate = now.actions.contains("update"_L1);
    return std::ranges::all_of(now.values.keys(), [&](const QString &key) {
        const QString path = key.sliced(key.startsWith("after"_L1) ? 5 : 6);
        const QString before = u"before"_s + path;
        const QString after = u"after"_s + path;
        if (isUpdate && now.values.value(before) == now.values.value(after))
            return true;
        // Terms lack the values that are not known yet.
        return approved.values.contains(after) ? approved.values[after] == now.values.value(after)
                                               : !isUpdate || approved.values.contains(before);
    });
}

} // namespace

bool isWithin(const PlanTerms &now, const PlanTerms &approved)
{
    return std::ranges::all_of(now.keys(), [&](const QString &object) {
        return object.startsWith("output."_L1) || isSameChange(now[object], approved.value(object));
    });
}

bool startsFromSameValues(const PlanTerms &now, const PlanTerms &approved)
{
    return std::ranges::all_of(now.asKeyValueRange(), [&](const auto &entry) {
        const auto &[object, term] = entry;
        if (object.startsWith("output."_L1) || !term.actions.contains("update"_L1))
            return true;
        const PlanTerm reviewed = approved.value(object);
        return std::ranges::all_of(term.values.keys(), [&](const QString &key) {
            const QString path = key.sliced(key.startsWith("after"_L1) ? 5 : 6);
            const QString before = u"before"_s + path;
            const QString after = u"after"_s + path;
            return term.values.value(before) == term.values.value(after) ||
                   term.values.value(before) == reviewed.values.value(before);
        });
    });
}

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

std::optional<Block> ReviewedPlans::check(const QString &root, const PlanTerms &terms) const
{
    if (!roots.contains(root))
        return Block{u"not-reviewed"_s,
                     QCoreApplication::translate("csis::gate",
                                                 "NOT REVIEWED: the reviewed run has no plan for this root "
                                                 "module. Plan again and review that plan.")};
    if (roots.value(root) == terms)
        return std::nullopt;
    const QString heading = QCoreApplication::translate(
        "csis::gate",
        "NOT REVIEWED: the plan differs from the reviewed one. Plan again and review that plan.");
    return Block{u"not-reviewed"_s,
                 (QStringList{heading} + differences(roots.value(root), terms)).join(u"\n  "_s)};
}

} // namespace csis::gate
