// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/rootmodules.h"

#include "core/lifecycle/runscope.h"
#include "core/meta/applied.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

const model::Builder *builderOfRoot(const config::Configuration &project, const lifecycle::Root &root)
{
    using enum config::BuilderClass;
    return project.builder(root.lifecycle == "storage"_L1    ? Storage
                           : root.lifecycle == "identity"_L1 ? Group
                                                             : Instance,
                           root.name);
}

} // namespace

const RootModule *RootModules::find(const model::ItemRef &builder) const
{
    const auto found = std::ranges::find(list, builder, &RootModule::builder);
    return found == list.end() ? nullptr : &*found;
}

QStringList RootModules::affectedBy(const model::ItemRef &item) const
{
    const auto hasLine = [&](const lifecycle::EmittedFile &file) {
        return std::ranges::any_of(file.provenance,
                                   [&](const terraform::PlacedSpan &span) { return span.item == item; });
    };
    QStringList names;
    for (const RootModule &one : list) {
        if (std::ranges::any_of(one.files, hasLine))
            names.append(one.root.name);
    }
    return names;
}

RootModules rootModulesOf(const rules::Verdict &verdict, const RootModules &before)
{
    if (!verdict.emitted)
        return before;
    const config::Configuration &project = *verdict.loaded.configuration;
    RootModules made;
    made.basis = verdict.tree.files.value(u"meta-state/"_s + meta::file::applied) + '\n' +
                 (verdict.run.overlays + QStringList{verdict.run.applyRuntime}).join(u'\n').toUtf8();
    for (const lifecycle::Root &root : verdict.emission.roots) {
        const model::Builder *builder = builderOfRoot(project, root);
        if (!builder)
            continue;
        const auto *runtime =
            project.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime);
        RootModule one{.root = root,
                       .builder = builder->ref(),
                       .region = runtime && !root.runtime.isEmpty() ? runtime->region : QString(),
                       .changes =
                           int(std::ranges::count(verdict.pending.items, root.name, &pending::Pending::root)),
                       .isInRun = lifecycle::isInRun(project, verdict.run, root.name),
                       .files = lifecycle::filesOf(verdict.emission, root)};
        if (made.basis != before.basis)
            one.unedited = one.files;
        else if (const RootModule *earlier = before.find(one.builder))
            one.unedited = earlier->unedited;
        one.isEdited = !std::ranges::equal(one.files, one.unedited, {}, &lifecycle::EmittedFile::bytes,
                                           &lifecycle::EmittedFile::bytes);
        made.list.append(std::move(one));
    }
    return made;
}

} // namespace csis::shell
