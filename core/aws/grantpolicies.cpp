// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/grantpolicies.h"

#include "core/aws/policydocument.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

constexpr auto ownSidPrefix = "CsisInstances"_L1;
constexpr qsizetype readersPerTag = 3; // a tag holds 256 characters

QStringList sortedOnce(QStringList values)
{
    values.sort();
    values.removeDuplicates();
    return values;
}

QJsonValue canonicalPolicyPart(const QJsonValue &value)
{
    if (value.isObject()) {
        QJsonObject object = value.toObject();
        for (QJsonValueRef member : object)
            member = canonicalPolicyPart(member);
        return object;
    }
    const QJsonArray entries = value.isArray() ? value.toArray() : QJsonArray{value};
    if (!entries.at(0).isObject())
        return QJsonArray::fromStringList(sortedOnce(QVariant(entries.toVariantList()).toStringList()));
    QJsonArray objects;
    for (const QJsonValue entry : entries)
        objects.append(canonicalPolicyPart(entry));
    return objects;
}

/// Writes the statements of one bucket.
class DenialWriter
{
public:
    explicit DenialWriter(const BucketUsers &users)
        : m_users(users), m_arn(u"arn:%1:s3:::%2"_s.arg(users.partition, users.bucket))
    {
    }

    QJsonArray statements()
    {
        const QJsonObject everything{{u"Action"_s, u"s3:*"_s}};
        const QJsonObject writing{{u"NotAction"_s, QJsonArray{u"s3:Get*"_s, u"s3:List*"_s}}};
        const QStringList whole{m_arn, m_arn + u"/*"_s};
        const QStringList readers = idsWith({}, false);
        const QStringList writers = idsWith({}, true);
        deny(everything, whole, readers);
        if (writers != readers)
            deny(writing, whole, writers);
        for (const QString &prefix : sortedOnce(m_users.prefixes)) {
            const QStringList objects{u"%1/%2/*"_s.arg(m_arn, prefix)};
            if (const QStringList own = idsWith(prefix, false); own != readers) {
                deny(everything, objects, own);
                deny({{u"Action"_s, u"s3:List*"_s}}, {m_arn}, own,
                     {{u"StringLike"_s, QJsonObject{{u"s3:prefix"_s, QString(prefix + u"/*"_s)}}}});
            }
            if (const QStringList own = idsWith(prefix, true); own != writers)
                deny(writing, objects, own);
        }
        return m_statements;
    }

private:
    // In a role's session on an instance, aws:userid ends in the instance's ID.
    QStringList idsWith(const QString &prefix, bool writes) const
    {
        QStringList ids;
        for (const auto &[id, grant] : m_users.grants) {
            const bool overlaps =
                prefix.isEmpty() || grant.prefix.isEmpty() || grant.prefix.section(u'/', 0, 0) == prefix;
            if (overlaps && (grant.writes || !writes))
                ids.append(u"*:"_s + id);
        }
        return sortedOnce(ids);
    }

    void deny(QJsonObject statement, const QStringList &resources, const QStringList &exceptFor,
              QJsonObject condition = {})
    {
        condition.insert("ArnLike"_L1, QJsonObject{{u"aws:PrincipalArn"_s,
                                                    QJsonArray::fromStringList(sortedOnce(m_users.roles))}});
        if (!exceptFor.isEmpty())
            condition.insert("StringNotLike"_L1,
                             QJsonObject{{u"aws:userid"_s, QJsonArray::fromStringList(exceptFor)}});
        statement.insert("Sid"_L1, QString(ownSidPrefix + QString::number(m_statements.size() + 1)));
        statement.insert("Effect"_L1, u"Deny"_s);
        statement.insert("Principal"_L1, u"*"_s);
        statement.insert("Resource"_L1, QJsonArray::fromStringList(resources));
        statement.insert("Condition"_L1, condition);
        m_statements.append(statement);
    }

    const BucketUsers &m_users;
    QString m_arn;
    QJsonArray m_statements;
};

} // namespace

QJsonObject BucketUsers::appliedTo(QJsonObject policy) const
{
    const QJsonValue found = policy.value("Statement"_L1);
    const QJsonArray before = found.isObject() ? QJsonArray{found} : found.toArray();
    QJsonArray statements;
    for (const QJsonValue statement : before) {
        if (!statement["Sid"_L1].toString().startsWith(ownSidPrefix))
            statements.append(statement);
    }
    if (roles.isEmpty() || (!isListed && statements.size() == before.size()))
        return policy;
    for (const QJsonValue statement : DenialWriter(*this).statements())
        statements.append(statement);
    if (policy.isEmpty())
        return policyDocument(statements);
    policy.insert("Statement"_L1, statements);
    return policy;
}

bool isSamePolicy(const QJsonObject &a, const QJsonObject &b)
{
    return canonicalPolicyPart(a) == canonicalPolicyPart(b);
}

QMap<QString, QString> readerTags(QStringList instanceArns)
{
    instanceArns = sortedOnce(instanceArns);
    QMap<QString, QString> tags{{readersTagPrefix + u'0', u"none"_s}};
    for (qsizetype i = 0; i < instanceArns.size(); i += readersPerTag)
        tags.insert(readersTagPrefix + QString::number(i / readersPerTag),
                    instanceArns.mid(i, readersPerTag).join(u' '));
    return tags;
}

QJsonObject otherInstancesStatement(const QString &parameters)
{
    const QString key = u"aws:ResourceTag/"_s + readersTagPrefix;
    QJsonObject lacksInstance;
    for (qsizetype i = 0; i < mostSecretReaders / readersPerTag; ++i)
        lacksInstance.insert(key + QString::number(i), u"*${ec2:SourceInstanceARN}*"_s);
    QJsonObject statement = policyStatement(
        otherInstancesSid.data(), "ssm:GetParameter*", {parameters},
        {{u"Null"_s, QJsonObject{{key + u'0', u"false"_s}}}, {u"StringNotLike"_s, lacksInstance}});
    statement.insert("Effect"_L1, u"Deny"_s);
    return statement;
}

} // namespace csis::aws
