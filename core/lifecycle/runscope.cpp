// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/runscope.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/lifecycle/sandboxed.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

bool includesBuilder(const config::Configuration &project, const RunOptions &run,
                     const model::Builder &builder)
{
    static const meta::MetaState none;
    const aws::Scope scope{.configuration = project,
                           .meta = none,
                           .onlyRuntime = run.onlyRuntime,
                           .applyRuntime = run.applyRuntime,
                           .onlyBuilders = run.onlyBuilders};
    const model::AwsRuntime *runtime = aws::runtimeOf(project, builder);
    return scope.includes(builder, runtime ? runtime->name : QString());
}

} // namespace

bool isInRun(const config::Configuration &project, const RunOptions &run, const QString &root)
{
    using config::BuilderClass;
    for (const auto &[kind, lifecycle] : {std::pair(BuilderClass::Storage, Lifecycle::Storage),
                                          {BuilderClass::Instance, Lifecycle::InstanceImage},
                                          {BuilderClass::Group, Lifecycle::Identity}}) {
        if (const model::Builder *builder = project.builder(kind, root))
            return run.lifecycles.contains(lifecycle) && includesBuilder(project, run, *builder);
    }
    return !run.isScoped();
}

bool isInRun(const config::Configuration &project, const RunOptions &run, const model::ItemRef &item,
             const QString &root)
{
    return (item.kind != aws::instancesKind && item.kind != aws::storagesKind) || isInRun(project, run, root);
}

QString applyKeyOf(const Root &root)
{
    return root.lifecycle == "storage"_L1    ? u"apply_storage"_s
           : root.lifecycle == "identity"_L1 ? u"apply_identity"_s
                                             : u"apply_instances"_s;
}

Emission PreviewEmitter::emit(const config::Configuration &project, const meta::MetaState &meta,
                              const RunOptions &run)
{
    RunOptions unscoped = run;
    unscoped.onlyRuntime = unscoped.applyRuntime = QString();
    unscoped.onlyBuilders.clear();
    Emission whole = m_whole.emit(project, meta, unscoped);
    if (!run.isScoped())
        return whole;
    Emission scoped = m_scoped.emit(project, meta, run);
    QList<EmittedFile> others;
    for (const Root &root : std::exchange(scoped.roots, whole.roots)) {
        if (const auto same = std::ranges::find(scoped.roots, root.folder, &Root::folder);
            same != scoped.roots.end())
            *same = root;
    }
    for (const EmittedFile &file : whole.files) {
        if (!scoped.file(file.path))
            others.append(file);
    }
    scoped.files += others;
    std::ranges::sort(scoped.files, {}, &EmittedFile::path);
    return scoped;
}

QList<EmittedFile> filesOf(const Emission &emission, const Root &root)
{
    const QString prefix = root.folder + u'/';
    QList<EmittedFile> files;
    for (auto file = std::ranges::lower_bound(emission.files, prefix, {}, &EmittedFile::path);
         file != emission.files.end() && file->path.startsWith(prefix); ++file)
        files.append(*file);
    return files;
}

QString appliedCopyFolder(bool isSandbox, const QString &root, const QString &runId)
{
    return u"%1/applied/%2/%3"_s.arg(isSandbox ? QString(sandboxFolder) : u".csis"_s, root, runId);
}

} // namespace csis::lifecycle
