// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/accountlist.h"

#include "core/aws/usagehistory.h"
#include "core/base/names.h"
#include "core/base/text.h"
#include "core/identity/accounts.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::SourceList;

QStringList oneLineEach(QStringList keys)
{
    for (QString &key : keys)
        key = key.simplified();
    return keys;
}

Login memberLogin(const identity::Account &account, const model::Group &group,
                  const model::PosixGroupBuilder &builder)
{
    const model::User &user = *account.user;
    SourceList why{{group.ref(), account.admin ? u"admins"_s : u"members"_s}, {user.ref(), u"is_enabled"_s}};
    if (account.admin)
        why.append({group.ref(), u"include_root_group_in_admins"_s});
    return {user.name,
            QString::number(user.uid.value_or(0)),
            account.inGroup ? group.name : u"users"_s,
            user.shell.isEmpty() ? builder.shell : user.shell,
            account.admin && builder.adminSudo,
            oneLineEach(user.publicKeys),
            why + SourceList{{group.ref(), u"in_both"_s},
                             {builder.ref(), u"shell"_s},
                             {user.ref(), u"shell"_s},
                             {user.ref(), u"uid"_s}},
            why + SourceList{{builder.ref(), u"admin_sudo"_s}},
            why + SourceList{{user.ref(), u"public_keys"_s}},
            user.movedFrom,
            account.admin,
            user.until};
}

// The inverse of shellQuote(), for the words that account commands have.
QStringList unquotedWords(const QString &line)
{
    static const QRegularExpression word(uR"((?:'[^']*'|[^ '])+)"_s);
    QStringList words;
    for (const QRegularExpressionMatch &match : word.globalMatch(line))
        words.append(match.captured().remove(u'\''));
    return words;
}

} // namespace

AccountList AccountList::declared(const config::Configuration &configuration, const model::Image &image,
                                  const model::OsBuilder &os)
{
    AccountList list;
    if (const QStringList keys = configuration.settings.config.adminPublicKeys + os.adminPublicKeys;
        !keys.isEmpty()) {
        const SourceList why{{os.ref(), u"admin_user"_s},
                             {os.ref(), u"admin_public_keys"_s},
                             {terraform::settingsRef(), u"admin_public_keys"_s}};
        list.logins.append(
            {os.adminUser, {}, u"users"_s, u"/bin/bash"_s, true, oneLineEach(keys), why, why, why});
    }
    const model::Group *group = configuration.group(image.group);
    const auto *builder =
        group ? configuration.builderAs<model::PosixGroupBuilder>(config::BuilderClass::Group, group->type)
              : nullptr;
    if (!builder || group->unmanaged)
        return list;
    list.group = group->name;
    list.gid = group->gid.value_or(0);
    for (const identity::Account &account : identity::accountsOf(configuration, *group))
        list.logins.append(memberLogin(account, *group, *builder));
    return list;
}

bool createsAccounts(const QString &script)
{
    return std::ranges::any_of(generatedLinesOf(script), [](const QString &line) {
        return line == "accounts 1"_L1 || line.startsWith("add_user() {"_L1);
    });
}

AccountList AccountList::fromLaunchScript(const QString &script)
{
    AccountList list;
    bool readsKeys = false;
    for (const QString &line : generatedLinesOf(script)) {
        const QStringList words = line.startsWith("add_"_L1) ? unquotedWords(line) : line.split(u' ');
        const QString command = words.value(0);
        readsKeys = readsKeys && line.startsWith(u' ');
        if (command == "add_user"_L1 && words.size() == 5)
            list.logins.append({words[1], words[2], words[3], words[4], false, {}});
        else if (command == "user"_L1 && words.size() >= 6)
            list.logins.append({words[1],
                                words[2] == u'-' ? QString() : words[2],
                                words[3],
                                line.section(u' ', 5),
                                words[4] == "sudo"_L1,
                                {}});
        else if (list.logins.isEmpty())
            continue;
        else if (readsKeys || command == "key"_L1)
            list.logins.last().keys.append((readsKeys ? line : line.section(u' ', 2)).simplified());
        else if (command == "add_sudo"_L1)
            list.logins.last().sudo = true;
        else if (command == "until"_L1)
            list.logins.last().until = QDate::fromString(words.value(2), Qt::ISODate);
        else if (command == "add_keys"_L1)
            readsKeys = true;
    }
    return list;
}

void AccountList::addFormerNames(const UsageHistory &history)
{
    for (Login &login : logins) {
        QStringList &names = login.formerNames;
        for (QString &name : names)
            name = safeName(name);
        names += history.namesOf(login.uid);
        names.removeIf([&](const QString &name) { return name.isEmpty() || name == login.name; });
        names.sort();
        names.removeDuplicates();
    }
}

void AccountList::adaptTo(const model::InstanceOptions &options, const model::ItemRef &instance)
{
    // The list is shared with the other instances of the image until something changes.
    for (qsizetype i = 0; !options.admins.isEmpty() && i < logins.size(); ++i) {
        Login &login = logins[i];
        login.sudoSources.append({instance, u"admins"_s});
        if (!login.uid.isEmpty() && options.admins.contains(login.name))
            login.sudo = login.isAdmin = true;
    }
    const std::optional<QStringList> &users = options.users;
    if (!users)
        return;
    logins.removeIf([&](const Login &login) { return !login.isAdmin && !users->contains(login.name); });
    for (Login &login : logins)
        login.sources.append({instance, u"users"_s});
}

QList<ScriptPart> AccountList::entries() const
{
    QList<ScriptPart> parts{{u"accounts 1"_s, {}}};
    if (!group.isEmpty()) {
        const model::ItemRef item{u"groups"_s, group};
        parts.append({u"group %1 %2"_s.arg(group, QString::number(gid)).simplified(),
                      {{item, u"unmanaged"_s}, {item, u"gid"_s}}});
    }
    for (const Login &login : logins) {
        parts.append({u"user %1 %2 %3 %4 %5"_s
                          .arg(login.name, login.uid.isEmpty() ? u"-"_s : login.uid, login.group,
                               login.sudo ? u"sudo"_s : u"-"_s, login.shell)
                          .simplified(),
                      login.sources + login.sudoSources});
        for (const QString &name : login.formerNames)
            parts.append({u"former %1 %2"_s.arg(login.name, name).simplified(),
                          {{{u"users"_s, login.name}, u"moved_from"_s}}});
        for (const QString &key : login.keys)
            parts.append({u"key %1 %2"_s.arg(login.name, key).simplified(), login.keySources});
        if (login.until.isValid())
            parts.append({u"until %1 %2"_s.arg(login.name, login.until.toString(Qt::ISODate)).simplified(),
                          {{{u"users"_s, login.name}, u"until"_s}}});
    }
    return parts;
}

QString AccountList::digest() const
{
    QStringList words;
    for (const Login &login : logins) {
        words << login.name << login.uid << login.group << login.shell << QString::number(int(login.sudo));
        QStringList keys;
        for (const QString &key : login.keys)
            keys << key.section(u' ', 1, 1);
        keys.sort();
        keys.removeDuplicates();
        words += keys;
        if (login.until.isValid())
            words << login.until.toString(Qt::ISODate);
    }
    return sha256Hex(words.join(u' ').toUtf8());
}

QStringList generatedLinesOf(const QString &script)
{
    return script.section(u"\n# instance userdata (declared on the instance)\n"_s, 0, 0).split(u'\n');
}

} // namespace csis::aws
