// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/plainmessage.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include <QMap>
#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::BuilderClass;

bool isPosix(const Subject &subject, const model::Group &group)
{
    return subject.configuration.builderAs<model::PosixGroupBuilder>(BuilderClass::Group, group.type) != nullptr;
}

bool isPosix(const Subject &subject, const model::User &user)
{
    return subject.configuration.builderAs<model::PosixUserBuilder>(BuilderClass::User, user.type) != nullptr;
}

bool isMachineName(QStringView name)
{
    if (name.isEmpty() || name.size() > 32)
        return false;
    for (qsizetype i = 0; i < name.size(); ++i) {
        const char16_t c = name[i].unicode();
        const bool letter = (c >= u'a' && c <= u'z') || c == u'_';
        const bool later = (c >= u'0' && c <= u'9') || c == u'.' || c == u'-';
        if (!letter && (i == 0 || !later))
            return false;
    }
    return true;
}

void judgeAccounts(const Subject &subject, Findings &findings)
{
    const auto check = [&](const model::Group &group, const QString &name, const QString &key) {
        const model::User *user = subject.configuration.user(name);
        if (!user || !subject.configuration.builder(BuilderClass::User, user->type))
            return; // the reference itself is at fault, and has its own finding
        if (isPosix(subject, *user) && (user->uid || !user->node.find(u"uid").isMissing()))
            return;
        findings.add(group.ref(), key,
                     RuleText::tr("posix group %1: %2 has no posix account -- declare it as a user of a `type: posix` user builder, "
                     "with a `uid:`").arg(group.name, name))
            .arguments = {{u"user"_s, name}};
    };
    for (const model::Group &group : subject.configuration.groups) {
        if (!isPosix(subject, group))
            continue;
        for (const QString &member : group.members)
            check(group, member, u"members"_s);
        for (const QString &admin : group.admins) {
            if (!group.members.contains(admin))
                check(group, admin, u"admins"_s);
        }
    }
}

void judgeNames(const Subject &subject, Findings &findings)
{
    static const QString text = RuleText::tr("%1 %2: not a name a machine accepts -- lower case, a letter or underscore first, at most 32 "
                         "characters, `.`, `_` and `-` allowed");
    for (const model::Group &group : subject.configuration.groups) {
        if (isPosix(subject, group) && !isMachineName(group.name))
            findings.add(group.ref(), u"name"_s, text.arg(RuleText::tr("group"), group.name));
    }
    for (const model::User &user : subject.configuration.users) {
        if (isPosix(subject, user) && !isMachineName(user.name)) {
            findings.add(user.ref(), u"name"_s, text.arg(RuleText::tr("user"), user.name));
            findings.rewordForSingleFile(RuleText::tr("A user's name starts with a letter or _, and has up to 32 of a to z, digits and . _ -"));
        }
    }
}

template<class Person> void judgeNumbers(const Subject &subject, Findings &findings, const QList<Person> &people,
                                         std::optional<int> Person::*number, const QString &kind, const QString &key)
{
    QMap<int, QList<const Person *>> byNumber;
    for (const Person &person : people) {
        if (!isPosix(subject, person))
            continue;
        const yaml::Node written = person.node.find(key);
        const bool unread = written.isScalar() && !written.isNull() && written.text() != "0"_L1
            && written.text().trimmed().compare("default"_L1, Qt::CaseInsensitive) != 0;
        if (person.*number) {
            byNumber[*(person.*number)].append(&person);
        } else if (!unread) { // else the loader has said what is wrong with it
            findings.add(person.ref(), subject.configuration.isSingleFile ? key : QString(),
                         RuleText::tr("%1 %2: no side supplies its id (the configuration); declare one (`%3:`)").arg(kind, person.name, key));
            findings.rewordForSingleFile(RuleText::tr("Each user needs a different `uid` of at least 1024. Write another, or remove the key."));
        }
    }
    for (auto it = byNumber.cbegin(); it != byNumber.cend(); ++it) {
        if (it->size() < 2)
            continue;
        QStringList names;
        for (const Person *person : *it)
            names.append(person->name);
        names.sort();
        Diagnostic &found = findings.add(it->last()->ref(), key,
                                         (key == "gid"_L1 ? RuleText::tr("groups %1 all have id %2 -- a machine could not tell them apart")
                                                          : RuleText::tr("users %1 all have id %2 -- a machine could not tell them apart"))
                                             .arg(names.join(u", "_s)).arg(it.key()));
        findings.rewordForSingleFile(RuleText::tr("Each user needs a different `uid` of at least 1024. Write another, or remove the key."));
        for (const Person *person : *it) {
            if (person != it->last())
                found.related.append(findings.claimant(person->ref(), key, RuleText::tr("%1 %2 has it too").arg(kind, person->name)));
        }
    }
}

void judgeIds(const Subject &subject, Findings &findings)
{
    judgeNumbers(subject, findings, subject.configuration.groups, &model::Group::gid, RuleText::tr("group"), u"gid"_s);
    judgeNumbers(subject, findings, subject.configuration.users, &model::User::uid, RuleText::tr("user"), u"uid"_s);
}

void judgeLeavers(const Subject &subject, Findings &findings)
{
    const yaml::Record &groups = subject.meta.identity[u"groups"_s];
    for (const auto &[name, record] : groups.map()) {
        if (record[u"managed"_s].boolean() && !subject.configuration.group(name))
            findings.add(RuleText::tr("identity: group '%1' was managed by the system but is missing from the YAML; groups never leave "
                         "the configuration (keep the entry with 'unmanaged: true' to stop managing it, or add a new group "
                         "under a new name to rename)").arg(name))
                .arguments = {{u"group"_s, name}};
    }
}

void judgeAttributes(const Subject &subject, Findings &findings)
{
    for (const model::Group &group : subject.configuration.groups) {
        if (!isPosix(subject, group) || !group.attributes.isMapping() || group.attributes.size() == 0)
            continue;
        QStringList keys;
        for (const yaml::Entry &entry : group.attributes.entries())
            keys.append(entry.key.text());
        keys.sort();
        findings.add(group.ref(), u"attributes"_s,
                     RuleText::tr("Group '%1' is a POSIX group, which has no attributes. Remove %2, and set its ID with `gid`.").arg(group.name, plainList(keys)));
    }
}

} // namespace

QList<Rule> peopleRules()
{
    return {
        {u"groups.posix-account"_s, Severity::Error, judgeAccounts},
        {u"groups.posix-name"_s, Severity::Error, judgeNames},
        {u"groups.posix-id"_s, Severity::Error, judgeIds},
        {u"groups.attributes"_s, Severity::Error, judgeAttributes},
        {u"groups.left"_s, Severity::Error, judgeLeavers},
    };
}

} // namespace csis::rules
