// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/instancekeys.h"

#include "core/base/names.h"
#include "core/model/describecommon.h"
#include "core/model/sshranges.h"
#include "core/schema/scalars.h"
#include "core/schema/shorthand.h"
#include "core/yaml/derived.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

constexpr auto noneWord = "none"_L1;

bool saysNone(const QString &text)
{
    return text.trimmed().toLower() == noneWord;
}

bool meansOff(const QString &text)
{
    return !schema::booleanWord(text).value_or(true) || text.trimmed().toLower() == "never"_L1;
}

schema::Expansion expandOff(const yaml::Node &scalar)
{
    return meansOff(scalar.text()) ? yaml::derivedScalar(scalar, noneWord) : yaml::Node();
}

schema::Expansion expandHome(const yaml::Node &scalar)
{
    if (scalar.style() == yaml::Style::Plain && scalar.tag().isEmpty() &&
        schema::lookOf(scalar.text()) == schema::Look::Boolean && !meansOff(scalar.text()))
        return std::unexpected(schema::ShorthandError{
            Say::tr("the name of a storage (in csis.yaml, omit it to get a home volume)")});
    return expandOff(scalar);
}

// A package's name has no comma.
schema::Expansion expandPackages(const yaml::Node &scalar)
{
    static const QRegularExpression list(uR"(\A[\w.+-]+( *, *[\w.+-]+)+\z)"_s);
    if (!list.match(scalar.text()).hasMatch())
        return {};
    QList<yaml::Node> names;
    for (const QString &name : scalar.text().split(u','))
        names.append(yaml::derivedScalar(scalar, name.trimmed()));
    return yaml::derivedList(scalar, names);
}

schema::Expansion expandRanges(const yaml::Node &scalar)
{
    if (!scalar.text().contains(u','))
        return expandOff(scalar);
    QList<yaml::Node> ranges;
    for (const QString &range : scalar.text().split(u','))
        ranges.append(yaml::derivedScalar(scalar, range.trimmed()));
    return yaml::derivedList(scalar, ranges);
}

schema::Expansion expandUpdates(const yaml::Node &scalar)
{
    return schema::booleanWord(scalar.text()).value_or(false) ? yaml::derivedScalar(scalar, u"security"_s)
                                                              : expandOff(scalar);
}

QString checkIdleStop(const QString &name, const QString &value)
{
    constexpr int shortest = 10;
    constexpr int longest = 30 * 24 * 60;
    if (saysNone(value) || (minutesOf(value) >= shortest && minutesOf(value) <= longest))
        return {};
    return Say::tr("instance '%1': idle_stop must be a time from 10m to 30d, such as 45m or 2h, but is '%2'")
        .arg(name, value);
}

// apt takes a trailing `-` as a request to remove, and the reconciler takes a file extension as a download.
QString checkPackage(const QString &name, const QString &value)
{
    static const QRegularExpression package(uR"(\A\w[\w.+-]{0,99}(?<!-|\.zip|\.deb|\.rpm)\z)"_s);
    if (package.match(value).hasMatch())
        return {};
    return Say::tr("instance '%1': '%2' is not the name of one package. List each name by itself, without "
                   "a version; use `userdata` for anything else.")
        .arg(name, value);
}

QString checkSecretName(const QString &name, const QString &value)
{
    static const QRegularExpression secret(uR"(\A(?!accounts/)[\w.-]+(/[\w.-]+)*\z)"_s);
    if (secret.match(value).hasMatch())
        return {};
    return Say::tr("instance '%1': '%2' is not the name of a secret. Write what follows /csis/ROLE/ in the "
                   "parameter's name, such as db-password.")
        .arg(name, value);
}

QString checkSshFrom(const QString &name, const QString &value)
{
    return saysNone(value) ? QString() : checkSshRange(name, value);
}

QString checkMountRoot(const QString &name, const QString &value)
{
    return value.startsWith(u'/')
               ? QString()
               : Say::tr("instance '%1': mount_root must be an absolute path, such as /mnt").arg(name);
}

} // namespace

void describeDailyUse(schema::Describe<Instance> &d)
{
    static const schema::Shorthand off{.expand = expandOff,
                                       .doc = Say::tr("`none` or `false` turns it off."),
                                       .words = {noneWord, u"false"_s}};
    static const schema::Shorthand home{.expand = expandHome, .doc = off.doc, .words = off.words};
    static const schema::Shorthand packages{
        .expand = expandPackages, .doc = Say::tr("Names with commas between them need no brackets.")};
    static const schema::Shorthand ranges{
        .expand = expandRanges, .doc = off.doc, .words = {anywhereWord, noneWord}};
    static const schema::Shorthand updates{.expand = expandUpdates,
                                           .doc = Say::tr("`true` and `false` are accepted too."),
                                           .words = {u"true"_s, u"false"_s}};
    d.add(&Instance::mountRoot,
          {.name = u"mount_root"_s,
           .doc = Say::tr("A storage without a `mount_point` is mounted in this directory, under its name."),
           .check = checkMountRoot,
           .form = {Say::tr("Mount directory")}})
        .add(&Instance::home,
             {.name = u"home"_s,
              .type = FieldType::Reference,
              .refersTo = u"storages"_s,
              .doc = Say::tr("The storage that holds the home directories, so that they survive a "
                             "replacement."),
              .shorthand = &home,
              .synonyms = {u"homes"_s, u"home_volume"_s},
              .form = {Say::tr("Home directories"), Section::Storage}})
        .custom({.name = u"users"_s,
                 .type = FieldType::ReferenceList,
                 .refersTo = u"users"_s,
                 .doc = Say::tr("The members who get an account, besides the administrators. By default, "
                                "the whole group."),
                 .synonyms = {u"members"_s, u"owner"_s},
                 .form = {Say::tr("Limit to these users"), Section::Access}},
                [](Instance &instance, const yaml::Node &node, const Field &field, schema::Binder &binder) {
                    binder.read(instance.users.emplace(), node, field);
                })
        .add(&Instance::admins,
             {.name = u"admins"_s,
              .type = FieldType::ReferenceList,
              .refersTo = u"users"_s,
              .doc = Say::tr("The members who get an account with sudo on this instance alone."),
              .synonyms = {u"sudo"_s, u"sudoers"_s, u"administrators"_s},
              .form = {Say::tr("Sudo on this instance"), Section::Access}})
        .object(
            &Instance::limits,
            {.name = u"limits"_s,
             .type = FieldType::Object,
             .doc = Say::tr("What each person can use of the instance. Lowering a limit deletes nothing."),
             .form = {Say::tr("Limits per person"), Section::Access, Traits::Permanent}},
            limitsKind)
        .add(&Instance::secrets,
             {.name = u"secrets"_s,
              .type = FieldType::TextList,
              .mayBeEncrypted = false,
              .doc = Say::tr("Names of parameters under /csis/ROLE/ that it can read, besides those in its "
                             "`userdata`. An instance that does not name such a parameter cannot read it."),
              .check = checkSecretName,
              .form = {.label = Say::tr("Secrets in Parameter Store"), .control = schema::Control::Words}})
        .add(&Instance::internet,
             {.name = u"internet"_s,
              .type = FieldType::Boolean,
              .defaultText = u"false"_s,
              .mayBeEncrypted = false,
              .doc = Say::tr("Gives it a public address for outbound traffic. No port is opened."),
              .synonyms = {u"public_ip"_s, u"public_address"_s, u"associate_public_ip_address"_s},
              .form = {Say::tr("Internet access"), Section::Access}})
        .custom(
            {.name = sshFromKey,
             .type = FieldType::TextList,
             .mayBeEncrypted = false,
             .doc = Say::tr("Opens SSH to these address ranges, such as 192.0.2.0/24, or to `anywhere`, and "
                            "gives it a fixed address. Its users then need only their SSH key."),
             .check = checkSshFrom,
             .shorthand = &ranges,
             .synonyms = {u"ssh"_s, u"allow_ssh"_s, u"ssh_cidr"_s, u"ssh_cidrs"_s},
             .form = {.label = Say::tr("Open SSH to"),
                      .section = Section::Access,
                      .control = schema::Control::Words}},
            [](Instance &instance, const yaml::Node &node, const Field &field, schema::Binder &binder) {
                QStringList entries;
                binder.read(entries, node, field);
                instance.sshFrom = sshRanges(entries);
            })
        .add(&Instance::packages,
             {.name = u"packages"_s,
              .type = FieldType::TextList,
              .mayBeEncrypted = false,
              .doc = Say::tr("Packages of the distribution to install. None is ever uninstalled."),
              .check = checkPackage,
              .shorthand = &packages,
              .synonyms = {u"install"_s, u"software"_s},
              .form = {.label = Say::tr("Packages"),
                       .section = Section::Software,
                       .control = schema::Control::Words}})
        .add(&Instance::docker, {.name = u"docker"_s,
                                 .type = FieldType::Boolean,
                                 .defaultText = u"false"_s,
                                 .mayBeEncrypted = false,
                                 .doc = Say::tr("Installs Docker, and lets every user of the instance use "
                                                "it. That is as good as root access."),
                                 .form = {Say::tr("Docker (root access)"), Section::Software}})
        .custom({.name = u"updates"_s,
                 .type = FieldType::Choice,
                 .defaultText = u"security"_s,
                 .choices = {noneWord, u"security"_s},
                 .mayBeEncrypted = false,
                 .doc = Say::tr("With security, it installs security updates after each start and daily. It "
                                "never reboots for them. The default is none for an instance without a stock "
                                "image, live updates or a known route to its repositories."),
                 .shorthand = &updates,
                 .synonyms = {u"auto_update"_s, u"security_updates"_s},
                 .form = {Say::tr("Automatic updates"), Section::Software}},
                [](Instance &instance, const yaml::Node &node, const Field &field, schema::Binder &binder) {
                    QString choice;
                    binder.read(choice, node, field);
                    instance.securityUpdates = choice == "security"_L1;
                })
        .custom({.name = u"idle_stop"_s,
                 .mayBeEncrypted = false,
                 .doc = Say::tr("It stops after this long without work, such as 45m or 2h."),
                 .check = checkIdleStop,
                 .shorthand = &off,
                 .synonyms = {u"auto_stop"_s, u"autostop"_s, u"idle_timeout"_s, u"idle"_s},
                 .form = {Say::tr("Stop when idle for"),
                          Section::Schedule,
                          Traits::Permanent,
                          {},
                          Control::Plain,
                          {u"none"_s, u"30m"_s, u"1h"_s, u"2h"_s, u"4h"_s, u"8h"_s}}},
                [](Instance &instance, const yaml::Node &node, const Field &field, schema::Binder &binder) {
                    QString text;
                    binder.read(text, node, field);
                    instance.idleMinutes = minutesOf(text);
                });
}

yaml::Node homeAttachment(const Instance &instance)
{
    const yaml::Node home = instance.node.find(u"home");
    return yaml::derivedMapping(home, u"name"_s, home);
}

void addImpliedMounts(Instance &instance)
{
    // An emptied list must not open the instance to everyone.
    if (!instance.users && instance.node.entry(u"users"))
        instance.users.emplace();
    for (StorageMapping &mount : instance.storages) {
        if (!instance.mountRoot.isEmpty() && !mount.node.find(u"mount_point").isScalar())
            mount.mountPoint = QDir::cleanPath(instance.mountRoot + u'/' + safeName(mount.storage));
    }
    if (!instance.home.isEmpty() && !saysNone(instance.home))
        instance.storages.append({.storage = instance.home,
                                  .mountPoint = homeMountPoint,
                                  .node = homeAttachment(instance),
                                  .isHome = true});
}

int minutesOf(const QString &text)
{
    static const QRegularExpression duration(
        uR"(\A(?:(\d{1,3})\s*d(?:ays?)?)?\s*(?:(\d{1,4}(?:\.\d+)?)\s*h(?:ours?|rs?)?)?\s*(?:(\d{1,6})\s*m(?:in(?:ute)?s?)?)?\z)"_s);
    const QRegularExpressionMatch match = duration.match(text.trimmed().toLower());
    return (match.captured(1).toInt() * 24 * 60) + qRound(match.captured(2).toDouble() * 60) +
           match.captured(3).toInt();
}

QString idleStopValue(int minutes)
{
    if (minutes == 0)
        return noneWord;
    return minutes % 60 == 0 ? u"%1h"_s.arg(minutes / 60) : u"%1m"_s.arg(minutes);
}

bool isArmType(const QString &machineType)
{
    static const QRegularExpression graviton(uR"(\A(a1\.|[a-z]+\d+g|p\d+e-gb))"_s);
    return graviton.match(machineType).hasMatch();
}

} // namespace csis::model
