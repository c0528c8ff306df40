// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/reader.h"

#include "core/yaml/builder.h"
#include "core/yaml/bytechecks.h"

#include <QCoreApplication>

#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::yaml {
namespace {

struct Reading {
    Q_DECLARE_TR_FUNCTIONS(YamlReader)
};

/// Words that stand alone between keys are a key that is being typed: with blanks in their place all that follows can be
/// read. False when they are more than words.
bool blankWords(CheckedText &text, const SourceRange &words)
{
    const qsizetype begin = words.begin.offset;
    const qsizetype end = text.map->lineEnd(words.begin.line);
    if (text.scanned.size() != text.bytes.size() || begin >= end)
        return false; // a byte order mark moves the places
    const QByteArrayView line = QByteArrayView(text.scanned).sliced(begin, end - begin);
    const bool plain = std::ranges::all_of(line, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.' || c == ' ' || c == '\r';
    });
    if (!plain || line.trimmed().isEmpty())
        return false;
    std::ranges::replace_if(text.scanned.begin() + begin, text.scanned.begin() + end, [](char c) { return c != '\r'; }, ' ');
    return true;
}

/// A non-breaking space after a key's colon hides the key, and the parser fails on that line or a later one. If the text
/// parses with plain spaces there, reports them as the cause and returns true.
bool readPastOddSpaces(const Source &source, CheckedText &text, const Budget &budget, Document &document)
{
    if (text.oddSpaces.empty())
        return false;
    static const QRegularExpression key(uR"(^\x{FEFF}?[ -]*[\w."'-]+:$)"_s);
    const QByteArray nbsp = "\xC2\xA0";
    const QByteArray original = text.scanned;
    QList<Diagnostic> causes;
    constexpr qsizetype longestKey = 200;
    const qsizetype shift = text.bytes.size() - original.size();
    for (const qsizetype offset : text.oddSpaces) {
        const QByteArray before = text.bytes.mid(std::max<qsizetype>(0, offset - longestKey), std::min(offset, longestKey));
        if (offset < shift || original.mid(offset - shift, 2) != nbsp || !key.match(QString::fromUtf8(before.sliced(before.lastIndexOf('\n') + 1))).hasMatch())
            continue;
        causes.append(oddSpaceFinding(source, text, offset, true));
    }
    const auto parses = [&] {
        Builder builder(source, text, budget);
        document.root = builder.build();
        return !hasErrors(builder.diagnostics());
    };
    if (causes.isEmpty() || parses())
        return false;
    for (const Diagnostic &cause : std::as_const(causes))
        text.scanned.replace(cause.where.range.begin.offset - shift, 2, "\x01\x01");
    text.scanned.replace("\x01\x01", " "); // one character for one, as the parser counts characters
    if (!parses()) {
        text.scanned = original;
        return false;
    }
    document.diagnostics += causes;
    return true;
}

} // namespace

Document read(const Source &source, const Budget &budget)
{
    Document document;
    if (source.bytes.size() > budget.bytes) {
        Diagnostic diagnostic;
        diagnostic.id = u"yaml.budget"_s;
        diagnostic.message = Reading::tr("the file is larger than %1 MB: split it").arg(budget.bytes / (1024 * 1024));
        diagnostic.where.file = source.file;
        document.diagnostics.append(diagnostic);
        return document;
    }
    CheckedText text = checkBytes(source, document.diagnostics);
    if (!text.isText || readPastOddSpaces(source, text, budget, document))
        return document;
    constexpr int mostStray = 3; // each costs another reading
    for (int stray = 0;; ++stray) {
        Builder builder(source, text, budget);
        document.root = builder.build();
        if (stray == mostStray || !builder.strayWords() || !blankWords(text, builder.strayWords()->where.range)) {
            document.diagnostics.append(builder.diagnostics());
            break;
        }
        document.diagnostics.append(*builder.strayWords());
    }
    std::ranges::stable_sort(document.diagnostics, {}, [](const Diagnostic &d) { return d.where.range.begin.offset; });
    return document;
}

} // namespace csis::yaml
