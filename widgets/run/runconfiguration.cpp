// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runconfiguration.h"

#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis::run {

RunChoice RunConfiguration::choice(Mode mode) const
{
    return {.lifecycles = lifecycles, .mode = mode, .target = target, .scope = scope};
}

lifecycle::RunOptions RunConfiguration::options() const
{
    lifecycle::RunOptions made;
    for (const QString &name : lifecycles) {
        if (const Result<lifecycle::Lifecycle> one = lifecycle::lifecycleByName(name))
            made.lifecycles.append(*one);
    }
    (scope.appliesRuntime ? made.applyRuntime : made.onlyRuntime) = scope.runtime;
    made.onlyBuilders = scope.builders;
    return made;
}

QStringList RunConfiguration::details() const
{
    QStringList parts;
    if (lifecycles != RunChoice().lifecycles) {
        QStringList labels;
        for (const QString &name : lifecycles)
            labels.append(lifecycleLabel(name));
        parts.append(labels.isEmpty() ? tr("nothing included") : labels.join(u" + "_s));
    }
    if (!scope.runtime.isEmpty())
        parts.append((scope.appliesRuntime ? tr("may apply %1") : tr("%1 only")).arg(scope.runtime));
    if (!scope.builders.isEmpty())
        parts.append(tr("%1 only").arg(scope.builders.join(u", "_s)));
    for (const QString &overlay : overlays)
        parts.append(overlay.section(u'/', -1));
    if (commits && target == Target::Cloud)
        parts.append(tr("commit"));
    return parts;
}

QString RunConfiguration::command() const
{
    QStringList words{u"cs-image-system"_s};
    for (const QString &overlay : overlays)
        words << u"--overlay"_s << overlay;
    words << u"apply"_s << (lifecycles == RunChoice().lifecycles ? QStringList() : lifecycles)
          << scope.arguments();
    if (commits && target == Target::Cloud)
        words << u"--commit"_s;
    words << u"--target"_s << targetName(target);
    for (QString &word : words)
        word = shellQuote(word);
    return words.join(u' ');
}

QVariantMap RunConfiguration::stored() const
{
    return {{u"target"_s, targetName(target)},
            {u"overlays"_s, overlays},
            {u"lifecycles"_s, lifecycles},
            {u"runtime"_s, scope.runtime},
            {u"appliesRuntime"_s, scope.appliesRuntime},
            {u"builders"_s, scope.builders},
            {u"commits"_s, commits}};
}

RunConfiguration RunConfiguration::fromStored(const QVariantMap &stored)
{
    return {.target = stored[u"target"_s] == targetName(Target::Cloud) ? Target::Cloud : Target::Sandbox,
            .overlays = stored[u"overlays"_s].toStringList(),
            .lifecycles = stored[u"lifecycles"_s].toStringList(),
            .scope = {.runtime = stored[u"runtime"_s].toString(),
                      .appliesRuntime = stored[u"appliesRuntime"_s].toBool(),
                      .builders = stored[u"builders"_s].toStringList()},
            .commits = stored[u"commits"_s].toBool()};
}

QString RunConfiguration::lifecycleLabel(const QString &lifecycle)
{
    return lifecycle == "identity"_L1         ? tr("Identity provider")
           : lifecycle == "storage"_L1        ? tr("Storages")
           : lifecycle == "instance-image"_L1 ? tr("Instances")
                                              : lifecycle;
}

} // namespace csis::run
