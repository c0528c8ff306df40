// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/lister.h"

#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int maxPages = 2000;
constexpr int maxXmlDepth = 64;

QJsonValue readXmlElement(QXmlStreamReader &reader, int depth)
{
    if (depth > maxXmlDepth)
        reader.raiseError(tr("it is nested too deeply"));
    QMap<QString, QJsonArray> children;
    QString text;
    while (!reader.atEnd() && reader.readNext() != QXmlStreamReader::EndElement) {
        if (reader.isStartElement()) {
            const QString name = reader.name().toString();
            children[name].append(readXmlElement(reader, depth + 1));
        } else if (reader.isCharacters()) {
            text += reader.text();
        }
    }
    if (children.isEmpty())
        return text.contains(u'\n') && text.trimmed().isEmpty() ? QString() : text;
    QJsonObject object;
    for (auto child = children.cbegin(); child != children.cend(); ++child)
        object.insert(child.key(), child->size() == 1 ? child->first() : QJsonValue(*child));
    return object;
}

QByteArray formEncoded(const QJsonObject &parameters)
{
    QByteArrayList pairs;
    for (auto one = parameters.begin(); one != parameters.end(); ++one) {
        for (const QJsonValue &value : valuesAt(one.value(), {}))
            pairs.append(QUrl::toPercentEncoding(one.key()) + '=' +
                         QUrl::toPercentEncoding(value.toVariant().toString()));
    }
    return pairs.join('&');
}

std::unexpected<Error> unexpectedResponse(const QJsonObject &spec)
{
    return failure(
        u"aws.answer"_s,
        tr("%1: the response is incomplete or has an unexpected format").arg(spec["action"_L1].toString()));
}

// A response that cannot be understood must never count as an empty list.
Result<QJsonObject> parseResponse(const QJsonObject &spec, const QByteArray &body)
{
    if (!spec["xml"_L1].toBool()) {
        const QJsonDocument document = QJsonDocument::fromJson(body);
        return document.isObject() ? Result<QJsonObject>(document.object()) : unexpectedResponse(spec);
    }
    QString root;
    const QString action = spec["action"_L1].toString();
    const Result<QJsonObject> response = xmlToJson(body, &root);
    if (!response || root == "html"_L1 || root == "Error"_L1 ||
        (spec.contains("form"_L1) && root != action + "Response"_L1))
        return unexpectedResponse(spec);
    return response->value(QString(action + "Result"_L1)).toObject(*response);
}

// Collects the fields of each item. `*` stands for every value of a map. What a step `name` or `name.*`
// passed through is available as {@name}.
void collectItems(const QJsonValue &value, const QStringList &steps, QJsonObject context,
                  QList<QJsonObject> &into)
{
    if (steps.isEmpty())
        return into.append(merged(value.toObject({{u"value"_s, value}}), context));
    const bool isMap = steps.value(1) == u'*';
    const QStringList rest = steps.sliced(isMap ? 2 : 1);
    for (const QJsonValue &member : valuesAt(value, steps.first())) {
        const QJsonObject elements = isMap ? member.toObject() : QJsonObject{{QString(), member}};
        for (const QJsonValue &element : elements) {
            if (!rest.isEmpty())
                context.insert(QString(u'@' + steps.first()), element);
            collectItems(element, rest, context, into);
        }
    }
}

} // namespace

ApiRequest buildRequest(const QJsonObject &spec, const QJsonObject &context)
{
    const auto expanded = [&](QLatin1StringView key) {
        QJsonObject parameters = expandAll(spec[key].toObject(), context);
        if (!context.contains("@estate"_L1)) {
            for (const QJsonValue &name : spec["estateFilter"_L1].toArray())
                parameters.remove(name.toString());
        }
        return parameters;
    };
    ApiRequest request{spec["service"_L1].toString(),
                       spec["action"_L1].toString(),
                       spec["method"_L1].toString().toLatin1(),
                       expand(spec["path"_L1].toString(), context, true).value_or(QString()),
                       formEncoded(expanded("form"_L1)),
                       spec["contentType"_L1].toString().toLatin1(),
                       spec["target"_L1].toString().toLatin1()};
    if (const QByteArray query = formEncoded(expanded("query"_L1));
        !query.isEmpty() && !request.path.isEmpty())
        request.path += (request.path.contains(u'?') ? u'&' : u'?') + QString::fromLatin1(query);
    if (spec.contains("body"_L1))
        request.body = QJsonDocument(expanded("body"_L1)).toJson(QJsonDocument::Compact);
    return request;
}

Result<QJsonObject> xmlToJson(const QByteArray &xml, QString *rootName)
{
    QXmlStreamReader reader(xml);
    reader.readNextStartElement();
    if (rootName)
        *rootName = reader.name().toString();
    const QJsonValue value = readXmlElement(reader, 0);
    if (reader.hasError())
        return failure(u"aws.answer"_s, tr("Cannot read the response: %1").arg(reader.errorString()));
    return value.toObject();
}

Tags tagsAt(const QJsonObject &fields, const QString &path)
{
    Tags tags;
    for (const QJsonValue &value : valuesAt(fields, path)) {
        const QJsonObject object = value.toObject();
        const std::optional<QString> key = expand(u"{Key|key|TagKey}"_s, object);
        // A map of tags can have a tag named "key".
        if (key && !object.contains(QLatin1StringView(estateTag)) &&
            (object.size() == 1 || !object.keys().filter(u"value"_s, Qt::CaseInsensitive).isEmpty())) {
            tags.insert(*key, expand(u"{Value|value|TagValue}"_s, object).value_or(QString()));
            continue;
        }
        for (auto tag = object.begin(); tag != object.end(); ++tag)
            tags.insert(tag.key(), tag.value().toString());
    }
    return tags;
}

Lister::Lister(Transport transport, QJsonObject context)
    : m_transport(std::move(transport)), m_context(std::move(context))
{
}

Result<QJsonValue> Lister::pages(const QJsonObject &spec, QJsonObject context)
{
    QJsonArray all;
    while (all.size() < maxPages) {
        const ApiRequest request = buildRequest(spec, context);
        if (request.path.isEmpty())
            return unexpectedResponse(spec);
        auto &cached =
            m_responses[QString(request.service + request.action + request.path).toUtf8() + request.body];
        if (!cached)
            cached = m_transport(request).and_then(
                [&](const QByteArray &body) { return parseResponse(spec, body); });
        const Result<QJsonObject> &response = *cached;
        if (!response)
            return std::unexpected(response.error());
        if (spec.contains("requires"_L1) && !response->contains(spec["requires"_L1].toString()))
            return unexpectedResponse(spec);
        if (spec.contains("requiresValue"_L1) && !expand(spec["requiresValue"_L1].toString(), *response))
            return unexpectedResponse(spec);
        all.append(*response);
        context.insert("page"_L1, *response);
        if (!expand(spec["next"_L1].toString(), context))
            return all;
    }
    return failure(u"aws.answer"_s,
                   tr("%1: the response has too many pages").arg(spec["action"_L1].toString()));
}

Result<QList<ListedItem>> Lister::listIn(const Listing &listing, const QJsonObject &scope)
{
    const QJsonObject context = merged(m_context, scope);
    if (!appliesHere(listing, scope))
        return QList<ListedItem>();
    Result<QJsonValue> source = listing.request.isEmpty()
                                    ? Result<QJsonValue>(scope["parent"_L1][listing.parentAttribute])
                                    : pages(listing.request, context);
    // Cloud Control does not find a type in a region that lacks its service.
    const bool mayBeAbsent =
        !scope.isEmpty() || (!source && source.error().code == "TypeNotFoundException"_L1);
    if (!source && (!mayBeAbsent || source.error().id != notFoundError))
        return std::unexpected(source.error());
    QList<ListedItem> items;
    if (!source)
        return items;
    if (!listing.document.isEmpty())
        source = QJsonDocument::fromJson(valuesAt(*source, listing.document).value(0).toString().toUtf8())
                     .object();
    QList<QJsonObject> found;
    for (const QJsonValue &page : valuesAt(*source, {}))
        collectItems(page, listing.items.split(u'.', Qt::SkipEmptyParts), context, found);
    for (const QJsonObject &fields : std::as_const(found)) {
        ListedItem item{{}, fields};
        item.id = expand(listing.id, item.fields).value_or(QString());
        item.fields.insert("@id"_L1, item.id);
        if (!satisfies(listing.where, item.fields))
            continue;
        if (item.id.isEmpty() && !listing.id.isEmpty())
            return unexpectedResponse(listing.request);
        items.append(item);
    }
    return items;
}

Result<QList<ListedItem>> Lister::list(const Listing &listing, const QJsonObject &scope)
{
    const TypeRow *outer = rowOf(listing.within);
    if (!outer)
        return listIn(listing, scope);
    const Result<QList<ListedItem>> containers = list(outer->listings.value(0));
    if (!containers)
        return std::unexpected(containers.error());
    QList<ListedItem> all;
    for (const ListedItem &container : *containers) {
        const Result<QList<ListedItem>> items = listIn(listing, {{u"@outer"_s, container.id}});
        if (!items)
            return std::unexpected(items.error());
        all += *items;
    }
    return all;
}

bool Lister::appliesHere(const Listing &listing, const QJsonObject &scope) const
{
    return satisfies(listing.request["if"_L1].toObject(), merged(m_context, scope));
}

QList<Listing> Lister::usableListings(const TypeRow &row)
{
    QList<Listing> usable;
    for (const Listing &listing : row.listings) {
        if (!listing.isFallback || usable.isEmpty())
            usable.append(listing);
        else if (!list(usable.last()))
            usable.last() = listing;
    }
    return usable;
}

Result<bool> Lister::readDetails(const Listing &listing, ListedItem &item)
{
    for (const QJsonObject &detail : listing.details) {
        const Result<QJsonValue> response = pages(detail, item.fields);
        if (!response && response.error().code == noBucketTags)
            continue;
        if (!response)
            return response.error().id == notFoundError ? Result<bool>(false)
                                                        : std::unexpected(response.error());
        item.fields.insert(detail["action"_L1].toString(), *response);
        if (!satisfies(listing.where, item.fields))
            return false;
    }
    return true;
}

} // namespace csis::stateless
