// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awselement.h"

#include "core/live/say.h"

#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

constexpr int deepest = 32;

bool readChildren(QXmlStreamReader &reader, Element &into, int depth)
{
    while (!reader.atEnd()) {
        switch (reader.readNext()) {
        case QXmlStreamReader::StartElement:
            if (depth == deepest)
                return false;
            into.children.push_back({reader.name().toString(), {}, {}});
            if (!readChildren(reader, into.children.back(), depth + 1))
                return false;
            break;
        case QXmlStreamReader::Characters:
            into.text += reader.text();
            break;
        case QXmlStreamReader::EndElement:
            into.text = into.text.trimmed();
            return true;
        case QXmlStreamReader::DTD: // no service sends one
        case QXmlStreamReader::Invalid:
            return false;
        default:
            break;
        }
    }
    return depth == 0 && !reader.hasError();
}

} // namespace

const Element &Element::operator[](QLatin1StringView child) const
{
    static const Element none;
    for (const Element &one : children) {
        if (one.name == child)
            return one;
    }
    return none;
}

QMap<QString, QString> Element::tags() const
{
    QMap<QString, QString> map;
    for (const Element &tag : children)
        map.insert(tag["key"_L1].text, tag["value"_L1].text);
    return map;
}

Result<Element> parse(const QByteArray &xml, QLatin1StringView root)
{
    QXmlStreamReader reader(xml);
    Element document;
    if (!readChildren(reader, document, 0) || document.children.size() != 1)
        return failure(u"aws.answer"_s, tr("the response is not valid XML"));
    if (!root.isEmpty() && document.children.front().name != root)
        return failure(u"aws.answer"_s, tr("unexpected response: <%1> instead of <%2>").arg(document.children.front().name, root));
    return std::move(document.children.front());
}

std::unexpected<Error> noList(QLatin1StringView set)
{
    return failure(u"aws.answer"_s, tr("the response has no <%1>").arg(set));
}

std::unexpected<Error> noId(QLatin1StringView id)
{
    return failure(u"aws.answer"_s, tr("the response has an entry without <%1>").arg(id));
}

} // namespace csis::live
