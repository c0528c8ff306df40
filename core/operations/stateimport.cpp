// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/addresses.h"
#include "core/aws/projecttag.h"
#include "core/meta/resources.h"
#include "core/operations/drift.h"
#include "core/operations/say.h"
#include "core/operations/storageimport.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

meta::BuildRecord adopted(const live::OwnImage &image, const QString &runtime, const QString &run)
{
    const auto tag = [&](const QString &name) { return image.tags.value(u"csis_"_s + name); };
    const auto list = [&](const QString &name) {
        yaml::Record::List entries;
        for (const QString &one : tag(name).split(u',', Qt::SkipEmptyParts))
            entries.emplace_back(one.trimmed());
        return entries;
    };
    yaml::Record record{yaml::Record::Map{}};
    record.set(u"build_id"_s, image.id);
    record.set(u"series"_s, tag(u"series"_s));
    record.set(u"runtime"_s, runtime);
    record.set(u"name"_s, image.name);
    record.set(u"imported"_s, true);
    record.set(u"imported_by"_s, run);
    record.set(u"mods"_s, yaml::Record::List{});
    for (const auto &[key, name] : {std::pair(u"parent"_s, u"parent"_s), std::pair(u"run"_s, u"run"_s), std::pair(u"input_fingerprint"_s, u"fingerprint"_s)}) {
        if (!tag(name).isEmpty())
            record.set(key, tag(name));
    }
    yaml::Record capabilities{yaml::Record::Map{}};
    capabilities.set(u"identity_types"_s, list(u"identity_types"_s));
    capabilities.set(u"storage_types"_s, list(u"storage_types"_s));
    record.set(u"capabilities"_s, capabilities);
    return {image.id, tag(u"series"_s), runtime, record};
}

// Before the first build of its series that is younger: the last one is what new machines are made of. How old a build is that
// the account does not have, nobody knows.
void insertByAge(QList<meta::BuildRecord> &lineage, const meta::BuildRecord &build, const QList<live::OwnImage> &images, const QString &created)
{
    const auto isYounger = [&](const meta::BuildRecord &other) {
        if (other.series != build.series || (!other.runtime.isEmpty() && other.runtime != build.runtime))
            return false;
        const auto image = std::ranges::find(images, other.buildId, &live::OwnImage::id);
        return image != images.end() && image->created > created;
    };
    lineage.insert(std::ranges::find_if(lineage, isYounger), build);
}

void importImages(const meta::MetaState &meta, const Reality &reality, const QString &run, RecordChange &change)
{
    QList<meta::BuildRecord> lineage = meta.lineage;
    for (const auto &[runtime, answer] : reality.images.asKeyValueRange()) {
        if (!answer)
            continue;
        QList<live::OwnImage> images = *answer;
        std::ranges::stable_sort(images, {}, &live::OwnImage::created);
        for (const live::OwnImage &image : std::as_const(images)) {
            const QString series = image.tags.value(u"csis_series"_s);
            // No machine starts from an image that is not made yet, or never was.
            if (series.isEmpty() || image.state != "available"_L1 || std::ranges::find(lineage, image.id, &meta::BuildRecord::buildId) != lineage.end())
                continue;
            insertByAge(lineage, adopted(image, runtime, run), images, image.created);
            change.lines.append(u"image %1 -> lineage series %2"_s.arg(image.id, series));
        }
    }
    if (lineage.size() != meta.lineage.size())
        change.files.insert(QString(meta::file::lineage), meta::encodeLineage(lineage, meta.files.value(QString(meta::file::lineage))));
}

void importStorages(const config::Configuration &configuration, const Reality &reality, const QString &run, meta::MetaState &meta, RecordChange &change)
{
    for (const auto &[name, answer] : reality.storages.asKeyValueRange()) {
        const model::Storage *storage = configuration.storage(name);
        // An interrupted rename leaves the new Name tag on a volume that is recorded under its old name.
        if (!answer || !*answer || meta.storageState.contains(name) || !storage || !storageWithId(meta, (*answer)->id).isEmpty())
            continue;
        if (aws::isForeign(configuration.settings, (*answer)->tags)) {
            change.lines.append(u"not storage %1, because %2 belongs to project %3"_s.arg(name, (*answer)->id, (*answer)->tags.value(aws::projectTag)));
            continue;
        }
        change.files.insert(recordImport(configuration, *storage, (*answer)->id, run, meta));
        change.lines.append(u"storage %1 -> active (imported)"_s.arg(name));
    }
}

// The next apply imports it into the state, as it does a retained storage that is declared again.
void adoptUntracked(const config::Configuration &configuration, const meta::MetaState &meta, const Reality &reality, RecordChange &change)
{
    const QList<Untracked> untracked = reality.untracked.value_or(QList<Untracked>());
    meta::Resources resources(meta);
    for (const Untracked &one : untracked) {
        const model::Storage *storage = one.item.kind == aws::storagesKind ? configuration.storage(one.item.name) : nullptr;
        if (!storage || storage->state != "active"_L1 || QStringList{u"active"_s, u"retained"_s}.contains(meta.storageState.value(storage->name).state)
            || std::ranges::count(untracked, one.item, &Untracked::item) != 1)
            continue;
        meta::ResourceRecord record = resources.find(one.item.kind, one.item.name);
        record.root = storage->type;
        record.id = one.id;
        record.parts = {{aws::dataAddress(lifecycle::storageFacts(configuration, *storage).value(u"type"_s)), one.id}};
        record.retained = true;
        resources.set(one.item.kind, one.item.name, record);
        change.lines.append(u"%1 is imported as storage %2 by the next apply"_s.arg(one.id, storage->name));
    }
    if (resources.isModified())
        change.files.insert(QString(meta::file::resources), resources.encode());
}

} // namespace

RecordChange importState(const config::Configuration &configuration, const meta::MetaState &meta, const Reality &reality, const Import &what,
                         const QString &run)
{
    RecordChange change;
    if (what.images)
        importImages(meta, reality, run, change);
    if (what.storages) {
        meta::MetaState imported = meta;
        importStorages(configuration, reality, run, imported, change);
        adoptUntracked(configuration, imported, reality, change);
    }
    return change;
}

} // namespace csis::operations
