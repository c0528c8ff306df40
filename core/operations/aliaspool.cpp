// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/aliaspool.h"

#include "core/aws/instanceroot.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

bool isFree(const QByteArray &line)
{
    const QByteArray name = line.trimmed();
    return !name.isEmpty() && !name.startsWith('#');
}

struct Launch {
    QString instance;
    QString hostname;
    bool mayApply = false;
};

// The durable machines that a run of these options makes.
QList<Launch> launches(const config::Configuration &configuration, const meta::MetaState &meta, const lifecycle::RunOptions &options)
{
    QList<Launch> list;
    if (!options.lifecycles.contains(lifecycle::Lifecycle::InstanceImage))
        return list;
    const aws::Scope scope{.configuration = configuration, .meta = meta, .runId = options.runId, .dryRun = options.dryRun,
                           .onlyRuntime = options.onlyRuntime, .applyRuntime = options.applyRuntime, .overlays = options.overlays,
                           .onlyBuilders = options.onlyBuilders};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        if (!runtime || !scope.includes(*owner.builder, runtime->name))
            continue;
        const bool mayApply = scope.mayApply(configuration.settings.config.applyInstances, *owner.builder, runtime->name);
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            const aws::InstanceView view = views.of(*instance);
            if (!view.ephemeral && (!view.launched || view.replaced))
                list.append({view.name, view.hostname, mayApply});
        }
    }
    return list;
}

} // namespace

Draw drawAliases(const config::Configuration &configuration, const meta::MetaState &meta, const lifecycle::RunOptions &options, bool applies,
                 const QString &at)
{
    Draw draw;
    draw.pool = meta.aliasPool;
    if (draw.pool.isNull())
        return draw;
    QList<QByteArray> lines = draw.pool.split('\n');
    qsizetype next = 0;
    for (const Launch &launch : launches(configuration, meta, options)) {
        while (next < lines.size() && !isFree(lines[next]))
            ++next;
        if (next == lines.size()) {
            draw.notes.append(u"Instance %1: the alias pool is EMPTY; launching %2 without an alias (append names to aliases.txt to refill it)"_s.arg(
                launch.instance, launch.hostname));
            continue;
        }
        const QString alias = QString::fromUtf8(lines[next]).trimmed();
        if (options.dryRun || !applies || !launch.mayApply) {
            draw.notes.append(u"Instance %1: would take alias '%2' from the pool for %3 (%4)"_s.arg(
                launch.instance, alias, launch.hostname, options.dryRun ? u"dry run"_s : u"this run cannot launch it; nothing drawn"_s));
            ++next;
            continue;
        }
        lines[next++] = u"# %1  -- instance %2 as %3 %4 run %5"_s.arg(alias, launch.instance, launch.hostname, at, options.runId).toUtf8();
        draw.drawn.append({launch.instance, alias, launch.hostname});
        draw.notes.append(u"Instance %1: took alias '%2' from the pool for %3 (spent; it goes back if the machine is not launched)"_s.arg(
            launch.instance, alias, launch.hostname));
    }
    draw.pool = lines.join('\n');
    return draw;
}

QByteArray withReturned(const meta::MetaState &meta, const QList<DrawnAlias> &drawn, const QString &run)
{
    QList<QByteArray> lines = meta.aliasPool.split('\n');
    for (const DrawnAlias &one : drawn) {
        const meta::LaunchParameters launched = meta.launchParams.value(one.instance);
        if (launched.launched && launched.alias == one.alias)
            continue;
        const QByteArray begin = u"# %1  -- instance %2 as "_s.arg(one.alias, one.instance).toUtf8();
        const QByteArray end = " run " + run.toUtf8();
        for (QByteArray &line : lines) {
            if (line.startsWith(begin) && line.trimmed().endsWith(end))
                line = one.alias.toUtf8();
        }
    }
    return lines.join('\n');
}

} // namespace csis::operations
