// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/sharedsettingsedits.h"

#include "core/base/names.h"
#include "core/config/inactiveoverlays.h"
#include "core/model/instancedefaults.h"

using namespace Qt::StringLiterals;

namespace csis::config {

Place sharedPlace(const ProjectEdit &edit, const QString &key)
{
    const ConfigurationPtr &project = edit.loaded().configuration;
    return Place{project ? project->settings.instanceDefaultsFile : QString()} /
           QString(model::instanceDefaultsKey) / key;
}

std::optional<Place> instanceKeyOf(const Place &place)
{
    constexpr qsizetype depth = 3; // the list, its entry and the key
    if (place.path.size() < depth || place.path.first().key != "instances"_L1)
        return std::nullopt;
    return Place{place.file, place.path.first(depth)};
}

bool isInstanceKey(const Place &place)
{
    const std::optional<Place> key = instanceKeyOf(place);
    return key && key->path == place.path;
}

yaml::Node sharedValueAt(ProjectEdit &edit, const Place &place)
{
    const std::optional<Place> key = instanceKeyOf(place);
    if (!key)
        return {};
    const Place shared = sharedPlace(edit, key->path.last().key);
    if (shared.file.isEmpty() || isOverlay(*edit.loaded().configuration, place.file))
        return {};
    const yaml::Node value = edit.at(shared);
    return value.isNull() ? yaml::Node() : value;
}

bool isInherited(ProjectEdit &edit, const Place &place)
{
    const std::optional<Place> key = instanceKeyOf(place);
    return key && !sharedValueAt(edit, place).isMissing() && edit.at(*key).isMissing();
}

void copyInherited(ProjectEdit &edit, const Place &place)
{
    const std::optional<Place> key = instanceKeyOf(place);
    if (!key || !isInherited(edit, *key))
        return;
    const yaml::Node value = sharedValueAt(edit, *key);
    edit.setYaml(*key, value.isScalar() ? yaml::writeScalar(value.text(), yaml::Style::Flow) : u"copy"_s);
    const Result<QByteArray> bytes = edit.contents(key->file);
    if (value.isScalar() || !bytes)
        return;
    edit.take(
        yaml::replaceWithCollection({key->file, *bytes}, edit.at({key->file}), key->path, value)
            .transform([&](const QList<TextEdit> &edits) { return QList<FileEdit>{{key->file, edits}}; }));
}

std::optional<SharedEdit> editForAllInheriting(ProjectEdit edit, const Place &place, const KeyEdit &make)
{
    const std::optional<Place> key = instanceKeyOf(place);
    if (!key || !isInherited(edit, *key))
        return std::nullopt;
    QStringList others = instancesInheriting(*edit.loaded().configuration, key->path.last().key);
    others.removeAll(safeName(edit.at(key->parent() / u"name").text()));
    Place shared = sharedPlace(edit, key->path.last().key);
    shared.path += place.path.sliced(key->path.size());
    make(edit, shared);
    const Result<QList<FileEdit>> edits = edit.edits();
    return edits && !edits->isEmpty() && !others.isEmpty() ? std::optional(SharedEdit{*edits, others})
                                                           : std::nullopt;
}

QStringList instancesInheriting(const Configuration &configuration, const QString &key)
{
    QStringList names;
    for (const model::Instance &instance : configuration.instances) {
        if (instance.sharedKeys.contains(key))
            names.append(instance.name);
    }
    return names;
}

} // namespace csis::config
