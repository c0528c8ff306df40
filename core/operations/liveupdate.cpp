// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/liveupdate.h"

#include "core/aws/addresses.h"
#include "core/aws/launchscripts.h"
#include "core/aws/storagetype.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

QString inBase64(const QString &text)
{
    return QString::fromLatin1(text.toUtf8().toBase64());
}

QString doneLine(qsizetype task)
{
    return u"csis-done %1"_s.arg(task);
}

QString accountsCommand(const QString &action, const aws::AccountList &accounts)
{
    return u"csis-accounts %1 <<'END'\n%2END\n"_s.arg(action, aws::textOf(accounts.entries()));
}

QString growCommand(const QString &mountPoint, int size)
{
    return u"grow %1 %2\n"_s.arg(aws::singleQuoted(mountPoint), QString::number(size));
}

} // namespace

LiveUpdate::LiveUpdate(const config::Configuration &configuration, const meta::MetaState &meta,
                       const aws::InstanceView &view, const meta::InstanceContents &known,
                       const QString &launchScript)
    : m_configuration(configuration), m_view(view), m_known(known)
{
    lifecycle::InstanceUpdates updates(configuration, meta);
    m_declared = updates.declared(view, known);
    const QStringList storages = updates.compare(view, known).storages;
    // A full root volume would keep the accounts from being changed.
    if (const QString root = meta::InstanceContents::rootVolume; storages.contains(root))
        m_tasks.append({Task::Kind::FileSystem, growCommand(root, updates.declaredSize(view, root)), root});
    if (const std::optional<aws::AccountList> accounts = updates.declaredAccounts(view, known))
        addAccounts(*accounts, launchScript);
    for (const aws::MountView &mount : view.mounts) {
        if (storages.contains(mount.storage))
            addMount(meta, mount, updates.declaredSize(view, mount.storage));
    }
    if (view.firstBoot && m_declared.fetchesAccounts)
        m_tasks.append({Task::Kind::FetchCheck, aws::prerequisiteScript(view.firstBoot->osType, {}) +
                                                    u"\nneed curl curl\ncsis-accounts fetch >/dev/null"_s});
}

void LiveUpdate::addAccounts(const aws::AccountList &accounts, const QString &launchScript)
{
    m_tasks.append({Task::Kind::Accounts,
                    aws::accountsProgramInstaller() + u'\n' +
                        accountsCommand(u"adopt"_s, aws::AccountList::fromLaunchScript(launchScript)) +
                        accountsCommand(u"apply"_s, accounts)});
}

void LiveUpdate::addMount(const meta::MetaState &meta, const aws::MountView &mount, int size)
{
    // A run of the instances alone does not resize the volume, so its file system has to wait.
    const int applied = meta.storageState.value(mount.storage).facts.value(u"size"_s).toInt();
    const bool canGrow = size > 0 && (applied == 0 || applied == size);
    if (size > 0 && !canGrow)
        m_declared.fileSystems[mount.storage].size = m_known.fileSystems.value(mount.storage).size;

    const aws::StorageType &type = aws::StorageType::of(mount.type);
    const QString point = aws::singleQuoted(mount.mountPoint);
    QStringList lines{u"GID=%1"_s.arg(m_view.identity ? m_view.identity->gid : 0)};
    if (m_view.identity && m_view.identity->byReference)
        lines.append(
            u"GID=$(getent group %1 | cut -d: -f3) || fail 'the instance does not know its group'"_s.arg(
                aws::singleQuoted(m_view.group)));
    if (m_view.firstBoot)
        lines.append(aws::prerequisiteScript(m_view.firstBoot->osType, {mount.type}));
    const meta::ResourceRecord record = meta::Resources(meta).find(aws::storagesKind, mount.storage);
    for (const aws::MountVariable &variable : type.mountVariables(m_view, mount)) {
        const QString adopted = variable.part == type.dataAddress()
                                    ? m_configuration.storage(mount.storage)->fileSystemId
                                    : QString();
        const QString id = record.parts.value(variable.part, adopted);
        lines.append(id.isEmpty()
                         ? u"fail "_s +
                               aws::singleQuoted(u"meta-state has no ID for storage %1; apply it first"_s.arg(
                                   mount.storage))
                         : variable.name + u'=' + aws::singleQuoted(id));
    }
    if (!type.mountFunctions().isEmpty())
        lines.append(u"prepare_mount "_s + point);
    lines << u"mkdir -p "_s + point << aws::textOf(type.mountCommands(m_view, mount));
    // Mounting again would reset the owner and mode of the group's directory.
    const auto present = m_known.fileSystems.constFind(mount.storage);
    if (present != m_known.fileSystems.cend() && (present->volume.isEmpty() || present->volume == record.id))
        lines = {u":"_s};
    m_tasks.append({Task::Kind::FileSystem,
                    lines.join(u'\n') + u'\n' + (canGrow ? growCommand(mount.mountPoint, size) : QString()),
                    mount.storage});
}

QString LiveUpdate::script() const
{
    QStringList functions;
    for (const QString &name : {u"mounting"_s, u"mount-ebs"_s, u"mount-efs"_s, u"live-storage"_s})
        functions.append(aws::launchFunctions(name));
    QStringList lines{u"FUNCTIONS="_s + inBase64(functions.join(u'\n')),
                      aws::launchFunctions(u"live-runner"_s)};
    for (qsizetype i = 0; i < m_tasks.size(); ++i)
        lines.append(u"run %1 && echo '%2'"_s.arg(inBase64(m_tasks[i].commands), doneLine(i)));
    return lines.join(u'\n') + u"\nexit 0\n"_s;
}

LiveUpdate::Outcome LiveUpdate::outcome(const QString &output) const
{
    const QStringList lines = output.split(u'\n');
    Outcome outcome{m_known};
    for (qsizetype i = 0; i < m_tasks.size(); ++i) {
        const Task &task = m_tasks[i];
        const bool isDone = lines.contains(doneLine(i));
        if (task.kind == Task::Kind::FetchCheck)
            outcome.contents.fetchesAccounts = isDone;
        else if (!isDone)
            outcome.hasFailed = true;
        else if (task.kind == Task::Kind::Accounts)
            outcome.contents.accounts = m_declared.accounts;
        else
            outcome.contents.fileSystems.insert(task.storage, m_declared.fileSystems.value(task.storage));
    }
    return outcome;
}

} // namespace csis::operations
