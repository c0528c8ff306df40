// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The keys for an account that others manage, for existing data and for the bill.
#include "core/aws/place.h"
#include "core/aws/roledocuments.h"
#include "core/config/runtimes.h"
#include "core/model/backends.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"

#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkDefaultTags(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration)) {
        // These are the characters that IAM takes. A backup policy goes without a key that it cannot take.
        static const QRegularExpression usable(uR"(\A[\p{L}\p{Z}\p{N}_.:/=+@-]*\z)"_s);
        static const QRegularExpression reserved(u"^(name$|aws:|csis[_:]|tofu-|$)"_s,
                                                 QRegularExpression::CaseInsensitiveOption);
        const auto report = [&](const QString &message) {
            findings.add(runtime->ref(), u"default_tags"_s, message);
        };
        for (const auto &[key, value] : runtime->defaultTags.asKeyValueRange()) {
            if (key.contains(reserved))
                report(RuleText::tr("the tag '%1' is reserved for AWS or CSIS Studio; choose another key")
                           .arg(key.left(40)));
            else if (key.size() > 128 || value.size() > 256 || !usable.match(key + value).hasMatch())
                report(
                    RuleText::tr("the tag '%1' does not fit every resource; use up to 128 characters for the "
                                 "key and 256 for the value, and only letters, digits, spaces and _.:/=+@-")
                        .arg(key.left(40)));
            else if (aws::ignoresTag(*runtime, key))
                report(RuleText::tr("the tag '%1' is both set and ignored; remove it from one of the two")
                           .arg(key));
        }
        const auto hasObjects = [&](const model::Storage &storage) {
            return !storage.groups.isEmpty() &&
                   configuration.builderAs<model::S3Builder>(config::BuilderClass::Storage, storage.type);
        };
        if (const qsizetype count = runtime->defaultTags.size();
            count > 30 || (count > 10 && std::ranges::any_of(configuration.storages, hasObjects)))
            report(
                RuleText::tr(
                    "%1 tags on everything are too many; the limit is 30, or 10 in a project with a bucket")
                    .arg(count));
    }
}

void checkAccess(const Subject &subject, Findings &findings)
{
    constexpr qsizetype largestAccessPolicy = 8000; // a role's inline policies share 10,240 characters
    for (const model::Group &group : subject.configuration.groups) {
        if (!group.access)
            continue;
        const auto report = [&](const QString &message) { findings.add(group.ref(), u"access"_s, message); };
        for (const config::BuilderPtr &builder :
             subject.configuration.builders.value(config::BuilderClass::StateBackend)) {
            const auto *backend = dynamic_cast<const model::S3Backend *>(builder.get());
            for (const QString &url : backend ? group.access->read + group.access->write : QStringList()) {
                if (model::s3Location(url).section(u'/', 0, 0) == backend->bucket)
                    report(RuleText::tr("`access` names the state bucket, whose secrets every user could "
                                        "then read; remove %1")
                               .arg(url));
            }
        }
        if (!group.access->policies.filter(u"/AmazonSSMManagedEC2InstanceDefaultPolicy"_s).isEmpty())
            report(RuleText::tr(
                "the role always has AmazonSSMManagedEC2InstanceDefaultPolicy; remove it from `access`"));
        if (QJsonDocument(aws::accessPolicy(*group.access, u"aws"_s)).toJson(QJsonDocument::Compact).size() >
                largestAccessPolicy ||
            group.access->policies.size() > 9)
            report(RuleText::tr("`access` does not fit in a role, which takes about 40 buckets and 9 "
                                "policies; combine some in a policy of your own"));
    }
}

void checkBudget(const Subject &subject, Findings &findings)
{
    static const QRegularExpression address(uR"(\A([^\s@,]+@[^\s@,]+\.[^\s@,]+\z|ENC\[))"_s);
    const model::ConfigMap &keys = subject.configuration.settings.config;
    QStringList distinct = keys.budgetEmails.filter(address);
    distinct.removeDuplicates();
    if (!keys.budgetEmails.isEmpty() && keys.monthlyBudget.value_or(0) <= 0)
        findings.add(terraform::settingsRef(), u"budget_email"_s,
                     RuleText::tr("`budget_email` needs a `monthly_budget` above 0; set it"));
    else if (distinct != keys.budgetEmails || distinct.size() > 10)
        findings.add(
            terraform::settingsRef(), u"budget_email"_s,
            RuleText::tr("`budget_email` takes up to 10 different addresses, such as [lab@example.org]"));
}

void checkStorageSettings(const Subject &subject, Findings &findings)
{
    for (const model::Storage &storage : subject.configuration.storages) {
        if (storage.throughputMode == "bursting"_L1 && storage.lifecycle.entry(u"archive_days"))
            findings.add(storage.ref(), u"throughput_mode"_s,
                         RuleText::tr("storage '%1': `archive_days` needs `throughput_mode: elastic`")
                             .arg(storage.name));
        if (storage.backup && storage.backup->everyHours == model::Backup::weekly &&
            storage.backup->keepDays < 7)
            findings.add(storage.ref(), u"backup"_s,
                         RuleText::tr("storage '%1': each weekly snapshot would expire before the next; set "
                                      "`keep_days` to 7 or more")
                             .arg(storage.name));
    }
}

} // namespace

QList<Rule> institutionRules()
{
    return {
        {u"tags.default"_s, Severity::Error, checkDefaultTags},
        {u"group.access"_s, Severity::Error, checkAccess},
        {u"budget.email"_s, Severity::Error, checkBudget},
        {u"storage.conflicting-settings"_s, Severity::Error, checkStorageSettings},
    };
}

} // namespace csis::rules
