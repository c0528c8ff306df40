// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/attributes.h"

#include "core/base/jsonnumbers.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

// Base64 that is text: what a machine is told at its start is written that way.
QString decodedUserData(const QString &text)
{
    const auto decoded = QByteArray::fromBase64Encoding(text.toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded || decoded.decoded.isEmpty())
        return text;
    const QString plain = QString::fromUtf8(decoded.decoded);
    return plain.contains(QChar::ReplacementCharacter) || plain.contains(QChar::Null) ? text : plain;
}

QString shown(const QJsonValue &value, const QString &path)
{
    if (value.isUndefined() || value.isNull())
        return {};
    if (!value.isString() || taggedNumber(value)) {
        const QByteArray wrapped = untagNumbers(QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact));
        return QString::fromUtf8(wrapped.sliced(1, wrapped.size() - 2));
    }
    const QString text = value.toString();
    if (path.section(u'.', -1).startsWith("user_data"_L1))
        return decodedUserData(text);
    if (text.startsWith(u'{') || text.startsWith(u'[')) {
        const QJsonDocument document = readExactJson(text.toUtf8());
        if (!document.isNull())
            return QString::fromUtf8(untagNumbers(document.toJson(QJsonDocument::Indented))).trimmed();
    }
    return text;
}

struct Sides {
    QJsonValue before;
    QJsonValue after;
    QJsonValue unknown;
    QJsonValue sensitiveBefore;
    QJsonValue sensitiveAfter;
};

QJsonValue inside(const QJsonValue &value, const QString &key)
{
    return value.isBool() ? value : value.toObject().value(key);
}
QJsonValue inside(const QJsonValue &value, qsizetype index)
{
    return value.isBool() ? value : value.toArray().at(index);
}

class Walk
{
public:
    explicit Walk(QSet<QString> replacing) : m_replacing(std::move(replacing)) {}

    void step(const QString &path, const Sides &sides)
    {
        const bool deeper = !sides.sensitiveBefore.toBool() && !sides.sensitiveAfter.toBool() && !sides.unknown.toBool();
        if (deeper && isMapping(sides.before) && isMapping(sides.after) && !(empty(sides.before) && empty(sides.after))) {
            const QJsonObject before = sides.before.toObject();
            const QJsonObject after = sides.after.toObject();
            const QJsonObject unknown = sides.unknown.toObject();
            QStringList keys = before.keys() + after.keys() + unknown.keys();
            keys.removeDuplicates();
            for (const QString &key : std::as_const(keys)) {
                step(path.isEmpty() ? key : path + u'.' + key,
                     {before.value(key), after.value(key), inside(sides.unknown, key), inside(sides.sensitiveBefore, key), inside(sides.sensitiveAfter, key)});
            }
            return;
        }
        if (deeper && isList(sides.before) && isList(sides.after) && holdsMappings(sides)) {
            const QJsonArray before = sides.before.toArray();
            const QJsonArray after = sides.after.toArray();
            for (qsizetype i = 0; i < std::max(before.size(), after.size()); ++i) {
                step(u"%1[%2]"_s.arg(path).arg(i),
                     {before.at(i), after.at(i), inside(sides.unknown, i), inside(sides.sensitiveBefore, i), inside(sides.sensitiveAfter, i)});
            }
            return;
        }
        leaf(path, sides);
    }

    QList<Attribute> found;

private:
    static bool isMapping(const QJsonValue &value) { return value.isObject() || value.isNull() || value.isUndefined(); }
    static bool isList(const QJsonValue &value) { return value.isArray() || value.isNull() || value.isUndefined(); }
    static bool empty(const QJsonValue &value) { return value.isNull() || value.isUndefined(); }
    static bool holdsMappings(const Sides &sides)
    {
        const auto first = [](const QJsonValue &value) { return value.toArray().at(0).isObject(); };
        return first(sides.before) || first(sides.after);
    }

    void leaf(const QString &path, const Sides &sides)
    {
        const bool unknown = isMarked(sides.unknown);
        const bool wasThere = !empty(sides.before);
        const bool isThere = !empty(sides.after) || unknown;
        if (!unknown && sides.before == sides.after)
            return;
        if (!wasThere && !isThere)
            return;
        Attribute attribute;
        attribute.path = path;
        attribute.kind = !wasThere ? Attribute::Kind::Added : !isThere ? Attribute::Kind::Removed : Attribute::Kind::Changed;
        attribute.sensitive = isMarked(sides.sensitiveBefore) || isMarked(sides.sensitiveAfter);
        attribute.unknown = unknown;
        attribute.replaces = std::ranges::any_of(m_replacing, [&](const QString &one) {
            return path == one || path.startsWith(one + u'.') || path.startsWith(one + u'[');
        });
        if (!attribute.sensitive) {
            attribute.before = shown(sides.before, path);
            if (!unknown)
                attribute.after = shown(sides.after, path);
        }
        found.append(attribute);
    }

    QSet<QString> m_replacing;
};

} // namespace

bool isMarked(const QJsonValue &mark)
{
    if (mark.isBool())
        return mark.toBool();
    const auto any = [](const auto &values) { return std::any_of(values.begin(), values.end(), [](const QJsonValue &one) { return isMarked(one); }); };
    if (mark.isArray())
        return any(mark.toArray());
    return mark.isObject() && any(mark.toObject());
}

QList<Attribute> attributesOf(const ResourceChange &change)
{
    Walk walk(QSet<QString>(change.replacePaths.begin(), change.replacePaths.end()));
    walk.step({}, {change.before, change.after, change.afterUnknown, change.beforeSensitive, change.afterSensitive});
    std::ranges::stable_sort(walk.found, {}, &Attribute::path);
    return walk.found;
}

} // namespace csis::gate
