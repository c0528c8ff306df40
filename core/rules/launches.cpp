// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What a launched machine was given does not change under it.
#include "core/aws/instanceviews.h"
#include "core/base/plainmessage.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// Equal, or what is declared is what was recorded with some mounts gone.
bool mountsAllowed(const QList<meta::LaunchMount> &recorded, const QList<meta::LaunchMount> &declared, bool isLive)
{
    if (isLive) { // a mount may also be added
        return std::ranges::all_of(declared, [&](const meta::LaunchMount &mount) {
            return recorded.contains(mount) || !std::ranges::contains(recorded, mount.storage, &meta::LaunchMount::storage);
        });
    }
    qsizetype at = 0;
    for (const meta::LaunchMount &mount : recorded) {
        if (at < declared.size() && mount == declared[at])
            ++at;
    }
    return at == declared.size();
}

struct Changed {
    QString parameter; ///< as recorded
    QString key;       ///< of the instance, where the change was made
};

// Encrypted values are compared by what is in them: encrypting anew changes nothing.
meta::LaunchParameters cleared(meta::LaunchParameters recorded, const secrets::Opened *opened)
{
    if (!opened)
        return recorded;
    recorded.userdata = opened->clear(recorded.userdata);
    for (meta::LaunchMount &mount : recorded.mounts)
        mount.mountPoint = opened->clear(mount.mountPoint);
    return recorded;
}

// Earlier versions read the shell's `${#...#}` as a template comment and recorded the text without it.
bool sameUserdata(const QString &recorded, QString declared)
{
    static const QRegularExpression eaten(uR"((?<=\$)\{#.*?#\})"_s, QRegularExpression::DotMatchesEverythingOption);
    return recorded == declared || recorded == declared.remove(eaten);
}

QList<Changed> changes(const meta::LaunchParameters &recorded, const meta::LaunchParameters &declared, bool isLive)
{
    QList<Changed> changed;
    const auto compare = [&](bool same, const QString &parameter, const QString &key) {
        if (!same)
            changed.append({parameter, key});
    };
    compare(recorded.alias == declared.alias, u"alias"_s, u"name"_s);
    compare(recorded.enrollment == declared.enrollment, u"enrollment"_s, u"image"_s);
    compare(recorded.ephemeral == declared.ephemeral, u"ephemeral"_s, u"ephemeral"_s);
    compare(recorded.group == declared.group, u"group"_s, u"image"_s);
    // A record that says nothing of the name is from before names were recorded.
    compare(recorded.hostname.isEmpty() || recorded.hostname == declared.hostname, u"hostname"_s, u"name"_s);
    compare(recorded.identityType == declared.identityType, u"identity_type"_s, u"image"_s);
    compare(recorded.image == declared.image, u"image"_s, u"image"_s);
    compare(mountsAllowed(recorded.mounts, declared.mounts, isLive), u"mounts"_s, u"storages"_s);
    compare(recorded.session == declared.session, u"session"_s, u"name"_s);
    compare(sameUserdata(recorded.userdata, declared.userdata), u"userdata"_s, u"userdata"_s);
    return changed;
}

void judgeLaunched(const Subject &subject, Findings &findings)
{
    if (subject.meta.launchParams.isEmpty())
        return;
    const aws::Scope scope{.configuration = subject.configuration, .meta = subject.meta, .runId = {}, .dryRun = subject.dryRun};
    for (const model::Instance &instance : subject.configuration.instances) {
        const auto recorded = subject.meta.launchParams.constFind(instance.name);
        if (recorded == subject.meta.launchParams.constEnd() || !recorded->launched)
            continue;
        const auto *builder = subject.configuration.builderAs<model::TofuInstanceBuilder>(config::BuilderClass::Instance, instance.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(subject.configuration, *builder) : nullptr;
        if (!runtime)
            continue; // realised elsewhere
        const aws::InstanceView view = aws::viewOf(scope, instance, *runtime);
        if (view.replaced)
            continue; // the machine that comes may differ
        aws::InstanceRootView root;
        root.runtime = aws::viewOf(*runtime);
        const meta::LaunchParameters before = cleared(*recorded, subject.configuration.opened.get());
        const meta::LaunchParameters now = aws::launchParameters(root, view, {}, {});
        const QList<Changed> changed = changes(before, now, view.isLive);
        if (changed.isEmpty())
            continue;
        QStringList parameters;
        for (const Changed &one : changed)
            parameters.append(one.parameter);
        QString advice;
        if (parameters == QStringList{u"mounts"_s})
            advice = changes(before, now, true).isEmpty() ? u". To keep the instance, set `config.live_updates: true`"_s
                                                          : u". To keep the instance, detach the storage, apply, and attach it again with live updates"_s;
        const QString run = recorded->launchedRun.isEmpty() ? recorded->run : recorded->launchedRun;
        setPlainMessage(findings.add(instance.ref(), changed.first().key,
                                     u"instance '%1' was launched (run %2) and its launch parameters changed (%3); launch parameters are "
                                     "immutable after launch -- replace the instance (upgrade instance, or decommission and redeclare) (N26)"_s
                                         .arg(instance.name, run, parameters.join(u", "_s)) + advice),
                        u"Instance '%1' is already launched, so these settings cannot change: %2. Undo the edit, or replace the instance"_s
                                .arg(instance.name, parameters.join(u", "_s)) + advice + u'.');
    }
}

} // namespace

QList<Rule> launchRules()
{
    return {
        {u"launch.immutable"_s, Severity::Error, judgeLaunched},
    };
}

} // namespace csis::rules
