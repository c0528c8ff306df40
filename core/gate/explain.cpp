// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/explain.h"
#include "core/base/placeholders.h"


using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

// What stands behind `prefix` in the first step of an address: "web" of module.instance_web[0].aws_instance.this.
QString labelBehind(const QString &address, QLatin1StringView prefix)
{
    if (!address.startsWith(prefix))
        return {};
    qsizetype end = prefix.size();
    while (end < address.size() && address[end] != u'.' && address[end] != u'[')
        ++end;
    return address.sliced(prefix.size(), end - prefix.size());
}

QString because(const Change &change)
{
    if (change.replacePaths.isEmpty())
        return {};
    return u"It would be replaced because %1 cannot be changed in place. Revert that change to keep it, or "_s.arg(change.replacePaths.join(u", "_s));
}

QString attachmentWords(const QString &instance, const QString &address)
{
    const qsizetype open = address.indexOf(u"[\""_s);
    const QString key = open < 0 ? QString() : address.sliced(open + 2).section(u'"', 0, 0);
    if (key.isEmpty())
        return u"To keep the volume attached, revert the change. To detach it, remove it from the storages of instance '%1'."_s.arg(instance);
    return u"To keep the volume attached, revert the change. To detach it, remove storage '%2' from the storages of "
           "instance '%1'."_s.arg(instance, key);
}

QString destroyWords(const Change &change)
{
    const QString storage = labelBehind(change.address, "module.storage_"_L1);
    const QString instance = labelBehind(change.address, "module.instance_"_L1);
    const QString why = because(change);
    // An address has only a label, in which an underscore can stand for another character of the name.
    const QString label = storage + instance;
    const QString name = label.contains(u'_') ? u"NAME"_s : label;
    const QString kind = storage.isEmpty() ? u"instance"_s : u"storage"_s;
    const QString remove = mentionCommand({u"remove"_s, kind, name});
    if (!storage.isEmpty() && change.replaces()) {
        return (why.isEmpty() ? u"Revert the change to keep it, or "_s : why)
            + u"declare a second storage, copy the data, and then remove storage '%1' with `%2`."_s.arg(storage, remove);
    }
    static const QStringList accessParts{u"aws_efs_mount_target"_s, u"aws_efs_file_system_policy"_s, u"aws_security_group"_s, u"aws_security_group_rule"_s};
    if (!storage.isEmpty() && accessParts.contains(change.type))
        return u"This part of storage '%1' decides who can reach it, so it is removed only with the storage. Revert the change "
               "to its `mount_targets`, its `mount_policy` or the network. An adopted file system keeps its mount targets only with "
               "`mount_targets: create`."_s.arg(storage);
    if (!storage.isEmpty())
        return u"To keep storage '%1' and its data, restore its entry. If you renamed it, use `%2` or list "
               "the old name under `moved_from`. `state: archived` keeps an EBS volume as a snapshot. To delete the storage, "
               "run `%3` or set `state: destroyed`."_s.arg(storage, mentionCommand({u"rename"_s, u"storage"_s, name, u"NEW"_s}), remove);
    if (!instance.isEmpty() && change.type == "aws_volume_attachment"_L1)
        return attachmentWords(instance, change.address);
    if (!instance.isEmpty() && change.replaces()) {
        return (why.isEmpty() ? u"Revert the change to keep it, or "_s : why)
            + u"request the replacement of instance '%1' with `%2`, `upgrade instance` or `image_policy: follow`."_s
                .arg(instance, mentionCommand({u"replace"_s, name}));
    }
    if (!instance.isEmpty())
        return u"To keep instance '%1', revert the change. If you renamed it, use `%2` or `moved_from`. To"
               " terminate it, run `%3`."_s.arg(instance, mentionCommand({u"rename"_s, u"instance"_s, name, u"NEW"_s}), remove);
    if (change.address == "aws_security_group.csis_instances"_L1)
        return u"This security group can only be destroyed with the last instance of its root module."_s;
    return u"Nothing in the configuration requests this destroy. Revert the change to keep the resource, or pass "
           "`--allow-destroy '%1'` to gate-plan."_s.arg(change.address);
}

} // namespace

QString explain(const Change &change)
{
    QStringList words;
    // No --allow-change would unblock it.
    if (change.sanction == Sanction::Refused)
        return destroyWords(change);
    for (const Loss &loss : change.losses) {
        if (loss.lossClass >= LossClass::Exposure && loss.sanctionedBy.isEmpty()) {
            words.append(u"Risk of %1: %2. Revert the change, or run again with `--allow-change '%3=%4'`."_s
                             .arg(lossClassName(loss.lossClass), loss.text, change.address, loss.rule));
        }
    }
    return words.join(u' ');
}

QStringList explain(const Verdict &verdict)
{
    QStringList lines;
    for (const Change &change : verdict.plan.changes) {
        if (const QString words = explain(change); !words.isEmpty())
            lines.append(u"%1: %2"_s.arg(change.address, words));
    }
    return lines;
}

} // namespace csis::gate
