// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/policydocument.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

bool fitsInOnePolicy(const QJsonArray &statements)
{
    return QJsonDocument(policyDocument(statements)).toJson(QJsonDocument::Compact).size() <= largestPolicy;
}

// A statement with too many resources becomes several.
QList<QJsonObject> divideStatement(const QJsonObject &statement)
{
    if (fitsInOnePolicy({statement}))
        return {statement};
    const auto with = [&](const QJsonArray &resources) {
        QJsonObject part = statement;
        part.insert("Resource"_L1, resources);
        return part;
    };
    QList<QJsonObject> parts;
    QJsonArray resources;
    for (const QJsonValue resource : statement["Resource"_L1].toArray()) {
        if (!resources.isEmpty() && !fitsInOnePolicy({with(resources + resource)}))
            parts.append(with(std::exchange(resources, {})));
        resources.append(resource);
    }
    return parts << with(resources);
}

} // namespace

QJsonObject policyStatement(const char *id, const char *actions, const QStringList &resources,
                            const QJsonObject &condition)
{
    QJsonObject statement{{u"Sid"_s, QLatin1StringView(id)},
                          {u"Effect"_s, u"Allow"_s},
                          {u"Action"_s, QJsonArray::fromStringList(QString::fromLatin1(actions).split(u' '))},
                          {u"Resource"_s, QJsonArray::fromStringList(resources)}};
    if (!condition.isEmpty())
        statement.insert(u"Condition"_s, condition);
    return statement;
}

QJsonObject policyDocument(const QJsonArray &statements)
{
    return {{u"Version"_s, u"2012-10-17"_s}, {u"Statement"_s, statements}};
}

QList<QJsonObject> policiesOf(const QJsonArray &statements)
{
    QList<QJsonObject> policies;
    QJsonArray current;
    for (const QJsonValue statement : statements) {
        const QList<QJsonObject> parts = divideStatement(statement.toObject());
        for (qsizetype i = 0; i < parts.size(); ++i) {
            // The parts have one Sid, which must be unique within a policy.
            if (!current.isEmpty() && (i > 0 || !fitsInOnePolicy(current + parts[i])))
                policies.append(policyDocument(std::exchange(current, {})));
            current.append(parts[i]);
        }
    }
    return policies << policyDocument(current);
}

} // namespace csis::aws
