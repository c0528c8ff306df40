// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/concealer.h"

#include "core/base/jsonnumbers.h"
#include "core/secrets/archives.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::runs {

Concealer::Concealer(std::shared_ptr<const secrets::Opened> opened) : m_opened(std::move(opened))
{
    if (m_opened && m_opened->hidden.isEmpty())
        m_opened.reset();
}

QString Concealer::take(const QString &text)
{
    if (!m_opened)
        return text;
    m_held += text;
    const qsizetype end = m_held.lastIndexOf(u'\n') + 1;
    const QString whole = m_held.first(end);
    m_held.remove(0, end);
    return whole.isEmpty() ? QString() : m_opened->conceal(whole);
}

QString Concealer::rest()
{
    const QString held = std::exchange(m_held, {});
    return held.isEmpty() || !m_opened ? held : m_opened->conceal(held);
}

QByteArray Concealer::json(const QByteArray &text) const
{
    return json(text, Extent::Words);
}

QByteArray Concealer::planForDigests(const QByteArray &text) const
{
    return json(text, Extent::PartsOfValues);
}

QString Concealer::withoutParts(QString text) const
{
    for (const QString &plain : m_opened->hidden)
        text.replace(plain, u"***"_s);
    return text;
}

QByteArray Concealer::json(const QByteArray &text, Extent extent) const
{
    if (!m_opened)
        return text;
    const QJsonDocument document = readExactJson(text);
    // What cannot be read cannot be cleaned either.
    return document.isNull() ? QByteArray() : untagNumbers(QJsonDocument(concealed(document.object(), extent).toObject()).toJson(QJsonDocument::Compact));
}

// Texts alone: a number that looks like a hidden text is none.
QJsonValue Concealer::concealed(const QJsonValue &value, Extent extent) const
{
    if (value.isString() && !taggedNumber(value)) {
        QString text = value.toString();
        // A long launch script is compressed, and this is how gzip begins in base64.
        if (text.startsWith("H4sI"_L1)) {
            const QString script = QString::fromUtf8(secrets::membersOf(QByteArray::fromBase64(text.toLatin1())).value(0).bytes);
            text = withoutParts(script) == script ? text : script;
        }
        if (extent == Extent::Parts)
            return withoutParts(text);
        return m_opened->hidden.contains(text) ? u"***"_s : m_opened->conceal(text);
    }
    if (value.isArray()) {
        QJsonArray array = value.toArray();
        for (QJsonValueRef one : array)
            one = concealed(one, extent);
        return array;
    }
    if (value.isObject()) {
        QJsonObject object = value.toObject();
        for (auto one = object.begin(); one != object.end(); ++one) {
            const bool isValue = extent == Extent::PartsOfValues && QStringList{u"before"_s, u"after"_s}.contains(one.key());
            one.value() = concealed(one.value(), isValue ? Extent::Parts : extent);
        }
        return object;
    }
    return value;
}

} // namespace csis::runs
