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

Remedy Remedies::reboot(const QString &instance)
{
    return forTask(task::reboot, Remedy::command(tr("Restart %1").arg(instance), {u"reboot"_s, instance}),
                   instance);
}

Remedy Remedies::connect(const QString &instance)
{
    return forTask(task::connect,
                   Remedy::command(tr("Connect to %1").arg(instance), {u"connect"_s, instance}), instance);
}

Remedy Remedies::replace(const QString &instance)
{
    return forTask(task::replace, Remedy::command(tr("Replace %1").arg(instance), {u"replace"_s, instance}),
                   instance);
}

Remedy Remedies::move(const QString &instance, const QString &zone)
{
    return forTask(task::move,
                   Remedy::command(tr("Move %1 to another zone").arg(instance),
                                   {u"move"_s, instance, u"--zone"_s, zone}),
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

Remedy Remedies::skipAccount()
{
    return Remedy::runAgain(tr("Continue anyway"), {u"--no-readiness-check"_s});
}

Remedy Remedies::accountPolicy()
{
    return forTask(task::show, Remedy::command(tr("Show the permissions to ask for"),
                                               {u"iam-policy"_s, u"--bootstrap"_s}));
}

Remedy Remedies::rolePolicies()
{
    return forTask(task::show,
                   Remedy::command(tr("Show the policies of the roles"), {u"iam-policy"_s, u"--roles"_s}));
}

Remedy Remedies::getChanges()
{
    return forTask(task::getChanges, Remedy::command(tr("Get changes"), {}));
}

Remedy Remedies::sync()
{
    return forTask(task::sync, Remedy::command(tr("Update meta-state"), {u"state"_s, u"sync"_s}));
}

Remedy Remedies::rebuildState()
{
    return Remedy::command(tr("Rebuild the state"), {u"state"_s, u"import"_s});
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

Remedy Remedies::review()
{
    return forTask(task::review, Remedy::command(tr("Review"), {u"apply"_s}));
}

Remedy Remedies::plan()
{
    return forTask(task::plan, Remedy::command(tr("Plan"), {u"plan"_s}));
}

Remedy Remedies::validate()
{
    return forTask(task::validate, Remedy::command(tr("Validate again"), {u"validate"_s}));
}

Remedy Remedies::checkAccount()
{
    return forTask(task::checkAccount,
                   Remedy::command(tr("Check against the account"), {u"validate"_s, u"--account"_s}));
}

Remedy Remedies::checkDrift()
{
    return forTask(task::checkDrift, Remedy::command(tr("Check for drift"), {u"state"_s, u"query"_s}));
}

Remedy Remedies::bake()
{
    return forTask(task::bake, Remedy::command(tr("Bake images"), {u"bake"_s}));
}

Remedy Remedies::registerImage()
{
    return forTask(
        task::registerImage,
        Remedy::command(tr("Register an AMI"), {u"image"_s, u"register"_s, u"NAME"_s, u"--ami"_s, u"AMI"_s}));
}

Remedy Remedies::upgradeParent(const QString &image)
{
    return forTask(task::upgradeParent,
                   Remedy::command(tr("Move an image to a newer parent"), {u"upgrade"_s, u"image"_s, image}));
}

Remedy Remedies::currentAmi(const QString &image)
{
    return forTask(task::currentAmi, Remedy::command(tr("Use the current AMI for new instances"),
                                                     {u"upgrade"_s, u"image"_s, image}));
}

Remedy Remedies::upgradeDefaults()
{
    return forTask(task::upgradeDefaults,
                   Remedy::command(tr("Upgrade the implied values"), {u"upgrade-defaults"_s}));
}

Remedy Remedies::separateFiles()
{
    return forTask(task::separateFiles,
                   Remedy::command(tr("Convert to separate files"), {u"write-defaults"_s}));
}

Remedy Remedies::newProject()
{
    return forTask(task::newProject,
                   Remedy::command(tr("Make this copy a new project"), {u"project"_s, u"new"_s, u"ID"_s}));
}

Remedy Remedies::deleteEverything()
{
    return forTask(task::deleteEverything, Remedy::command(tr("Delete everything"), {u"destroy"_s}));
}

Remedy Remedies::undoPreparation()
{
    return forTask(task::undoPreparation,
                   Remedy::command(tr("Undo the account's preparation"), {u"bootstrap"_s, u"--remove"_s}));
}

Remedy Remedies::restoreSnapshot(const QString &snapshot)
{
    return forTask(task::restoreSnapshot,
                   Remedy::command(tr("Restore a snapshot as a new storage"),
                                   {u"snapshot"_s, u"restore"_s, snapshot, u"--as"_s, u"NAME"_s}));
}

Remedy Remedies::deleteSnapshots()
{
    return forTask(task::deleteSnapshots,
                   Remedy::command(tr("Delete snapshots"), {u"snapshot"_s, u"delete"_s, u"ID"_s}));
}

Remedy Remedies::rollBack()
{
    return forTask(task::chooseInState,
                   Remedy::command(tr("Roll back"), {u"snapshot"_s, u"restore"_s, u"ID"_s, u"--in-place"_s}));
}

Remedy Remedies::memberPolicy(const QString &user)
{
    return forTask(task::show,
                   Remedy::command(tr("Show a user's AWS policy"), {u"iam-policy"_s, u"--member"_s, user}));
}

Remedy Remedies::listSnapshots(const QString &item)
{
    Remedy list = forTask(task::show, Remedy::command(tr("List the snapshots"), {u"snapshot"_s, u"list"_s}));
    if (!item.isEmpty())
        list.arguments.append(item);
    return list;
}

Remedy Remedies::retag(const QString &from, const QString &to)
{
    return forTask(task::retag,
                   Remedy::command(tr("Rename %1 to %2").arg(from, to), {u"stateless"_s, u"mv"_s, from, to}));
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
    sentence = forStudio(sentence);
    return sentence.contains(u'`') ? sentence.replace(code, u"“\\1”"_s) : sentence;
}

} // namespace csis
