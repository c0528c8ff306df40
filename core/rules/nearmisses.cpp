// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/nearmisses.h"

#include "core/aws/efsoptions.h"
#include "core/model/lastday.h"
#include "core/model/registry.h"
#include "core/model/safeguards.h"
#include "core/rules/facts.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {

namespace {

bool namesDay(const yaml::Entry &entry)
{
    return model::LastDay::parse(entry.value.text()).value_or(QDate()).isValid();
}

} // namespace

bool triesToEndAccess(const model::User &user, const yaml::Entry &entry)
{
    static const QRegularExpression ends(
        u"disab|inactiv|deactiv|expir|(^|[-_b])lock|suspend|revo[kc]|remov|delet|banned|den(y|ied)|left|leav|until|offboard|terminat|retired|departed|archived|no_?login|(^|_)ends?($|_)|last_day"_s);
    static const QRegularExpression grants(
        u"enab|activ|access|login|allow|ssh|present|ensure|^stat(e|us)$|shell"_s);
    static const QRegularExpression refusal(u"^(false|no|off|0|none|absent|gone|former)$|/false$"_s);
    const bool isIgnoredShell = entry.key.text() == "shell"_L1 && user.shell.isEmpty();
    if (!user.isEnabled || (model::userKind().field(entry.key.text()) && !isIgnoredShell))
        return false;
    const QString key = entry.key.text().toLower();
    const QString value = entry.value.text().toLower();
    const bool saysNo = value.contains(refusal);
    const auto isLike = [&](const QString &name) { return model::userKind().keysLike(key).contains(name); };
    if (key.contains(ends) || (isLike(u"until"_s) && namesDay(entry)))
        return !saysNo && value != "never"_L1 && !entry.value.isNull();
    return (key.contains(grants) || isLike(u"is_enabled"_s) || isLike(u"managed"_s)) &&
           (saysNo || (!value.contains(u' ') && value.contains(ends)));
}

bool looksLikeSafeguard(const QString &key)
{
    const QStringList near = model::configMapKind().keysLike(key) + model::storageKind().keysLike(key) +
                             model::instanceKind().keysLike(key) + model::userKind().keysLike(key) +
                             model::storageMappingKind().keysLike(key);
    return std::ranges::any_of(near, model::isSafeguard);
}

void checkNearMisses(const Subject &subject, Findings &findings)
{
    const config::Configuration &project = subject.configuration;
    const auto checkEmpty = [&](const model::Item &item) {
        static const QStringList keys{u"protect"_s, u"on_remove"_s, u"is_enabled"_s};
        for (const yaml::Entry &entry : item.node.entries()) {
            if (entry.value.isNull() && keys.contains(entry.key.text()))
                findings.add(
                    item, entry.key,
                    RuleText::tr("`%1` is empty, so it has no effect. Write a value, or remove the key.")
                        .arg(entry.key.text()));
        }
    };
    std::ranges::for_each(project.users, checkEmpty);
    std::ranges::for_each(project.storages, checkEmpty);
    std::ranges::for_each(project.instances, checkEmpty);
    for (const model::User &user : project.users) {
        if (!project.builderAs<model::PosixUserBuilder>(config::BuilderClass::User, user.type))
            continue; // other identity systems have keys of their own
        for (const yaml::Entry &entry : user.node.entries()) {
            if (triesToEndAccess(user, entry))
                findings.add(
                    user, entry.key,
                    (namesDay(entry)
                         ? RuleText::tr("`%1` has no effect, so %2 would keep access. To end it after that "
                                        "day, rename the key to `until`.")
                         : RuleText::tr("`%1` has no effect, so %2 would keep access. To end it, write "
                                        "`is_enabled: false`. Otherwise remove the key."))
                        .arg(entry.key.text(), user.name));
        }
    }
    for (const model::Storage &storage : project.storages) {
        const model::StorageTraits *traits = subject.facts->of(storage).traits;
        if (storage.finalSnapshot == true && traits && traits->capability != "ebs"_L1)
            findings.add(
                storage.ref(), u"final_snapshot"_s,
                RuleText::tr("Only EBS volumes get a final snapshot, so no copy of '%1' would remain. "
                             "Write `protect: true` or `on_remove: retain` instead.")
                    .arg(storage.name));
        if (!traits || traits->capability != "efs"_L1 || storage.fileSystemId.isEmpty())
            continue;
        if (aws::adoptedFileSystem(storage, subject.meta).isEmpty())
            findings.add(storage, storage.config.find(u"file_system_id"),
                         RuleText::tr("'%1' already has its own file system, which the instances would go on "
                                      "using. Adopt the other one under a new storage name.")
                             .arg(storage.name));
        else if (storage.backup && storage.backup->enabled)
            findings.add(
                storage.ref(), u"backup"_s,
                RuleText::tr("'%1' is adopted, so `backup` would take no backups. Remove the key, and "
                             "turn them on in EFS.")
                    .arg(storage.name));
    }
}

} // namespace csis::rules
