// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/reviewwarnings.h"

#include "core/meta/applied.h"
#include "core/pending/pendingchanges.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

constexpr auto unrelatedArgument = "unrelated"_L1;

// A new resource is made from its builder and its runtime; an instance also from its images, storages and
// users.
void addSourcesOfNew(QSet<const model::Item *> &items, const config::Configuration &project,
                     const model::ItemRef &item)
{
    using enum config::BuilderClass;
    const model::Builder *builder = nullptr;
    if (const model::Storage *storage = item.kind == "storages"_L1 ? project.storage(item.name) : nullptr)
        builder = project.builder(Storage, storage->type);
    if (const model::Instance *instance =
            item.kind == "instances"_L1 ? project.instance(item.name) : nullptr) {
        builder = project.builder(Instance, instance->type);
        for (const model::Image *image = project.image(instance->image); image && !items.contains(image);
             image = project.image(image->sourceImage))
            items << image << project.builder(Os, image->sourceImage) << project.group(image->group);
        for (const model::StorageMapping &mount : instance->storages)
            items << project.storage(mount.storage);
        const model::Image *own = project.image(instance->image);
        if (const model::Group *group = own ? project.group(own->group) : nullptr) {
            for (const QString &user : instance->users.value_or(group->members) + group->admins)
                items << project.user(user);
        }
    }
    if (builder)
        items << builder << project.builder(Runtime, builder->runtime);
}

QSet<const model::Item *> touchedItems(const config::Configuration &project, const meta::MetaState &meta)
{
    using enum pending::Pending::Action;
    QSet<const model::Item *> items;
    const pending::PendingChanges pending = pending::pendingChanges(project, meta);
    for (const pending::Pending &change : pending.items) {
        items << project.item(
            change.kind == "accounts"_L1 ? model::ItemRef{u"runtime_builders"_s, change.name} : change.ref());
        for (const SettingChange &setting : change.settings)
            items << project.itemAt(setting.location.file, setting.location.range.begin.line);
        for (const AccessChange &access : change.access)
            items << project.user(access.user);
        for (const QString &storage : change.attached)
            items << project.storage(storage);
        if (change.action == Create || change.action == Replace)
            addSourcesOfNew(items, project, change.ref());
    }
    // These may differ too.
    for (const model::ItemRef &item : pending.unknown)
        items << project.item(item);
    items.remove(nullptr);
    return items;
}

} // namespace

void markUnrelatedWarnings(QList<Diagnostic> &problems, const config::Configuration &project,
                           const meta::MetaState &meta)
{
    if (!std::ranges::contains(problems, Severity::Warning, &Diagnostic::severity))
        return;
    const QSet<const model::Item *> touched = touchedItems(project, meta);
    const auto itemAt = [&](const Location &where) {
        return project.itemAt(where.file, where.range.begin.line);
    };
    for (Diagnostic &problem : problems) {
        if (problem.severity != Severity::Warning)
            continue;
        const model::Item *item = itemAt(problem.where);
        // A project setting concerns every change. One that nothing reads is new only before the first apply.
        const bool isUnread = meta.files.contains(meta::file::applied) &&
                              (problem.id == "config.unread-key"_L1 || problem.id == "config.no-effect"_L1);
        const bool isRelated = (item ? touched.contains(item) : !isUnread) ||
                               std::ranges::any_of(problem.related, [&](const Related &other) {
                                   return touched.contains(itemAt(other.where));
                               });
        if (!isRelated)
            problem.arguments.insert(unrelatedArgument, u"true"_s);
    }
}

bool isUnrelatedWarning(const Diagnostic &problem)
{
    return problem.arguments.contains(unrelatedArgument);
}

} // namespace csis::rules
