// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/sealing.h"

#include "core/secrets/markers.h"
#include "core/secrets/tokens.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

using config::EncryptedValue;

/// What a literal is written in decides how a marker is.
enum class Language { Hcl, Json, Yaml, Script };

Language languageOf(const QString &path)
{
    if (path.endsWith(".json"_L1))
        return Language::Json;
    if (path.endsWith(".yaml"_L1) || path.endsWith(".yml"_L1))
        return Language::Yaml;
    return path.endsWith(".tf"_L1) || path.endsWith(".hcl"_L1) || path.endsWith(".tfbackend"_L1) ? Language::Hcl : Language::Script;
}

bool isWithin(const QList<secrets::MarkerPlace> &markers, qsizetype at)
{
    return std::ranges::any_of(markers, [at](const secrets::MarkerPlace &one) { return at >= one.begin && at < one.begin + one.length; });
}

/// Inside a string or a comment a marker needs no quotes of its own.
bool isWithinText(QByteArrayView before)
{
    bool inString = false;
    for (qsizetype i = 0; i < before.size(); ++i) {
        if (inString && before[i] == '\\')
            ++i;
        else if (before[i] == '"')
            inString = !inString;
        else if (!inString && before[i] == '#')
            return true;
    }
    return inString;
}

/// One line with the markers of these values in the place of their literals.
class Line
{
public:
    Line(QByteArrayView text, Language language) : m_text(text.toByteArray()), m_language(language) {}

    void seal(const EncryptedValue &value)
    {
        const QByteArray plain = value.plain.toUtf8();
        const QByteArray marker = value.marker.toLatin1();
        for (qsizetype at = secrets::indexOfToken(m_text, plain); at >= 0; at = secrets::indexOfToken(m_text, plain, at + 1)) {
            if (!isWithin(secrets::markersIn(QByteArrayView(m_text)), at))
                at += put(at, plain, marker);
        }
    }
    const QByteArray &text() const { return m_text; }

private:
    /// Tells how far the search may go on.
    qsizetype put(qsizetype at, const QByteArray &plain, const QByteArray &marker)
    {
        const qsizetype end = at + plain.size();
        const char next = end < m_text.size() ? m_text[end] : '\0';
        qsizetype from = at;
        qsizetype size = plain.size();
        QByteArray written = marker;
        if (m_language == Language::Yaml) {
            if (next == ':')
                return 0; // a name
            if (at > 0 && m_text[at - 1] == '\'' && next == '\'') { // a marker is no number: it stands without quotes
                --from;
                size += 2;
            }
        } else if (m_language != Language::Script && !isWithinText(QByteArrayView(m_text).first(at))) {
            const bool isLiteral = plain == "true" || plain == "false" || std::ranges::all_of(plain, [](char c) { return (c >= '0' && c <= '9') || c == '-'; });
            if (!isLiteral)
                return 0; // a name
            written = '"' + marker + '"';
        }
        m_text.replace(from, size, written);
        return written.size() - 1;
    }

    QByteArray m_text;
    Language m_language;
};

bool isSameKey(const QString &made, const QString &written)
{
    return made == written || written.startsWith(made + u'.') || made.startsWith(written + u'.');
}

QByteArray sealed(const EmittedFile &file, const QHash<model::ItemRef, QList<const EncryptedValue *>> &byItem)
{
    QMap<int, QList<const EncryptedValue *>> lines;
    for (const terraform::PlacedSpan &span : file.provenance) {
        const auto values = span.key.isEmpty() ? byItem.cend() : byItem.constFind(span.item);
        if (values == byItem.cend())
            continue;
        for (const EncryptedValue *value : *values) {
            for (int line = span.first; isSameKey(span.key, value->key) && line <= span.last; ++line) {
                if (!lines[line].contains(value))
                    lines[line].append(value);
            }
        }
    }
    if (lines.isEmpty())
        return file.bytes;
    const Language language = languageOf(file.path);
    QByteArray text;
    int number = 0;
    qsizetype begin = 0;
    for (auto line = lines.cbegin(); line != lines.cend(); ++line) {
        qsizetype from = begin;
        for (; number < line.key() && from >= 0; ++number)
            from = file.bytes.indexOf('\n', from) + 1;
        const qsizetype end = file.bytes.indexOf('\n', from);
        Line one(QByteArrayView(file.bytes).sliced(from, (end < 0 ? file.bytes.size() : end) - from), language);
        for (const EncryptedValue *value : *line)
            one.seal(*value);
        text += QByteArrayView(file.bytes).sliced(begin, from - begin);
        text += one.text();
        begin = end < 0 ? file.bytes.size() : end;
    }
    text += QByteArrayView(file.bytes).sliced(begin);
    return text == file.bytes ? file.bytes : text;
}

} // namespace

void sealValues(QList<EmittedFile> &files, const QList<EncryptedValue> &values)
{
    if (values.isEmpty())
        return;
    QHash<model::ItemRef, QList<const EncryptedValue *>> byItem;
    for (const EncryptedValue &value : values)
        byItem[value.item].append(&value);
    for (EmittedFile &file : files)
        file.bytes = sealed(file, byItem);
}

} // namespace csis::lifecycle
