// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/remedies.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis {
namespace {

Remedy forTask(QLatin1StringView name, Remedy remedy, const QString &instance = {})
{
    remedy.task = name;
    remedy.itemKind = instance.isEmpty() ? QString() : u"instances"_s;
    remedy.itemName = instance;
    return remedy;
}

} // namespace

Remedy Remedies::start(const QString &instance)
{
    return forTask(task::start, Remedy::command(tr("Start %1").arg(instance), {u"start"_s, instance}),
                   instance);
}

Remedy Remedies::replace(const QString &instance)
{
    return forTask(task::replace, Remedy::command(tr("Replace %1").arg(instance), {u"replace"_s, instance}),
                   instance);
}

Remedy Remedies::move(const QString &instance)
{
    return forTask(task::move,
                   Remedy::command(tr("Move %1 to another zone").arg(instance),
                                   {u"move"_s, instance, u"--zone"_s, u"ZONE"_s}),
                   instance);
}

Remedy Remedies::upgradeImage(const QString &instance)
{
    return forTask(
        task::upgradeImage,
        Remedy::command(tr("Upgrade the image of %1").arg(instance), {u"upgrade"_s, u"instance"_s, instance}),
        instance);
}

Remedy Remedies::bootMessages(const QString &instance)
{
    return forTask(
        task::show,
        Remedy::command(tr("Show the boot messages of %1").arg(instance), {u"console-log"_s, instance}),
        instance);
}

Remedy Remedies::remove(const QString &kind, const QString &name)
{
    return Remedy::command(tr("Delete %1").arg(name), {u"remove"_s, kind.chopped(1), name});
}

Remedy Remedies::undelete(const QString &kind, const QString &name)
{
    return Remedy::command(tr("Bring %1 back").arg(name), {u"undelete"_s, kind.chopped(1), name});
}

Remedy Remedies::signIn(const QString &profile)
{
    const QString name = profile.isEmpty() ? u"PROFILE"_s : profile;
    return forTask(task::signIn, Remedy::command(tr("Sign in to AWS"), {u"sign-in"_s, name}));
}

Remedy Remedies::prepareAccount()
{
    return {Remedy::Kind::Bootstrap, {u"bootstrap"_s}, tr("Prepare the account")};
}

Remedy Remedies::rolePolicies()
{
    return forTask(task::show,
                   Remedy::command(tr("Show the policies of the roles"), {u"iam-policy"_s, u"--roles"_s}));
}

Remedy Remedies::sync()
{
    return forTask(task::sync, Remedy::command(tr("Update meta-state"), {u"state"_s, u"sync"_s}));
}

Remedy Remedies::upgradeModules()
{
    return forTask(task::upgradeModules,
                   Remedy::command(tr("Upgrade the OpenTofu modules"), {u"upgrade-modules"_s, u"--write"_s}));
}

Remedy Remedies::startSandbox()
{
    return forTask(task::startSandbox, Remedy::command(tr("Start the sandbox"), {u"sandbox"_s, u"start"_s}));
}

Remedy Remedies::resetSandbox()
{
    return forTask(task::resetSandbox, Remedy::command(tr("Reset the sandbox"), {u"sandbox"_s, u"reset"_s}));
}

Remedy Remedies::moveSandboxRecords()
{
    return forTask(task::moveSandboxRecords,
                   Remedy::command(tr("Move old sandbox records"), {u"sandbox"_s, u"move-records"_s}));
}

bool lacksCredentials(const Error &error)
{
    return error.id == "aws.session"_L1 || error.id == "aws.profile"_L1 || error.id == "aws.sign-in"_L1;
}

Advice adviceOf(const Error &error)
{
    return error.advice.isEmpty() && lacksCredentials(error) ? Advice{{}, {Remedies::signIn()}}
                                                             : error.advice;
}

Advice concealedAdvice(Advice advice, const std::function<QString(const QString &)> &conceal)
{
    advice.sentence = conceal(advice.sentence);
    advice.remedies.removeIf([&](const Remedy &remedy) {
        const QString words = remedy.title + u' ' + remedy.arguments.join(u' ');
        return conceal(words) != words;
    });
    return advice;
}

QString withoutCodeMarks(QString sentence)
{
    static const QRegularExpression code(u"`([^`]+)`"_s);
    return sentence.contains(u'`') ? sentence.replace(code, u"“\\1”"_s) : sentence;
}

} // namespace csis
