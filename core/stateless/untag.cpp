// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/untag.h"

#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr QLatin1StringView keyPlaceholder("{@key}");

QString numberedKey(qsizetype index)
{
    return u"@key%1"_s.arg(index);
}

// Repeats each list element that holds {@key}, with numbered placeholders.
QJsonObject repeatInLists(QJsonObject parameters, qsizetype count)
{
    for (const QString &name : parameters.keys()) {
        const QString list = QString::fromUtf8(QJsonDocument(parameters.value(name).toArray()).toJson());
        if (!list.contains(keyPlaceholder))
            continue;
        QJsonArray repeated;
        for (qsizetype i = 0; i < count; ++i) {
            const QString copy = QString(list).replace("@key"_L1, numberedKey(i));
            repeated.append(QJsonDocument::fromJson(copy.toUtf8()).array().first());
        }
        parameters.insert(name, repeated);
    }
    return parameters;
}

// The same for a form, where the first element of a list has names such as "Tag.1.Key".
QJsonObject repeatInForm(const QJsonObject &form, qsizetype count)
{
    const QString list = form.toVariantMap().key(QString(keyPlaceholder)).section(u".1"_s, 0, 0) + u'.';
    QJsonObject repeated = form;
    for (const QString &name : form.keys()) {
        for (qsizetype i = 0; name.startsWith(list) && i < count; ++i)
            repeated.insert(QString(list + QString::number(i + 1) + name.sliced(list.size() + 1)),
                            form[name].toString().replace("@key"_L1, numberedKey(i)));
    }
    return repeated;
}

ApiRequest buildTagRequest(QJsonObject spec, QJsonObject context, const QStringList &keys)
{
    QString elements;
    for (qsizetype i = 0; i < keys.size(); ++i) {
        context.insert(numberedKey(i), keys[i]);
        elements += u"<Key>%1</Key>"_s.arg(keys[i].toHtmlEscaped());
    }
    if (!keys.isEmpty())
        spec.insert("form"_L1, repeatInForm(spec.value("form"_L1).toObject(), keys.size()));
    for (const QLatin1StringView part : {"query"_L1, "body"_L1}) {
        if (spec.contains(part))
            spec.insert(part, repeatInLists(spec.value(part).toObject(), keys.size()));
    }
    ApiRequest request = buildRequest(spec, context);
    if (spec.contains("xmlBody"_L1)) {
        request.body = spec.value("xmlBody"_L1).toString().replace("<Key>{@key}</Key>"_L1, elements).toUtf8();
        request.contentType = "application/xml";
    }
    return request;
}

// `request` reads the tags of the bucket.
Result<void> editBucketTags(const Transport &transport, ApiRequest request, const QStringList &keys,
                            const Tags &added)
{
    const Result<QJsonObject> current =
        transport(request).and_then([](const QByteArray &body) { return xmlToJson(body); });
    if (!current)
        return current.error().code == noBucketTags && added.isEmpty() ? Result<void>()
                                                                       : std::unexpected(current.error());
    if (!current->contains("TagSet"_L1))
        return failure(u"aws.answer"_s,
                       tr("%1: the response is incomplete or has an unexpected format").arg(request.action));
    Tags tags = tagsAt(*current, u"TagSet.Tag"_s);
    if (tags.removeIf([&keys](const Tags::iterator &tag) { return keys.contains(tag.key()); }) == 0 &&
        added.isEmpty())
        return {};
    tags.insert(added);
    request.action = tags.isEmpty() ? u"DeleteBucketTagging"_s : u"PutBucketTagging"_s;
    request.method = tags.isEmpty() ? "DELETE" : "PUT";
    if (!tags.isEmpty()) {
        QString elements;
        for (auto tag = tags.cbegin(); tag != tags.cend(); ++tag)
            elements += u"<Tag><Key>%1</Key><Value>%2</Value></Tag>"_s.arg(tag.key().toHtmlEscaped(),
                                                                           tag->toHtmlEscaped());
        request.body = u"<Tagging><TagSet>%1</TagSet></Tagging>"_s.arg(elements).toUtf8();
        request.contentType = "application/xml";
        request.headers.append("Content-MD5: " +
                               QCryptographicHash::hash(request.body, QCryptographicHash::Md5).toBase64());
    }
    return transport(request).transform([](const QByteArray &) {});
}

// Without `removed`, the request adds tofu-tainted.
Result<void> sendTagRequest(const Transport &transport, const CloudPlace &place, const TypeRow &row,
                            const QJsonObject &attributes, const QStringList &removed)
{
    const QJsonObject &spec = removed.isEmpty() ? row.taintRequest : row.untagRequest;
    if (spec.isEmpty())
        return failure(u"stateless.untag"_s, tr("Resources of type %1 have no ownership tags").arg(row.type));
    for (const QJsonValue &name : spec["needs"_L1].toArray()) {
        if (!hasValue(attributes[name.toString()]))
            return failure(u"stateless.untag"_s,
                           tr("Cannot change the tags of this %1: the provider did not report its `%2`")
                               .arg(row.type, name.toString()));
    }
    const ApiRequest request = buildTagRequest(spec, merged(attributes, place.context()), removed);
    if (request.action == "GetBucketTagging"_L1)
        return editBucketTags(transport, request, removed,
                              removed.isEmpty() ? Tags{{QString::fromLatin1(taintedTag), u"true"_s}}
                                                : Tags());
    return transport(request).transform([](const QByteArray &) {});
}

} // namespace

Result<void> addTaintedTag(const Transport &transport, const CloudPlace &place, const TypeRow &row,
                           const QJsonObject &attributes)
{
    return sendTagRequest(transport, place, row, attributes, {});
}

Result<void> removeTags(const Transport &transport, const CloudPlace &place, const TypeRow &row,
                        const QJsonObject &attributes, const QStringList &keys)
{
    QStringList wanted = keys;
    wanted.removeAll(QString());
    wanted.removeDuplicates();
    wanted.sort();
    if (wanted.isEmpty()) // EC2 removes every tag if a request names none
        return {};
    return sendTagRequest(transport, place, row, attributes, wanted);
}

} // namespace csis::stateless
