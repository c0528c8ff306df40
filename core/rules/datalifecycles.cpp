// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/terraform/declarations.h"

#include <algorithm>


using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::BuilderClass;

struct Judge {
    const model::Storage &storage;
    Findings &findings;

    void add(const yaml::Node &at, const QString &what) const
    {
        findings.add(storage, at, RuleText::tr("storage '%1': %2").arg(storage.name, what));
    }
    bool knownKeys(const QStringList &known, const QString &token) const
    {
        QStringList unknown;
        for (const yaml::Entry &entry : storage.lifecycle.entries()) {
            if (!known.contains(entry.key.text()))
                unknown.append(entry.key.text());
        }
        unknown.sort();
        if (!unknown.isEmpty())
            add(storage.lifecycle.entry(unknown.first())->key,
                RuleText::tr("unknown lifecycle keys %1 (%2: %3)").arg(terraform::listOfNames(unknown), token, known.join(u", "_s)));
        return unknown.isEmpty();
    }
    void oneOf(const QString &key, std::initializer_list<int> allowed) const
    {
        const yaml::Node value = storage.lifecycle.find(key);
        if (value.isMissing() || value.isNull())
            return;
        bool number = false;
        const int days = value.text().toInt(&number);
        if (number && value.text() == QString::number(days) && std::ranges::contains(allowed, days))
            return;
        QStringList texts;
        for (const int one : allowed)
            texts.append(QString::number(one));
        add(value, RuleText::tr("lifecycle.%1 must be one of [%2], got %3").arg(key, texts.join(u", "_s), shown(value)));
    }
    void positive(const QString &key) const
    {
        const yaml::Node value = storage.lifecycle.find(key);
        if (value.isMissing() || value.isNull())
            return;
        bool number = false;
        const int days = value.text().toInt(&number);
        if (!number || days <= 0)
            add(value, RuleText::tr("lifecycle.%1 must be a positive int, got %2").arg(key, shown(value)));
    }
    void later(const QString &key, const QString &earlierKey) const
    {
        const yaml::Node value = storage.lifecycle.find(key);
        const int days = value.text().toInt();
        const int earlier = storage.lifecycle.find(earlierKey).text().toInt();
        if (days > 0 && days <= earlier)
            add(value, RuleText::tr("`lifecycle.%1` must be greater than `%2`, which is %3").arg(key, earlierKey).arg(earlier));
    }

    static QString shown(const yaml::Node &value)
    {
        bool number = false;
        value.text().toInt(&number);
        return number && !value.isQuoted() ? value.text() : u"'%1'"_s.arg(value.text());
    }
};

void judgeLifecycles(const Subject &subject, Findings &findings)
{
    for (const model::Storage &storage : subject.configuration.storages) {
        if (storage.lifecycle.isMissing() || storage.lifecycle.isNull())
            continue;
        const Facts::Stored &known = subject.facts->of(storage);
        const model::StorageBuilder *builder = known.builder;
        if (!builder)
            continue;
        const Judge judge{storage, findings};
        const QString &token = known.traits->capability;
        if (token == "ebs"_L1) {
            findings.add(storage.ref(), u"lifecycle"_s,
                         RuleText::tr("storage '%1' (%2) declares a data lifecycle, which its builder does not realize (no lifecycle on "
                         "ebs storages). Remove `lifecycle`.").arg(storage.name, builder->name));
            findings.rewordForSingleFile(RuleText::tr("`lifecycle` applies only to EFS and S3. Remove it."));
        } else if (!storage.lifecycle.isMapping()) {
            judge.add(storage.lifecycle, RuleText::tr("lifecycle must be a map"));
        } else if (token == "efs"_L1) {
            static const QStringList keys{u"ia_days"_s, u"archive_days"_s};
            judge.knownKeys(keys, token);
            judge.oneOf(u"ia_days"_s, {1, 7, 14, 30, 60, 90, 180, 270, 365});
            judge.oneOf(u"archive_days"_s, {90, 180, 270, 365});
            judge.later(u"archive_days"_s, u"ia_days"_s);
        } else if (token == "s3"_L1) {
            static const QStringList keys{u"transition_days"_s, u"storage_class"_s, u"expire_days"_s, u"prefix"_s};
            judge.knownKeys(keys, token);
            judge.positive(u"transition_days"_s);
            judge.positive(u"expire_days"_s);
            judge.later(u"expire_days"_s, u"transition_days"_s);
            const yaml::Node storageClass = storage.lifecycle.find(u"storage_class");
            const bool classed = !storageClass.isMissing() && !storageClass.isNull();
            static const QStringList classes{u"STANDARD_IA"_s, u"ONEZONE_IA"_s, u"INTELLIGENT_TIERING"_s,
                                             u"GLACIER_IR"_s,  u"GLACIER"_s,    u"DEEP_ARCHIVE"_s};
            if (classed && !classes.contains(storageClass.text()))
                judge.add(storageClass, RuleText::tr("lifecycle.storage_class must be one of %1, got '%2'")
                                            .arg(terraform::listOfNames(classes), storageClass.text()));
            const bool transitions = !storage.lifecycle.find(u"transition_days").isMissing();
            if (classed && !transitions)
                judge.add(storageClass, RuleText::tr("lifecycle.storage_class needs transition_days"));
            if (!transitions && storage.lifecycle.find(u"expire_days").isMissing())
                judge.add(storage.lifecycle, RuleText::tr("lifecycle declares neither transition_days nor expire_days"));
        }
    }
}

} // namespace

QList<Rule> dataLifecycleRules()
{
    return {
        {u"storage.data-lifecycle"_s, Severity::Error, judgeLifecycles},
    };
}

} // namespace csis::rules
