// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/useraddition.h"

#include "core/base/names.h"
#include "core/config/impliedentries.h"
#include "core/config/itemedits.h"
#include "core/config/resourceedits.h"
#include "core/rules/publickeys.h"
#include "core/template/syntax.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::people {
namespace {

QStringList keysBeyond(const model::User &declared, QStringList keys)
{
    for (const QString &key : declared.publicKeys)
        keys.removeAll(rules::cleanPublicKey(key).value_or(QString()));
    return keys;
}

QString withoutTemplates(QString text)
{
    return templates::isTemplate(text) ? text.replace(u'{', "{{ '{' }}"_L1) : text;
}

bool isAdministrator(const config::Configuration &project, const QString &name)
{
    return std::ranges::any_of(project.groups,
                               [&](const model::Group &group) { return group.admins.contains(name); });
}

} // namespace

UserAddition::UserAddition(const config::Configuration &project, const meta::MetaState &meta,
                           const UserList &list, const rules::PublishedKeys &published,
                           const meta::MetaState &otherTarget)
    : m_project(project), m_meta(meta), m_history(meta), m_usage(meta), m_problems(list.problems)
{
    m_history.add(otherTarget);
    for (const QString &name : list.restored)
        m_restored.append(safeName(name));
    for (const NewUser &user : list.users)
        take(user, published);
    noteSkipped();
    for (const QString &name : m_problems.isEmpty() ? m_restored : QStringList()) {
        if (!m_rowOfName.contains(name))
            m_problems.append(
                tr("%1 cannot be brought back, because it is not among the people to add.").arg(name));
    }
}

const model::User *UserAddition::renamedFrom(const QString &name) const
{
    const auto found = std::ranges::find_if(m_project.users, [&](const model::User &user) {
        return std::ranges::contains(user.movedFrom, name,
                                     [](const QString &one) { return safeName(one); }) ||
               (user.uid && m_usage.namesOf(QString::number(*user.uid)).contains(name));
    });
    return found == m_project.users.end() ? nullptr : &*found;
}

bool UserAddition::wasRemoved(const QString &name) const
{
    return m_history.hadAccount(name) && !m_project.user(name) && !renamedFrom(name);
}

void UserAddition::take(NewUser user, const rules::PublishedKeys &published)
{
    if (const QString fault = loginNameFault(user.name); !fault.isEmpty()) {
        m_problems.append(user.about(fault));
        return;
    }
    user.name = safeName(user.name);
    if (m_rowOfName.contains(user.name)) {
        m_problems.append(user.about(
            tr("Row %1 has the same login name. Remove one of them.").arg(m_rowOfName[user.name])));
        return;
    }
    m_rowOfName.insert(user.name, user.row);

    if (wasRemoved(user.name) && !isAskedFor(user)) {
        if (user.keys.isEmpty() || !m_history.mayBeSomeoneElse(user.name, user.keys))
            m_skipped.append(user.name);
        else
            m_warnings.append(user.about(
                tr("This row is skipped. A removed user had this login name with other keys, and this person "
                   "would get their files. For a new person, choose another login name.") +
                u' ' +
                byReader(tr("For the same person, add --restore-access %1.").arg(user.name),
                         tr("For the same person, enter the name under “Bring back”."))));
        return;
    }
    takeKeys(user, published);
    const bool isComplete = rules::accountsWithoutKeys(user.accounts, published).isEmpty();
    if (const model::User *declared = m_project.user(user.name))
        takeDeclared(user, *declared, isComplete);
    else
        takeNew(user, isComplete);
}

void UserAddition::takeKeys(NewUser &user, const rules::PublishedKeys &published)
{
    m_accounts += user.accounts;
    m_siteOfKey.clear();
    for (const rules::KeyAccount &account : std::as_const(user.accounts)) {
        const Result<QStringList> keys = published.value(account);
        for (const QString &key : keys.value_or(QStringList())) {
            if (!user.keys.contains(key))
                m_siteOfKey.insert(
                    key, u" (%1 %2)"_s.arg(rules::KeyAccount::siteName(account.site), account.name));
            user.keys.append(key);
        }
        if (!keys && !m_fetchErrors.contains(keys.error().message)) { // a site that is down fails every row
            m_fetchErrors.insert(keys.error().message);
            m_fetchProblems.append(user.about(keys.error().message));
        }
    }
    user.keys.removeDuplicates();
}

void UserAddition::takeDeclared(NewUser user, const model::User &declared, bool isComplete)
{
    const bool isAdmin = isAdministrator(m_project, user.name);
    user.keys = keysBeyond(declared, user.keys);
    const auto wasTakenAway = [&](const QString &key) {
        return m_history.holdersOf(key).contains(user.name);
    };
    if (!isAskedFor(user) && user.keys.removeIf(wasTakenAway) > 0)
        m_warnings.append(
            user.about(tr("This row has a key that was removed from the project. It stays removed.")));
    // Anyone can type another person's login name into a form.
    const bool mayGain = user.row == 0 || (declared.publicKeys.isEmpty() && isAdmin == user.isAdmin);
    if ((user.isAdmin && !isAdmin) || (!user.keys.isEmpty() && !mayGain)) {
        m_problems.append(user.about(tr("The project has a user %1 with other keys or rights. Edit that "
                                        "entry, or choose another login name.")
                                         .arg(user.name)));
    } else if (!user.keys.isEmpty()) {
        user.isAdmin = isAdmin;
        m_gainers.append(user);
        addFingerprints(user);
        if (!declared.publicKeys.isEmpty())
            m_warnings.append(tr("%1 exists and has other keys, which keep working. For a new person, choose "
                                 "another login name.")
                                  .arg(user.name));
    } else if (isComplete) { // so a list can be added again after it has grown
        m_unchanged.append(user.name);
    }
}

void UserAddition::takeNew(const NewUser &user, bool isComplete)
{
    if (const model::User *renamed = isAskedFor(user) ? nullptr : renamedFrom(user.name);
        renamed && keysBeyond(*renamed, user.keys).isEmpty()) {
        m_notes.append(tr("%1 is in the project already, as %2.").arg(user.name, renamed->name));
        return;
    }
    for (const QString &key : isAskedFor(user) ? QStringList() : user.keys) {
        const QStringList holders = m_history.holdersOf(key);
        if (!holders.isEmpty() &&
            std::ranges::all_of(holders, [this](const QString &one) { return wasRemoved(one); })) {
            m_skipped.append(tr("%1 (with a key of %2)").arg(user.name, holders.first()));
            return;
        }
    }
    if (isComplete && wasRemoved(user.name) && !admitFormer(user))
        return;
    m_users.append(user);
    addFingerprints(user);
    if (user.keys.isEmpty() && isComplete)
        m_notes.append(tr("%1 has no SSH key, and cannot log in until you add one.").arg(user.name));
}

bool UserAddition::admitFormer(const NewUser &user)
{
    if (!m_history.mayBeSomeoneElse(user.name, user.keys)) {
        m_warnings.append(tr("%1 was removed, and comes back with the same files.").arg(user.name));
        return true;
    }
    m_reusesLogin = true;
    if (!m_restored.contains(user.name)) {
        m_problems.append(
            tr("A removed user had the login name %1, and no key shows that this is the same person. They "
               "would get that user's files. For a new person, choose another login name.")
                .arg(user.name) +
            byReader(u' ' + tr("For the same person, add --restore-access %1.").arg(user.name)));
        return false;
    }
    m_warnings.append(tr("%1 gets the files of the removed user of that name.").arg(user.name));
    if (m_history.isRevoked(user.name))
        m_warnings.last() += u' ' + tr("The next apply asks you to confirm this.");
    return true;
}

void UserAddition::noteSkipped()
{
    if (m_unchanged.size() == 1)
        m_notes.append(tr("%1 is in the project already, and stays as it is.").arg(m_unchanged.first()));
    else if (!m_unchanged.isEmpty())
        m_notes.append(tr("%1 people on the list are in the project already, and stay as they are.")
                           .arg(m_unchanged.size()));
    if (!m_skipped.isEmpty())
        m_warnings.prepend(tr("These people were removed from the project, and are skipped: %1.")
                               .arg(m_skipped.join(u", "_s)) +
                           u' ' +
                           byReader(tr("To bring one back, add --restore-access NAME."),
                                    tr("To bring one back, enter the name under “Bring back”.")));
}

void UserAddition::addFingerprints(const NewUser &user)
{
    for (const QString &key : user.keys)
        m_fingerprints.append(
            u"%1: %2%3"_s.arg(user.isAdmin ? tr("%1 (administrator)").arg(user.name) : user.name,
                              rules::describePublicKey(key), m_siteOfKey.value(key)));
}

void UserAddition::addTo(config::ProjectEdit &edit, const QString &file, const QString &group) const
{
    const bool isOneFile = m_project.isSingleFile;
    if (!group.isEmpty() && !m_project.item({u"groups"_s, group}))
        edit.fail(failure(u"edit.missing"_s, tr("There is no group named %1.").arg(group)));
    for (const NewUser &user : m_gainers) {
        for (const QString &key : user.keys)
            edit.append(edit.entry({u"users"_s, user.name}) / u"public_keys", yaml::writeScalar(key));
    }
    UidChooser uids(m_project, m_meta);
    for (const NewUser &user : m_users) {
        config::NewItem item{u"users"_s, file, {}, {{u"name"_s, user.name}}};
        if (user.isAdmin && isOneFile)
            item.values.append({u"admin"_s, u"true"_s});
        if (!isOneFile || !user.firstName.isEmpty())
            item.values.append(
                {u"first_name"_s, user.firstName.isEmpty() ? user.name : withoutTemplates(user.firstName)});
        if (!isOneFile || !user.lastName.isEmpty())
            item.values.append(
                {u"last_name"_s, user.lastName.isEmpty() ? u"-"_s : withoutTemplates(user.lastName)});
        item.values.append({u"uid"_s, user.uid.isEmpty() ? uids.take(user.name) : user.uid});
        item.values.append({u"public_keys"_s, user.keys.join(u',')});
        config::addItem(edit, item);
        if (!isOneFile && !group.isEmpty())
            edit.append(edit.entry({u"groups"_s, group}) / (user.isAdmin ? u"admins" : u"members"),
                        yaml::writeScalar(user.name));
    }
}

QStringList UserAddition::explain(const QList<Diagnostic> &errors, const config::Configuration &edited) const
{
    if (std::ranges::contains(errors, "limits.member-tags"_L1, &Diagnostic::id))
        return {
            tr("The project would have %1 users, which is more than the tags of an instance can list. They "
               "hold about 260. Give each instance its own `users`, or add fewer people.")
                .arg(edited.users.size())};
    QStringList sentences;
    for (const Diagnostic &error : errors) {
        const model::Item *item = edited.itemAt(error.where.file, error.where.range.begin.line);
        const auto user = std::ranges::find(
            m_users, item && item->kind == "users"_L1 ? item->name : QString(), &NewUser::name);
        sentences.append(user == m_users.end() ? error.message : user->about(error.message));
    }
    return sentences;
}

QString usualGroup(const config::Configuration &project)
{
    const auto found = std::ranges::find_if(project.groups, [&](const model::Group &one) {
        return std::ranges::contains(project.images, one.name, &model::Image::group);
    });
    return found == project.groups.end() ? QString() : found->name;
}

UidChooser::UidChooser(const config::Configuration &project, const meta::MetaState &meta)
    : m_project(project), m_history(meta)
{
    for (const model::User &user : project.users) {
        if (user.uid)
            m_taken.insert(*user.uid);
    }
}

QString UidChooser::take(const QString &name)
{
    constexpr int lowest = 2001;
    const bool isOneFile = m_project.isSingleFile;
    const int first = isOneFile ? int(config::impliedUid(name))
                                : config::nextNumber(m_project, u"users"_s).value_or(lowest);
    // Someone who returns keeps their uid, and so their files.
    const QStringList former = m_history.uidsOf(name);
    const int kept = former.value(former.size() - 1).toInt();
    const auto isFree = [&](int uid) {
        const QStringList owners = m_history.namesOf(QString::number(uid));
        return !m_taken.contains(uid) && (owners.isEmpty() || owners.contains(name));
    };
    int uid = kept > 0 && !m_taken.contains(kept) ? kept : first;
    while (!isFree(uid)) // two names can imply the same uid
        ++uid;
    m_taken.insert(uid);
    return isOneFile && uid == first ? QString() : QString::number(uid);
}

} // namespace csis::people
