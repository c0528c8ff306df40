// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/people.h"

#include "core/model/describecommon.h"
#include "core/model/lastday.h"
#include "core/model/shorthands.h"
#include "core/model/wishes.h"
#include "core/schema/scalars.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

QString notBlank(const QString &name, const QString &value)
{
    return value.trimmed().isEmpty() ? Say::tr("user '%1': first and last name must not be blank").arg(name) : QString();
}

/// Reads a number of at least 1024; another one is refused with `refusal` (%1 item, %2 number).
void readId(std::optional<int> &id, const QString &rule, const QString &refusal, const yaml::Node &node, const Field &field,
            schema::Binder &binder)
{
    std::optional<int> read;
    binder.read(read, node, field);
    if (read && *read < 1024)
        binder.report(rule, Severity::Error, refusal.arg(binder.itemName()).arg(*read), node);
    else
        id = read;
}

/// 0 and `default` put the answer off.
void readGid(Group &group, const yaml::Node &node, const Field &field, schema::Binder &binder)
{
    if (node.isScalar() && (node.text().trimmed().compare(u"default"_s, Qt::CaseInsensitive) == 0 || node.text() == u"0"_s))
        return;
    readId(group.gid, u"group.gid"_s, Say::tr("Group %1 has gid %2; gid must be at least 1024 (or 'default'/0/None to defer it)."),
           node, field, binder);
}

void readUid(User &user, const yaml::Node &node, const Field &field, schema::Binder &binder)
{
    readId(user.uid, u"user.uid"_s, Say::tr("User %1 has uid %2; uid must be at least 1024."), node, field, binder);
}

} // namespace

const Kind &posixGroupBuilderKind()
{
    static const Kind kind = [] {
        Describe<PosixGroupBuilder> d({.key = u"group_builders"_s, .singular = Say::tr("group builder"), .type = u"posix"_s,
                                       .where = u"cfg"_s, .doc = Say::tr("Creates POSIX groups on the instances.")});
        describeBuilder(d, BuilderKeys::Plain, {u"posix"_s});
        d.add(&PosixGroupBuilder::shell, {.name = u"shell"_s, .defaultText = u"/bin/bash"_s, .effect = Effect::Identity,
                                          .doc = Say::tr("Login shell of the group's users."),
                                          .form = {Say::tr("Login shell")}})
            .add(&PosixGroupBuilder::adminSudo, {.name = u"admin_sudo"_s, .type = FieldType::Boolean, .defaultText = u"true"_s,
                                                 .effect = Effect::Identity, .doc = Say::tr("Admins of a group may use sudo."),
                                                 .form = {Say::tr("Administrators have sudo")}});
        return d.done();
    }();
    return kind;
}

const Kind &posixUserBuilderKind()
{
    static const Kind kind = [] {
        Describe<PosixUserBuilder> d({.key = u"user_builders"_s, .singular = Say::tr("user builder"), .type = u"posix"_s,
                                      .where = u"cfg"_s, .doc = Say::tr("Creates POSIX accounts on the instances.")});
        describeBuilder(d, BuilderKeys::Plain, {u"posix"_s});
        d.add(&PosixUserBuilder::defaultUserEmailTemplate,
              {.name = u"default_user_email_template"_s, .defaultText = u"{{ user.name }}"_s, .effect = Effect::Documentation,
               .doc = Say::tr("Template for a user's default email address.")})
            .add(&PosixUserBuilder::defaultUserDescriptionTemplate,
                 {.name = u"default_user_description_template"_s, .defaultText = u"User {{ user.name }} / {{ user.email }}"_s,
                  .effect = Effect::Documentation, .doc = Say::tr("Template for a user's default description.")})
            .add(&PosixUserBuilder::emailAsUsername,
                 {.name = u"email_as_username"_s, .type = FieldType::Boolean, .defaultText = u"true"_s, .effect = Effect::Identity,
                  .doc = Say::tr("The e-mail is the user's name at the identity system.")});
        return d.done();
    }();
    return kind;
}

const Kind &groupKind()
{
    static const Kind kind = [] {
        Describe<Group> d({.key = u"groups"_s, .singular = Say::tr("group"), .where = u"groups"_s,
                           .doc = Say::tr("People who own images and may use storages.")});
        describeItem(d, true, Effect::Identity);
        d.add(&Group::type, {.name = u"type"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
                             .refersTo = u"group_builders"_s, .effect = Effect::Identity, .doc = Say::tr("The group builder."),
                             .form = {Say::tr("Group builder")}})
            .add(&Group::isRoot, {.name = u"is_root"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                  .effect = Effect::Identity,
                                  .doc = Say::tr("Marks the administrators' group. Exactly one group must have it."),
                                  .form = {Say::tr("Administers all groups")}})
            .add(&Group::isDefault, {.name = u"is_default"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                     .effect = Effect::Load, .doc = Say::tr("What a reference to the default group means."),
                                     .form = {Say::tr("Is the default")}})
            .add(&Group::members, {.name = u"members"_s, .type = FieldType::ReferenceList, .refersTo = u"users"_s,
                                   .effect = Effect::Identity, .doc = Say::tr("Users that belong to it."),
                                   .synonyms = {u"users"_s},
                                   .form = {Say::tr("Members"), Section::Access}})
            .add(&Group::admins, {.name = u"admins"_s, .type = FieldType::ReferenceList, .refersTo = u"users"_s,
                                  .effect = Effect::Identity, .doc = Say::tr("Users who administer its instances."),
                                  .form = {Say::tr("Administrators"), Section::Access}})
            .add(&Group::inBoth, {.name = u"in_both"_s, .type = FieldType::Boolean, .effect = Effect::Identity,
                                  .doc = Say::tr("true: admins are also members. false: admins are not members, and are not in the group on instances."),
                                  .form = {Say::tr("Administrators are members")}})
            .custom({.name = u"gid"_s, .type = FieldType::Integer, .effect = Effect::Identity,
                     .doc = Say::tr("Group ID on every instance, at least 1024. `default` or 0 lets an identity system assign it."),
                     .form = {Say::tr("Group ID"), Section::General}},
                    readGid)
            .add(&Group::includeRootGroupInAdmins,
                 {.name = u"include_root_group_in_admins"_s, .type = FieldType::Boolean, .defaultText = u"true"_s,
                  .effect = Effect::Identity, .doc = Say::tr("Admins of the root group are admins here too."),
                  .form = {Say::tr("Add the project's administrators")}})
            .add(&Group::unmanaged, {.name = u"unmanaged"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                     .effect = Effect::Identity, .doc = Say::tr("Stops managing the group. Neither it nor its users are created on new instances."),
                                     .form = {Say::tr("Unmanaged")}})
            .checked({.name = u"iam_role"_s,
                      .doc = Say::tr("Name of an IAM role and its instance profile. The group's instances use it instead of session_instance_profile."),
                      .form = {Say::tr("IAM role")}})
            .object(&Group::access, accessField(), accessKind)
            .add(&Group::attributes, {.name = u"attributes"_s, .type = FieldType::Object, .effect = Effect::Gate,
                                      .doc = Say::tr("Attributes at an identity system; a posix group has none."),
                                      .form = {Say::tr("Attributes")}});
        return d.done();
    }();
    return kind;
}

const Kind &userKind()
{
    static const Kind kind = [] {
        Describe<User> d({.key = u"users"_s, .singular = Say::tr("user"), .where = u"groups"_s, .doc = Say::tr("A person who logs in to the instances with an SSH key."),
                          .unknown = UnknownKeys::Warn, .wishes = userWishes()});
        describeItem(d, false, Effect::Identity);
        d.custom({.name = u"aliases"_s, .type = FieldType::TextList, .effect = Effect::Load,
                  .doc = Say::tr("Not allowed: a user has one name.")},
                 [](User &, const yaml::Node &node, const Field &field, schema::Binder &binder) {
                     QStringList aliases;
                     binder.read(aliases, node, field);
                     for (QString &alias : aliases)
                         alias = u"'%1'"_s.arg(alias);
                     if (aliases.isEmpty())
                         return;
                     binder.report(u"user.aliases"_s, Severity::Error,
                                   Say::tr("Aliases are not allowed for User items. Found aliases: {%1} in %2. Remove `aliases`.")
                                       .arg(aliases.join(u", "_s), binder.itemName()),
                                   node);
                 })
            .add(&User::type, {.name = u"type"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
                               .refersTo = u"user_builders"_s, .effect = Effect::Load, .doc = Say::tr("The user builder."),
                               .form = {Say::tr("User builder")}})
            .add(&User::firstName, {.name = u"first_name"_s, .required = true, .effect = Effect::Documentation,
                                    .doc = Say::tr("First name."), .check = notBlank,
                                    .form = {Say::tr("First name"), Section::General}})
            .add(&User::lastName, {.name = u"last_name"_s, .required = true, .effect = Effect::Documentation, .doc = Say::tr("Last name."),
                                   .check = notBlank,
                                   .form = {Say::tr("Last name"), Section::General}})
            .add(&User::email, {.name = u"email"_s, .effect = Effect::Documentation,
                                .doc = Say::tr("E-mail; by default made from the user builder's template."),
                                .form = {Say::tr("Email")}})
            .custom({.name = u"uid"_s, .type = FieldType::Integer, .effect = Effect::Identity,
                     .doc = Say::tr("The user ID on every instance, at least 1024. csis.yaml derives it from the name. "
                                    "With separate files, a posix user needs one."),
                     .form = {Say::tr("User ID")}},
                    readUid)
            .add(&User::publicKeys, {.name = u"public_keys"_s, .type = FieldType::TextList, .effect = Effect::Identity,
                                     .doc = Say::tr("OpenSSH public keys, installed on the instances of a stock image."),
                                     .shorthand = publicKeyShorthand(),
                                     .synonyms = {u"ssh_keys"_s, u"ssh_key"_s, u"keys"_s, u"key"_s, u"authorized_keys"_s, u"ssh_authorized_keys"_s, u"ssh_public_key"_s},
                                     .form = {Say::tr("SSH public keys"), Section::Access, 0, {}, Control::PublicKeys}})
            // Earlier versions ignored this key, so no value is an error here and it grants nothing by itself.
            .custom({.name = u"admin"_s, .type = FieldType::Boolean, .defaultText = u"false"_s, .mayBeEncrypted = false, .effect = Effect::Identity,
                     .doc = Say::tr("In csis.yaml, gives sudo and an account on every instance. Separate files list the `admins` of a group."),
                     .synonyms = {u"sudo"_s, u"is_admin"_s, u"administrator"_s},
                     .form = {Say::tr("Administrator (sudo)"), Section::Access, Traits::ImpliedAdmins}},
                    [](User &user, const yaml::Node &node, const Field &, schema::Binder &) { user.admin = node; })
            // Earlier versions ignored this key too. The rule user.shell reports a value that is not used.
            .custom({.name = u"shell"_s, .effect = Effect::Identity,
                     .doc = Say::tr("Login shell, such as zsh or /bin/zsh. List it under the `packages` of the instances."),
                     .form = {Say::tr("Login shell"), Section::Access, 0, {}, Control::Plain, {u"/bin/bash"_s, u"/bin/zsh"_s, u"/bin/fish"_s}}},
                    [](User &user, const yaml::Node &node, const Field &, schema::Binder &) {
                        static const QRegularExpression path(uR"(\A((/[\w.+-]+)+|ENC\[\S+\]|([a-z]*sh))\z)"_s);
                        const QRegularExpressionMatch match = path.match(node.text());
                        user.shell = (match.hasCaptured(3) ? u"/bin/"_s : QString()) + match.captured();
                    })
            // The rule user.until reports a value that is not a day.
            .custom({.name = u"until"_s, .mayBeEncrypted = false, .effect = Effect::Identity,
                     .doc = Say::tr("The last day of the login, such as 2027-06-30. When that day ends in UTC, each instance ends the "
                                    "login and its sessions by itself. The home is kept."),
                     .form = {Say::tr("Last day"), Section::Access, 0, {}, Control::Date}},
                    [](User &user, const yaml::Node &node, const Field &, schema::Binder &) {
                        user.until = LastDay::parse(node.text()).value_or(QDate());
                    })
            .add(&User::movedFrom, {.name = u"moved_from"_s, .type = FieldType::TextList, .effect = Effect::Identity,
                                    .doc = Say::tr("Earlier names. The account and its home are renamed, and keep their files."),
                                    .form = {Say::tr("Former names")}})
            .add(&User::isServiceAccount, {.name = u"is_service_account"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                           .effect = Effect::Documentation, .doc = Say::tr("Marks an account that is used for automation."),
                                           .form = {Say::tr("Service account")}})
            .add(&User::isEnabled, {.name = u"is_enabled"_s, .type = FieldType::Boolean, .defaultText = u"true"_s,
                                    .effect = Effect::Identity, .doc = Say::tr("A disabled user gets no account. Live updates also revoke it on running instances."),
                                    .form = {Say::tr("Has an account"), Section::Access}})
            .add(&User::managed, {.name = u"managed"_s, .type = FieldType::Boolean, .effect = Effect::Identity,
                                  .doc = Say::tr("Set to false if another system creates the account."),
                                  .form = {Say::tr("Managed here")}});
        return d.done();
    }();
    return kind;
}

} // namespace csis::model
