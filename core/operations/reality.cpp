// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/reality.h"

#include "core/aws/storageviews.h"
#include "core/base/names.h"
#include "core/config/runtimes.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

using config::BuilderClass;

std::optional<Wanted> storageOf(const config::Configuration &configuration, const meta::MetaState &meta, const QString &name)
{
    const model::Storage *declared = configuration.storage(name);
    const auto record = meta.storageState.constFind(name);
    const bool known = record != meta.storageState.constEnd();
    QString owner = known && (!declared || record->state != "destroyed"_L1) ? record->facts.value(u"builder"_s) : QString();
    if (owner.isEmpty() && declared)
        owner = declared->type;
    const auto *builder = configuration.builderAs<model::AwsStorageBuilder>(BuilderClass::Storage, owner);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    if (!runtime)
        return std::nullopt; // it is realised elsewhere
    Wanted wanted{name, builder->name, runtime->name, builder->traits().capability, name, {}};
    wanted.archived = known && record->state == "archived"_L1;
    if (wanted.archived) {
        wanted.lookup = record->facts.value(u"archive"_s);
        if (wanted.lookup.isEmpty())
            wanted.lookup = u"csis-"_s + hclLabel(name).replace(u'_', u'-') + u"-archive"_s;
    }
    if (const auto *s3 = dynamic_cast<const model::S3Builder *>(builder)) {
        // The applied bucket counts, whatever the entry says now.
        QString own = known && (!declared || record->state != "destroyed"_L1) ? record->facts.value(u"bucket_name"_s) : QString();
        if (configuration.opened)
            own = configuration.opened->clear(own);
        if (own.isEmpty() && declared)
            own = declared->bucketName;
        wanted.lookup = !own.isEmpty() ? own : !s3->bucketName.isEmpty() ? s3->bucketName : name;
    }
    const meta::ResourceRecord resource = meta::Resources(meta).find(u"storages"_s, name);
    wanted.id = wanted.archived ? resource.snapshot.id : resource.id;
    // Older meta-state has no ID, which leaves the Name tag that the last apply set.
    if (!wanted.archived && wanted.type != "s3"_L1) {
        wanted.lookup = builder->variableTags.value(u"Name"_s, resource.createdAs.isEmpty() ? name : resource.createdAs);
        if (declared)
            wanted.lookup = declared->tags.value(u"Name"_s, wanted.lookup);
    }
    if (declared && wanted.type == "efs"_L1 && wanted.id.isEmpty())
        wanted.id = declared->fileSystemId;
    return wanted;
}

} // namespace

Questions questionsOf(const config::Configuration &configuration, const meta::MetaState &meta)
{
    Questions questions;
    QStringList names;
    for (const model::Storage &storage : configuration.storages)
        names.append(storage.name);
    for (auto record = meta.storageState.keyBegin(); record != meta.storageState.keyEnd(); ++record) {
        if (!names.contains(*record))
            names.append(*record);
    }
    for (const QString &name : std::as_const(names)) {
        if (const auto wanted = storageOf(configuration, meta, name))
            questions.storages.append(*wanted);
    }
    for (const model::Instance &instance : configuration.instances) {
        const model::Builder *builder = configuration.builder(BuilderClass::Instance, instance.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
        if (!runtime || !meta.launchParams.value(instance.name).launched)
            continue;
        questions.instances.append({instance.name, builder->name, runtime->name, {}, instance.name, meta::instanceId(meta, instance.name)});
    }
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration))
        questions.runtimes.append(runtime->name);
    return questions;
}

} // namespace csis::operations
