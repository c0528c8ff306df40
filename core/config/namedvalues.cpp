// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/namedvalues.h"

#include "core/model/singlefile.h"
#include "core/yaml/derived.h"
#include "core/yaml/edits.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

TextEdit insertBeforeName(const yaml::Node &mapping, const QString &key, const QString &value)
{
    const Position name = mapping.entry(u"name")->key.range().begin;
    const QString separator =
        mapping.style() == yaml::Style::Flow ? u", "_s : QString(u'\n' + QString(name.column, u' '));
    return {{name, name}, key + u": "_s + value + separator};
}

} // namespace

QList<TextEdit> keepImpliedValues(const model::Item &item)
{
    for (const QString &key : {u"uid"_s, u"bucket_name"_s}) {
        const yaml::Node value = item.node.find(key);
        if (value.isScalar() && item.placeOf(value).file == model::impliedFile &&
            !value.text().startsWith(model::placeholderBucketPrefix))
            return {insertBeforeName(item.node, key, value.text())};
    }
    return {};
}

QList<TextEdit> renameKeepingMountPoint(const Configuration &configuration, const Mention &mention,
                                        const QString &storage, const QString &text)
{
    const model::Instance *instance =
        mention.key == "storages.name"_L1 ? configuration.instance(mention.from.name) : nullptr;
    if (!instance || instance->mountRoot.isEmpty())
        return {};
    const auto mount = std::ranges::find(instance->storages, storage, &model::StorageMapping::storage);
    if (mount == instance->storages.end() || mount->node.entry(u"mount_point") ||
        instance->placeOf(mount->node).file != mention.where.file)
        return {};
    const QString path = yaml::writeScalar(mount->mountPoint, yaml::Style::Flow);
    if (!yaml::writtenForm(mount->node).isScalar())
        return {insertBeforeName(yaml::writtenForm(mount->node), u"mount_point"_s, path),
                {mention.where.range, text}};
    const QString entry = u"{name: %1, mount_point: %2}"_s.arg(text, path);
    const bool isWholeList = yaml::writtenForm(instance->node.find(u"storages")).isScalar();
    return {{mention.where.range, isWholeList ? u"[%1]"_s.arg(entry) : entry}};
}

} // namespace csis::config
