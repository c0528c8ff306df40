// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/accounttext.h"

#include "core/pending/changetext.h"

using namespace Qt::StringLiterals;

namespace csis::pending {

QString AccountText::title(const QString &name)
{
    return name.contains(u'-') ? tr("AWS account of %1").arg(name.section(u'-', 1)) : tr("AWS account");
}

QString AccountText::change(const SettingChange &change)
{
    const QStringList before = entriesOfListValue(change.before);
    const QStringList after = entriesOfListValue(change.after);
    const auto without = [](QStringList entries, const QStringList &others) {
        entries.removeIf([&](const QString &entry) { return others.contains(entry); });
        return entries.join(u", "_s);
    };
    const QString added = change.after == hiddenValue ? hiddenValue : without(after, before);
    const QString removed = change.before == hiddenValue ? hiddenValue : without(before, after);
    const QString &key = change.key;

    QStringList parts;
    if (key == "state"_L1) {
        parts << tr("adds the bucket %1").arg(added);
    } else if (key == "instance_profile"_L1 || key == "backup"_L1 || key == "schedule"_L1) {
        parts << tr("adds the role %1").arg(added);
    } else if (key == "internet"_L1) {
        parts << (after.isEmpty() ? tr("no instance needs this project's endpoints any more")
                                  : tr("instances without it need endpoints, unless their subnet has a route "
                                       "to Systems Manager"));
    } else if (change.consequence == Consequence::Access) {
        if (!added.isEmpty())
            parts << tr("every user of the instances gets %1").arg(added);
        if (!removed.isEmpty())
            parts << tr("the instances lose %1").arg(removed);
    }
    return parts.isEmpty() ? ChangeText::setting(change)
                           : u"%1: %2"_s.arg(ChangeText::key(change), parts.join(u"; "_s));
}

} // namespace csis::pending
