// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/keylines.h"

#include "core/yaml/editor.h"
#include "core/yaml/layout.h"
#include "core/yaml/nodedata.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::yaml {

namespace {

qsizetype indexOfKey(const QList<Entry> &entries, const QString &key)
{
    const auto found = std::ranges::find(entries, key, [](const Entry &entry) { return entry.key.text(); });
    return found == entries.end() ? -1 : found - entries.begin();
}

bool isBlockMappingInPlace(const Editor &editor, const Path &path)
{
    const Node node = at(editor.root(), path);
    return node.isMapping() && node.style() == Style::Block && node.alias().isEmpty() &&
           !editor.refusal(path);
}

} // namespace

QString dedented(QByteArrayView text, qsizetype columns)
{
    QStringList lines =
        QString::fromUtf8(text).replace(u"\r\n"_s, u"\n"_s).replace(u'\r', u'\n').split(u'\n');
    for (qsizetype i = 1; i < lines.size(); ++i) {
        qsizetype blanks = 0;
        while (blanks < std::min(columns, lines[i].size()) && lines[i][blanks] == u' ')
            ++blanks;
        lines[i].remove(0, blanks);
    }
    return lines.join(u'\n');
}

Result<QString> keyLines(const Source &source, const Node &root, const Path &key)
{
    const Editor editor(source, root);
    if (key.isEmpty() || !isBlockMappingInPlace(editor, parentOf(key)))
        return std::unexpected(unsupportedPlace(key));
    const Node mapping = at(root, parentOf(key));
    const QList<Entry> own = ownEntries(mapping);
    const qsizetype index = indexOfKey(own, key.last().key);
    if (index < 0)
        return std::unexpected(missingPlace(key));
    const Piece piece = piecesOf(editor.outline(mapping), own).at(index);
    return dedented(editor.bytes().sliced(piece.begin, piece.end - piece.begin),
                    mapping.range().begin.column);
}

Result<QList<TextEdit>> insertKeyLines(const Source &source, const Node &root, const Path &mapping,
                                       const QString &lines, const QString &previous)
{
    const Editor editor(source, root);
    const Document added = read({{}, lines.toUtf8() + '\n'});
    if (!isBlockMappingInPlace(editor, mapping) || hasErrors(added.diagnostics) ||
        added.root.entries().size() != 1)
        return std::unexpected(unsupportedPlace(mapping));
    const Node node = at(root, mapping);
    const QList<Entry> own = ownEntries(node);
    const QList<Piece> pieces = piecesOf(editor.outline(node), own);
    qsizetype end =
        std::max(editor.map().lineEnd(node.range().end.line), pieces.isEmpty() ? 0 : pieces.last().end);
    if (const qsizetype index = previous.isEmpty() ? -1 : indexOfKey(own, previous); index >= 0)
        end = pieces.at(index).end;
    const int column = node.range().begin.column;
    const TextEdit edit =
        editor.insert(end, editor.lineEnd() + spaces(column) + editor.indented(lines, column));
    return editor.finish({edit}, mapping, [&](const Node &before, const Node &after) {
        QList<Entry> wanted = before.entries();
        if (const qsizetype merged = indexOfKey(wanted, added.root.entries().first().key.text()); merged >= 0)
            wanted.removeAt(merged);
        wanted += added.root.entries();
        return after.size() == wanted.size() && sameEntries(wanted, after.entries());
    });
}

} // namespace csis::yaml
