// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/templates.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

void collectValues(const QJsonValue &value, const QStringList &steps, qsizetype depth,
                   QList<QJsonValue> &into)
{
    if (value.isArray()) {
        for (const QJsonValue &element : value.toArray())
            collectValues(element, steps, depth, into);
    } else if (depth < steps.size() && value.isString()) { // a JSON document in a string
        collectValues(QJsonDocument::fromJson(value.toString().toUtf8()).object(), steps, depth, into);
    } else if (depth < steps.size()) {
        collectValues(value[steps[depth]], steps, depth + 1, into);
    } else if (hasValue(value)) {
        into.append(value);
    }
}

QString firstText(const QJsonObject &context, const QString &alternatives)
{
    for (const QString &path : alternatives.split(u'|')) {
        QStringList texts;
        for (const QJsonValue &value : valuesAt(context, path))
            texts.append(value.toVariant().toString());
        if (!texts.isEmpty())
            return texts.join(u',');
    }
    return {};
}

QString filtered(QString text, const QString &filter)
{
    if (filter == "!last"_L1)
        return text.sliced(
            std::max({text.lastIndexOf(u'/'), text.lastIndexOf(u':'), text.lastIndexOf(u'|')}) + 1);
    if (filter == "!dns"_L1) {
        text.replace("\\052"_L1, "*"_L1);
        return text.chopped(text.endsWith(u'.') ? 1 : 0).toLower();
    }
    return filter.startsWith(u'?') && !text.isEmpty() ? QString(filter.sliced(1) + text) : text;
}

QJsonValue expandValue(const QJsonValue &pattern, const QJsonObject &context)
{
    if (pattern.isString())
        return expand(pattern.toString(), context).value_or(QString());
    if (pattern.isObject())
        return expandAll(pattern.toObject(), context);
    if (!pattern.isArray())
        return pattern;
    QJsonArray list;
    for (const QJsonValue &element : pattern.toArray()) {
        if (const QJsonValue value = expandValue(element, context); hasValue(value))
            list.append(value);
    }
    return list;
}

} // namespace

bool hasValue(const QJsonValue &value)
{
    return value.isBool() || value.isDouble() || !value.toString().isEmpty() || !value.toArray().isEmpty() ||
           !value.toObject().isEmpty();
}

QList<QJsonValue> valuesAt(const QJsonValue &root, const QString &path)
{
    QList<QJsonValue> values;
    collectValues(root, path.split(u'.', Qt::SkipEmptyParts), 0, values);
    return values;
}

std::optional<QString> expand(const QString &pattern, const QJsonObject &context, bool forUrl)
{
    static const QRegularExpression placeholder(uR"(\{([^}!?"]+)([^}"]*)\})"_s);
    QString text;
    qsizetype from = 0;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(pattern)) {
        const QString value = filtered(firstText(context, match.captured(1)), match.captured(2));
        if (value.isEmpty() && !match.captured(2).startsWith(u'?'))
            return std::nullopt;
        text += pattern.sliced(from, match.capturedStart() - from);
        text += forUrl ? QString::fromLatin1(QUrl::toPercentEncoding(value)) : value;
        from = match.capturedEnd();
    }
    text += pattern.sliced(from);
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

QJsonObject expandAll(const QJsonObject &patterns, const QJsonObject &context)
{
    QJsonObject expanded;
    for (auto one = patterns.begin(); one != patterns.end(); ++one) {
        if (const QJsonValue value = expandValue(one.value(), context); hasValue(value))
            expanded.insert(one.key(), value);
    }
    return expanded;
}

bool satisfies(const QJsonObject &conditions, const QJsonObject &context)
{
    for (auto one = conditions.begin(); one != conditions.end(); ++one) {
        const QRegularExpression form(QRegularExpression::anchoredPattern(one.value().toString()),
                                      QRegularExpression::DotMatchesEverythingOption);
        if (!form.match(expand(one.key(), context).value_or(u""_s)).hasMatch())
            return false;
    }
    return true;
}

QJsonObject merged(QJsonObject base, const QJsonObject &more)
{
    for (auto one = more.begin(); one != more.end(); ++one)
        base.insert(one.key(), one.value());
    return base;
}

} // namespace csis::stateless
