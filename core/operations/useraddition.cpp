// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/useraddition.h"

#include "core/base/names.h"
#include "core/base/plainmessage.h"
#include "core/config/impliedentries.h"
#include "core/config/itemedits.h"
#include "core/config/resourceedits.h"
#include "core/rules/publickeys.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

bool hasAllKeys(const model::User &declared, const NewUser &user)
{
    return std::ranges::all_of(user.keys, [&](const QString &key) {
        return std::ranges::contains(declared.publicKeys, key, [](const QString &one) {
            return rules::cleanPublicKey(one).value_or(QString());
        });
    });
}

bool isAdministrator(const config::Configuration &project, const QString &name)
{
    return std::ranges::any_of(project.groups,
                               [&](const model::Group &group) { return group.admins.contains(name); });
}

} // namespace

UserAddition::UserAddition(const config::Configuration &project, const meta::MetaState &meta,
                           const UserList &list, const rules::PublishedKeys &published)
    : m_project(project), m_meta(meta), m_problems(list.problems)
{
    if (!list.ignoredColumns.isEmpty())
        m_notes.append(tr("These columns are not used: %1.").arg(list.ignoredColumns.join(u", "_s)));
    if (project.defaultsVersion == 1)
        m_notes.append(tr("In this project, every user has sudo."));
    for (const NewUser &user : list.users)
        take(user, published);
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

    const QStringList fingerprints = takeKeys(user, published);
    const bool isComplete = rules::accountsWithoutKeys(user.accounts, published).isEmpty();
    const model::User *declared = m_project.user(user.name);
    // So a list can be added again after it has grown.
    if (declared && hasAllKeys(*declared, user) && (!user.isAdmin || isAdministrator(m_project, user.name))) {
        if (isComplete)
            m_notes.append(tr("%1 is in the project already, and stays as it is.").arg(user.name));
    } else if (declared) {
        m_problems.append(user.about(tr("The project has a user %1 with other keys or rights. Edit that "
                                        "entry, or choose another login name.")
                                         .arg(user.name)));
    } else {
        m_users.append(user);
        m_fingerprints += fingerprints;
        if (user.keys.isEmpty() && isComplete)
            m_notes.append(tr("%1 has no SSH key, and cannot log in until you add one.").arg(user.name));
    }
}

// Returns the lines for fingerprints().
QStringList UserAddition::takeKeys(NewUser &user, const rules::PublishedKeys &published)
{
    QStringList lines;
    const auto add = [&](const QStringList &keys, const QString &source) {
        for (const QString &key : keys) {
            if (user.keys.contains(key))
                continue;
            user.keys.append(key);
            lines.append(u"%1: %2%3"_s.arg(user.isAdmin ? tr("%1 (administrator)").arg(user.name) : user.name,
                                           rules::describePublicKey(key), source));
        }
    };
    add(std::exchange(user.keys, {}), {});
    for (const rules::KeyAccount &account : std::as_const(user.accounts)) {
        const Result<QStringList> keys = published.value(account);
        if (keys) {
            add(*keys, u" (%1 %2)"_s.arg(rules::KeyAccount::siteName(account.site), account.name));
        } else if (!m_fetchErrors.contains(keys.error().message)) { // a site that is down fails every row
            m_fetchErrors.insert(keys.error().message);
            m_fetchProblems.append(user.about(keys.error().message));
        }
    }
    return lines;
}

void UserAddition::addTo(config::ProjectEdit &edit, const QString &file, const QString &group) const
{
    const bool isOneFile = m_project.defaultsVersion > 0;
    if (!group.isEmpty() && !m_project.item({u"groups"_s, group}))
        edit.fail(failure(u"edit.missing"_s, tr("There is no group named %1.").arg(group)));
    UidChooser uids(m_project, m_meta);
    for (const NewUser &user : m_users) {
        config::NewItem item{u"users"_s, file, {}, {{u"name"_s, user.name}}};
        if (user.isAdmin && m_project.defaultsVersion >= 2)
            item.values.append({u"admin"_s, u"true"_s});
        if (!isOneFile || !user.firstName.isEmpty())
            item.values.append({u"first_name"_s, user.firstName.isEmpty() ? user.name : user.firstName});
        if (!isOneFile || !user.lastName.isEmpty())
            item.values.append({u"last_name"_s, user.lastName.isEmpty() ? u"-"_s : user.lastName});
        item.values.append({u"uid"_s, uids.take(user.name)});
        item.values.append({u"public_keys"_s, user.keys.join(u',')});
        config::addItem(edit, item);
        if (!isOneFile && !group.isEmpty())
            edit.append(edit.entry({u"groups"_s, group}) / (user.isAdmin ? u"admins" : u"members"),
                        yaml::writeScalar(user.name));
    }
}

QString UserAddition::explain(const Diagnostic &problem, const config::Configuration &edited) const
{
    const QString message = problem.forPeople();
    const model::Item *item = edited.itemAt(problem.where.file, problem.where.range.begin.line);
    const auto user =
        std::ranges::find(m_users, item && item->kind == "users"_L1 ? item->name : QString(), &NewUser::name);
    return user == m_users.end() ? message : user->about(message);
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
    const bool isOneFile = m_project.defaultsVersion > 0;
    const int first = isOneFile ? int(config::impliedUid(name))
                                : config::nextNumber(m_project, u"users"_s).value_or(lowest);
    // Someone who returns keeps their uid, and so their files.
    const auto isFree = [&](int uid) {
        const QStringList owners = m_history.namesOf(QString::number(uid));
        return !m_taken.contains(uid) && (owners.isEmpty() || (isOneFile && owners.contains(name)));
    };
    int uid = first;
    while (!isFree(uid)) // two names can imply the same uid
        ++uid;
    m_taken.insert(uid);
    return isOneFile && uid == first ? QString() : QString::number(uid);
}

} // namespace csis::operations
