// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Mount points that would hide files.
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"

#include <QDir>
#include <QVarLengthArray>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

bool isAtOrBelow(const QString &path, const QString &directory)
{
    return path.startsWith(directory) && (path.size() == directory.size() || path[directory.size()] == u'/');
}

bool isSystemDirectory(const QString &path)
{
    static const QStringList directories =
        u"/ /etc /lib /lib64 /opt /tmp /usr /usr/lib /usr/lib64 /usr/libexec /usr/local /usr/share /var /var/lib /var/log /var/tmp"_s
            .split(u' ');
    static const QStringList trees =
        u"/bin /boot /dev /etc/ssh /etc/sudoers.d /etc/systemd /proc /run /sbin /sys /usr/bin /usr/local/sbin /usr/sbin /var/lib/amazon /var/lib/cloud /var/lib/csis /var/lib/dpkg /var/lib/rpm /var/run"_s
            .split(u' ');
    return directories.contains(path) || std::ranges::any_of(trees, std::bind_front(isAtOrBelow, path));
}

bool isMountedStorage(const Facts &facts, const model::Storage *storage, const model::StorageMapping &mount)
{
    if (!storage || !mount.mountPoint.startsWith(u'/'))
        return false;
    const model::StorageTraits *traits = facts.of(*storage).traits;
    return !traits || traits->capability != "s3"_L1;
}

bool isLaunchedWith(const Subject &subject, const model::Instance &instance,
                    const model::StorageMapping &mount)
{
    const meta::LaunchParameters launch = subject.meta.launchParams.value(instance.name);
    const auto &opened = subject.configuration.opened;
    // The reconciler of a new instance refuses to hide them.
    return launch.launched && !subject.meta.pins.pendingReplacements.contains(instance.name) &&
           std::ranges::any_of(launch.mounts, [&](const meta::LaunchMount &recorded) {
               return (opened ? opened->clear(recorded.mountPoint) : recorded.mountPoint) == mount.mountPoint;
           });
}

void checkMountsOf(const Subject &subject, const model::Instance &instance, Findings &findings)
{
    QVarLengthArray<const model::StorageMapping *, 8> earlier;
    for (const auto &[mount, storage] :
         std::views::zip(instance.storages, subject.facts->mounted(instance))) {
        if (!isMountedStorage(*subject.facts, storage, mount))
            continue;
        const auto report = [&](const model::StorageMapping &hidden, const QString &consequence) {
            const yaml::Node key = mount.node.find(u"mount_point");
            Diagnostic &found =
                findings.add(instance, key.isMissing() ? mount.node : key,
                             RuleText::tr("instance '%1': mounting '%2' at '%3' %4")
                                 .arg(instance.name, mount.storage, mount.mountPoint, consequence));
            if (isLaunchedWith(subject, instance, mount) && isLaunchedWith(subject, instance, hidden))
                found.severity = Severity::Warning;
        };
        const QString path = QDir::cleanPath(mount.mountPoint);
        if (isSystemDirectory(path))
            report(
                mount,
                RuleText::tr("hides files that the system needs; use a directory of its own, such as /data"));
        for (const model::StorageMapping *other : std::as_const(earlier)) {
            const QString otherPath = QDir::cleanPath(other->mountPoint);
            // storage.mount-point reports those that are spelled alike.
            if (other->mountPoint != mount.mountPoint && otherPath == path)
                report(*other, RuleText::tr("hides '%1'; give each its own directory").arg(other->storage));
        }
        earlier.append(&mount);
    }
}

void checkHiddenFiles(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances)
        checkMountsOf(subject, instance, findings);
}

} // namespace

QList<Rule> mountRules()
{
    return {
        {u"storage.mount-hides"_s, Severity::Error, checkHiddenFiles},
    };
}

} // namespace csis::rules
