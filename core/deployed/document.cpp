// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/deployed/document.h"

#include "core/live/awselement.h"

#include <QCoreApplication>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::deployed {
namespace {

QJsonObject childrenOf(const live::Element &element)
{
    QMap<QString, QJsonArray> byName;
    for (const live::Element &child : element.children)
        byName[child.name].append(child.children.empty() ? QJsonValue(child.text) : childrenOf(child));
    QJsonObject object;
    for (const auto &[name, values] : byName.asKeyValueRange())
        object.insert(name, values.size() == 1 ? values.first() : values);
    return object;
}

void collectValues(const QJsonValue &value, QStringView path, QJsonArray &found)
{
    if (value.isArray()) {
        for (const QJsonValue one : value.toArray())
            collectValues(one, path, found);
    } else if (!path.isEmpty()) {
        const QStringView key = path.left(path.indexOf(u'.'));
        collectValues(value[key], path.mid(key.size() + 1), found);
    } else if (!value.isUndefined() && !value.isNull()) {
        found.append(value);
    }
}

} // namespace

Result<QJsonObject> documentOf(const QByteArray &body)
{
    if (!QByteArrayView(body).trimmed().startsWith('{'))
        return live::parse(body, {}).transform(childrenOf);
    const QJsonDocument document = QJsonDocument::fromJson(body);
    if (!document.isObject())
        return failure(u"aws.answer"_s,
                       QCoreApplication::translate("csis::deployed", "the response is not valid JSON"));
    return document.object();
}

QJsonArray valuesAt(const QJsonValue &document, QStringView path)
{
    QJsonArray found;
    collectValues(document, path, found);
    return found;
}

QString textAt(const QJsonValue &document, QStringView path)
{
    return valuesAt(document, path).at(0).toVariant().toString();
}

live::AwsTags tagsAt(const QJsonValue &document, QStringView path)
{
    live::AwsTags tags;
    for (const QJsonValue tag : valuesAt(document, path)) {
        // Only EC2 writes these names in lower case.
        if (tag.isObject())
            tags.insert(textAt(tag, u"key") + textAt(tag, u"Key"),
                        textAt(tag, u"value") + textAt(tag, u"Value"));
    }
    return tags;
}

} // namespace csis::deployed
