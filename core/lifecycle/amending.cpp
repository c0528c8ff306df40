// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// After most keys an emission is the one before with other texts of one item.
#include "core/aws/transitions.h"
#include "core/lifecycle/emittermemory.h"

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

// The references of others lead to an item by any of these.
QString namesOf(const model::Item &item)
{
    return item.aliases.isEmpty() ? item.name : item.name + u'\n' + item.aliases.join(u'\n');
}

/// The items that were read anew since; nothing when there are more than a few, or others.
template<class T> std::optional<std::vector<qsizetype>> readAnew(const QList<T> &items, const WholeMemory::Items &before)
{
    std::vector<qsizetype> found;
    if (items.size() != before.names.size())
        return std::nullopt;
    for (qsizetype i = 0; i < items.size(); ++i) {
        if (items[i].reading != 0 && items[i].reading == before.readings[size_t(i)])
            continue;
        if (found.size() == fewEntries || namesOf(items[i]) != before.names[i])
            return std::nullopt;
        found.push_back(i);
    }
    return found;
}

template<class T> WholeMemory::Items itemsOf(const QList<T> &items)
{
    WholeMemory::Items made;
    made.names.reserve(items.size());
    made.readings.reserve(size_t(items.size()));
    for (const T &item : items) {
        made.names.append(namesOf(item));
        made.readings.push_back(item.reading);
    }
    return made;
}

// True when at most texts of the instance's own files are other, and nothing that its root or another file has of it.
bool isSameButText(aws::InstanceView before, const aws::InstanceView &now)
{
    before.machineType = now.machineType;
    before.userdata = now.userdata;
    before.tags = now.tags;
    return before == now;
}

// The same of a storage. Its machines have its share mode and whether others may read it.
bool isSameButText(aws::StorageView before, const aws::StorageView &now)
{
    before.tags = now.tags;
    if (now.recorded.retained || (now.current && (now.backup || before.lifecycle.isEmpty() != now.lifecycle.isEmpty())))
        return before == now; // imports and allowed destroys depend on the other keys
    before.lifecycle = now.lifecycle;
    before.zone = now.zone;
    before.bucket = now.bucket;
    before.fileSystemId = now.fileSystemId;
    if (now.attachments.isEmpty() && now.recorded.parts.isEmpty()) {
        before.shareMode = now.shareMode;
        before.publicRead = now.publicRead;
    }
    return before == now;
}

} // namespace

std::optional<Emission> EmitterMemory::amended(const aws::Scope &scope, const Circumstances &now)
{
    using enum config::Part;
    if (!m_whole || !now.isPlain(Storages) || !now.isPlain(Instances) || !m_whole->from.isPlain(Storages) || !m_whole->from.isPlain(Instances)
        || !now.same(m_whole->from, {Cfg, Groups, Images}) || !(now.options == m_whole->from.options))
        return std::nullopt;
    const auto storages = readAnew(scope.configuration.storages, m_whole->storages);
    const auto instances = readAnew(scope.configuration.instances, m_whole->declared);
    if (!storages || !instances)
        return std::nullopt;
    Emission amended = m_whole->emission;
    if (!storages->empty()) {
        m_storagePhase.reset(); // its record is changed from here on
        for (const qsizetype i : *storages) {
            if (!amendStorage(scope, scope.configuration.storages[i], amended))
                return std::nullopt;
        }
        if (!amended.replace(m_storageRecord.file()))
            return std::nullopt;
    }
    for (const qsizetype i : *instances) {
        if (!amendInstance(scope, i, amended))
            return std::nullopt;
    }
    if (!instances->empty() && !amended.replace(m_launchRecord.file()))
        return std::nullopt;
    for (const qsizetype i : *storages)
        m_whole->storages.readings[size_t(i)] = scope.configuration.storages[i].reading;
    for (const qsizetype i : *instances)
        m_whole->declared.readings[size_t(i)] = scope.configuration.instances[i].reading;
    m_whole->from = now;
    m_whole->emission = amended;
    return amended;
}

// Brings a storage up to date and puts its texts into the emission. False when more than they would be other.
bool EmitterMemory::amendStorage(const aws::Scope &scope, const model::Storage &storage, Emission &amended)
{
    const auto known = m_storages.find(storage.name);
    const auto root = m_storageRoots.constFind(storage.type);
    if (known == m_storages.end() || root == m_storageRoots.cend() || known->root != root->number)
        return false;
    aws::StorageView view = aws::viewOf(scope, storage, known->view.attachments);
    if (view == known->view)
        return amended.file(known->file.path) != nullptr; // it may have been realised elsewhere meanwhile
    const aws::Transition transition = aws::transitionOf(root->view, view);
    if (!isSameButText(known->view, view) || !transition.sanctions.isEmpty() || !transition.effects.isEmpty())
        return false;
    *known = {known->root, known->place, view, aws::storageFile(root->view, view), storageEntry(root->view, view)};
    return known->place < m_storageRecord.count() && m_storageRecord.replace(known->place, known->entry) && amended.replace(known->file);
}

// The same of an instance.
bool EmitterMemory::amendInstance(const aws::Scope &scope, qsizetype index, Emission &amended)
{
    const model::Instance &instance = scope.configuration.instances[index];
    const std::shared_ptr<InstanceMemory> &known = m_whole->instances[size_t(index)];
    const auto *builder = scope.configuration.builderAs<model::TofuInstanceBuilder>(config::BuilderClass::Instance, instance.type);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(scope.configuration, *builder) : nullptr;
    if (!known || !runtime )
        return false;
    const aws::InstanceRootView rootView = aws::viewOf(scope, *builder, *runtime);
    if (known->root != number(rootView))
        return false;
    const aws::MadeInstancePtr before = known->made;
    aws::InstanceViews views(scope, *runtime);
    renew(*known, known->root, rootView, views, instance);
    if (known->made == before)
        return true;
    amended.launchParams.insert(instance.name, known->declared);
    return isSameButText(before->view, known->made->view) && before->files.secrets == known->made->files.secrets && known->place < m_launchRecord.count()
        && m_launchRecord.replace(known->place, known->entry) && amended.replace(known->made->files.module)
        && amended.replace(known->made->files.userData);
}

void EmitterMemory::keep(const Emission &emission, const aws::Scope &scope, const Circumstances &now)
{
    m_whole = {now, itemsOf(scope.configuration.storages), itemsOf(scope.configuration.instances), {}, emission};
    m_whole->instances.reserve(m_whole->declared.readings.size());
    for (const model::Instance &instance : scope.configuration.instances)
        m_whole->instances.push_back(emission.launchParams.contains(instance.name) ? m_instances.value(instance.name) : nullptr);
}

} // namespace csis::lifecycle
