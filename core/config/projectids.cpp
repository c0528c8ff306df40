// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/projectids.h"

#include "core/base/text.h"
#include "core/config/itemdeletion.h"
#include "core/model/singlefile.h"
#include "core/secrets/markers.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

ProjectEdit withId(const Loaded &loaded, const EditedFiles &texts, const QString &id)
{
    ProjectEdit edit(loaded, texts);
    if (loaded.configuration->settings.id != id)
        edit.set(edit.setting(u"id"_s), id, yaml::Writing::Text);
    return edit;
}

/// Puts the new ID in place of the former one, or else at the end.
QString distinguished(QString value, QChar separator, const QString &former, const QString &id)
{
    const QRegularExpression word(u"(?<![^/-])%1(?![^/-])"_s.arg(QRegularExpression::escape(former)));
    while (value.endsWith(separator))
        value.chop(1);
    if (value.isEmpty() || secrets::isMarker(value))
        return id;
    return !former.isEmpty() && value.contains(word) ? value.replace(word, id)
                                                     : QString(value + separator + id);
}

} // namespace

QString shortProjectId(const QString &name)
{
    constexpr qsizetype digestLength = 6;
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    const auto joined = [](const QString &text) {
        return text.toLower().split(separators, Qt::SkipEmptyParts).join(u'-');
    };
    if (name.size() <= longestProjectId)
        return joined(name);
    return joined(name.left(longestProjectId - digestLength - 1) + u'-' +
                  sha256Hex(name.toUtf8()).left(digestLength));
}

void setUuid(ProjectEdit &edit, const QString &file, const QString &uuid)
{
    if (const Place key = Place{file} / u"uuid"; edit.at(key).isMissing())
        edit.addAfter(key, u"id"_s, uuid);
    else
        edit.set(key, uuid, yaml::Writing::Text);
}

Result<EditedFiles> renameProject(const Loaded &loaded, const EditedFiles &texts, const QString &former,
                                  const QString &id)
{
    const model::GlobalSettings &settings = loaded.configuration->settings;
    ProjectEdit edit = withId(loaded, texts, id);
    if (settings.originalId.isEmpty())
        edit.set(edit.setting(u"original_id"_s), former, yaml::Writing::Text);
    if (!settings.formerIds.contains(former))
        edit.append(edit.setting(u"former_ids"_s), yaml::writeScalar(former));
    return edit.files();
}

Result<EditedFiles> separateProject(const Loaded &loaded, const EditedFiles &texts, const QString &former,
                                    const QString &id, const QString &uuid, const QStringList &ownStates)
{
    static const QMap<QString, QString> pathKeys{
        {u"s3"_s, u"key"_s}, {u"gcs"_s, u"prefix"_s}, {u"local"_s, u"path"_s}};
    const Configuration &configuration = *loaded.configuration;
    ProjectEdit edit = withId(loaded, texts, id);
    setUuid(edit, edit.setting(u"id"_s).file, uuid);
    for (const QString &key : {u"former_ids"_s, u"original_id"_s, u"removed"_s}) {
        if (!edit.at(edit.setting(key)).isMissing())
            edit.remove(edit.setting(key));
    }
    const auto distinguish = [&](const model::Item &item, const QString &key, QChar separator) {
        const Place place = edit.entry(item.ref()) / key;
        edit.set(place,
                 distinguished(edit.at(place).text(), separator, key == "path"_L1 ? QString() : former, id),
                 yaml::Writing::Text);
    };
    const auto distinguishIfSet = [&](const model::Item &item, const QString &key) {
        // What a single file implies follows its ID.
        if (item.node.entry(key) && item.placeOf(item.node.find(key)).file != model::impliedFile)
            distinguish(item, key, u'-');
    };
    for (const BuilderPtr &backend : configuration.builders.value(BuilderClass::StateBackend)) {
        if (pathKeys.contains(backend->type) && !ownStates.contains(backend->name) &&
            backend->file != model::impliedFile)
            distinguish(*backend, pathKeys.value(backend->type), u'/');
        distinguishIfSet(*backend, u"project"_s);
        distinguishIfSet(*backend, u"estate_prefix"_s);
    }
    // A role that is named after the original is the original's.
    const auto distinguishRole = [&](const model::Item &item, const QString &key) {
        if (item.node.find(key).text().startsWith(u"csis-%1-"_s.arg(former)) &&
            item.file != model::impliedFile)
            distinguish(item, key, u'-');
    };
    for (const BuilderPtr &runtime : configuration.builders.value(BuilderClass::Runtime))
        distinguishRole(*runtime, u"session_instance_profile"_s);
    for (const model::Group &group : configuration.groups)
        distinguishRole(group, u"iam_role"_s);
    for (const BuilderPtr &builder : configuration.builders.value(BuilderClass::Storage))
        distinguishIfSet(*builder, u"bucket_name"_s);
    for (const model::Storage &storage : configuration.storages)
        distinguishIfSet(storage, u"bucket_name"_s);
    return edit.files();
}

} // namespace csis::config
