// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/unsharing.h"

#include "core/yaml/editor.h"
#include "core/yaml/keylines.h"
#include "core/yaml/layout.h"
#include "core/yaml/nodedata.h"
#include "core/yaml/writtentree.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::yaml {

namespace {

bool isWithin(const Path &path, const Path &outer)
{
    return path.mid(0, outer.size()) == outer;
}

qsizetype errorCount(const Document &document)
{
    return std::ranges::count(document.diagnostics, Severity::Error, &Diagnostic::severity);
}

/// Rewrites a text in small steps, and takes a step only if the document means the same after it. Each
/// function returns whether it has succeeded.
class Unsharer
{
public:
    Unsharer(const Source &source, const Node &root) : m_source(source), m_root(root), m_written(source) {}

    const QByteArray &bytes() const { return m_source.bytes; }

    bool prepare(const Path &path, PlannedEdit edit)
    {
        return own(path, edit) && releaseOthers(path, edit) && (edit != PlannedEdit::Copy || strip(path));
    }

private:
    using Alias = WrittenTree::Alias;

    bool adopt(const QByteArray &bytes)
    {
        const Document after = read({m_source.file, bytes});
        if (bytes == m_source.bytes || !after.root.sameValue(m_root) ||
            (errorCount(after) > 0 && errorCount(after) > errorCount(read(m_source))))
            return false;
        m_source.bytes = bytes;
        m_root = after.root;
        m_written = WrittenTree(m_source);
        return true;
    }

    bool adoptEdits(const Result<QList<TextEdit>> &edits)
    {
        return edits && adopt(yaml::apply(m_source, *edits));
    }

    // The offsets are those of the masked text.
    bool replace(qsizetype begin, qsizetype end, const QString &text = {})
    {
        return adopt(
            unmaskAliases(QByteArray(m_written.source().bytes).replace(begin, end - begin, text.toUtf8())));
    }

    bool holdsAnchor(const Path &path) const
    {
        return std::ranges::any_of(m_written.anchors(), [&](const Path &one) { return isWithin(one, path); });
    }

    // Writes a merged key into the mapping itself.
    bool pin(const Path &mapping, const QString &key, bool withComments)
    {
        const Node value = at(m_root, mapping).find(key);
        const Path origin = m_written.placeOf(mapping + Path{{key}});
        if ((withComments || value.range().begin.line != value.range().end.line) && !holdsAnchor(origin)) {
            const Result<QString> lines = keyLines(m_written.source(), m_written.root(), origin);
            if (lines && adoptEdits(insertKeyLines(m_source, m_root, mapping,
                                                   QString::fromUtf8(unmaskAliases(lines->toUtf8())))))
                return true;
        }
        return adoptEdits(insertKey(m_source, m_root, mapping, key, flowText(value)));
    }

    // Writes all merged keys into the mapping, and removes its `<<`.
    bool expand(const Path &mapping)
    {
        const Path merge = mapping + Path{{WrittenTree::mergeKey()}};
        if (!releaseOthers(merge, PlannedEdit::Remove))
            return false;
        for (const Node resolved = at(m_root, mapping); const Entry &entry : resolved.entries()) {
            if (!at(m_written.root(), mapping).entry(entry.key.text()) &&
                !pin(mapping, entry.key.text(), true))
                return false;
        }
        const Source masked = m_written.source();
        const Node written = at(m_written.root(), mapping);
        const Entry *entry = written.entry(merge.last().key);
        if (!entry)
            return false;
        if (const auto edits = removeKey(masked, m_written.root(), mapping, merge.last().key)) {
            const QByteArray without = yaml::apply(masked, *edits);
            if (without.count('#') == masked.bytes.count('#') || written.style() == Style::Flow)
                return adopt(unmaskAliases(without));
        }
        qsizetype end = entry->value.range().end.offset; // its comments stay
        while (end < masked.bytes.size() && QByteArrayView(" \t\r\n").contains(masked.bytes[end]))
            ++end;
        return replace(entry->key.range().begin.offset, end);
    }

    // Replaces an alias with its value, in the anchor's layout if that fits.
    bool writeOut(const Path &path)
    {
        const Source masked = m_written.source();
        const Editor editor(masked, m_written.root());
        const SourceRange alias = at(editor.root(), path).range();
        const Path anchor = m_written.follow(path);
        const Node value = at(editor.root(), anchor);
        const qsizetype begin = value.range().begin.offset;
        if (value.style() == Style::Block) {
            const qsizetype end = editor.map().lineEnd(value.range().end.line);
            const qsizetype column = editor.anchorColumn(path) + editor.mappingStep();
            const qsizetype lineEnd = editor.map().lineEnd(alias.end.line);
            const QString comment =
                QString::fromUtf8(masked.bytes.sliced(alias.end.offset, lineEnd - alias.end.offset));
            const QString lines =
                dedented(editor.bytes().sliced(begin, end - begin), value.range().begin.column);
            if (!lines.contains(u'&') && !editor.insideFlow(path) &&
                replace(alias.begin.offset - 1, lineEnd,
                        comment + editor.lineEnd() + spaces(column) + editor.indented(lines, column)))
                return true;
        } else if (value.isScalar()) {
            const QString lines = dedented(editor.bytes().sliced(begin, value.range().end.offset - begin),
                                           editor.anchorColumn(anchor));
            if (replace(alias.begin.offset, alias.end.offset,
                        editor.indented(lines, editor.anchorColumn(path))))
                return true;
        }
        return replace(alias.begin.offset, alias.end.offset, flowText(at(m_root, path)));
    }

    bool dropAnchor(const Path &path)
    {
        const Node node = at(m_written.root(), path);
        const QByteArray bytes = m_written.source().bytes;
        const QByteArray name = '&' + anchorAt(node).toUtf8();
        const qsizetype begin = bytes.indexOf(name, writtenBegin(node));
        if (begin < 1)
            return false;
        const qsizetype end = begin + name.size();
        const qsizetype value = std::max(end, node.range().begin.offset);
        return (bytes.sliced(end, value - end).trimmed().isEmpty() && replace(begin, value)) ||
               replace(begin - 1, end);
    }

    bool addAnchor(const Path &path, const QString &name)
    {
        const Source masked = m_written.source();
        const Editor editor(masked, m_written.root());
        const Position begin = at(editor.root(), path).range().begin;
        if (at(editor.root(), path).style() != Style::Block)
            return replace(begin.offset, begin.offset, u'&' + name + u' ');
        const Node parent = at(editor.root(), parentOf(path));
        const qsizetype afterMark =
            1 + (parent.isMapping()
                     ? parent.entry(path.last().key)->key.range().end.offset
                     : piecesOf(editor.outline(parent), parent.items()).at(path.last().index).core);
        if (editor.map().lineOf(afterMark) == begin.line)
            return replace(begin.offset, begin.offset, u'&' + name + editor.lineEnd() + spaces(begin.column));
        return replace(afterMark, afterMark, u" &"_s + name);
    }

    // Ends one use of an anchor. The copy takes over the anchor if the remaining aliases keep their values.
    bool release(const Alias &alias)
    {
        const QString name = anchorAt(at(m_written.root(), alias.anchor));
        if (!(alias.mergedInto ? expand(*alias.mergedInto) : writeOut(alias.path)))
            return false;
        const Path copy = alias.mergedInto.value_or(alias.path);
        if (!copy.isEmpty() && std::ranges::contains(m_written.aliases(), alias.anchor, &Alias::anchor)) {
            Unsharer trial = *this;
            if (trial.addAnchor(copy, name) && trial.dropAnchor(alias.anchor))
                *this = trial;
        }
        return true;
    }

    // Makes the path lead through no alias and no merged key.
    bool own(const Path &path, PlannedEdit edit)
    {
        for (qsizetype depth = 1; depth <= path.size(); ++depth) {
            const Path here = path.first(depth);
            const Path parent = parentOf(here);
            const bool isInherited = here.last().index < 0 && m_written.inherits(parent, here.last().key);
            if (depth == path.size() && edit == PlannedEdit::Remove)
                return !isInherited || expand(parent);
            if (isInherited && at(m_written.root(), here).isMissing() && !pin(parent, here.last().key, false))
                return false;
            if (m_written.follow(here) != here && !writeOut(here))
                return false;
        }
        return true;
    }

    bool isAffected(const Alias &alias, const Path &path, PlannedEdit edit) const
    {
        if (isWithin(alias.anchor, path))
            return edit == PlannedEdit::Extend ? alias.anchor == path : !isWithin(alias.path, path);
        return isWithin(path, alias.anchor) &&
               !(alias.mergedInto &&
                 at(m_written.root(), *alias.mergedInto).entry(path[alias.anchor.size()].key));
    }

    // Gives everything that would change along with the path a value of its own.
    bool releaseOthers(const Path &path, PlannedEdit edit)
    {
        while (true) {
            const auto found = std::ranges::find_if(
                m_written.aliases(), [&](const Alias &one) { return isAffected(one, path, edit); });
            if (found == m_written.aliases().end())
                return true;
            const Alias alias = *found;
            const QString key = path.value(alias.anchor.size()).key;
            const bool canOverride =
                alias.mergedInto && !key.isEmpty() && at(m_root, *alias.mergedInto).entry(key);
            if (!(canOverride ? pin(*alias.mergedInto, key, false) : release(alias)))
                return false;
        }
    }

    // Removes the aliases and anchors inside a value that nothing else refers to.
    bool strip(const Path &path)
    {
        while (true) {
            const auto found = std::ranges::find_if(
                m_written.aliases(), [&](const Alias &one) { return isWithin(one.path, path); });
            if (found == m_written.aliases().end())
                break;
            if (const Alias alias = *found;
                !(alias.mergedInto ? expand(*alias.mergedInto) : writeOut(alias.path)))
                return false;
        }
        const QList<Path> anchors = m_written.anchors();
        return std::ranges::all_of(anchors,
                                   [&](const Path &one) { return !isWithin(one, path) || dropAnchor(one); });
    }

    Source m_source;
    Node m_root;
    WrittenTree m_written;
};

} // namespace

Result<QByteArray> unshared(const Source &source, const Node &root, const Path &path, PlannedEdit edit)
{
    if (!mayHaveAliases(source.bytes) && (edit != PlannedEdit::Copy || !source.bytes.contains('&')))
        return source.bytes;
    Unsharer unsharer(source, root);
    if (!unsharer.prepare(path, edit))
        return std::unexpected(unsupportedPlace(path));
    return unsharer.bytes();
}

QList<TextEdit> editBetween(const QByteArray &before, const QByteArray &after)
{
    if (before == after)
        return {};
    const TextMap map(before);
    const qsizetype begin =
        map.lineBegin(map.lineOf(std::ranges::mismatch(before, after).in1 - before.begin()));
    const QByteArrayView was = QByteArrayView(before).sliced(begin);
    const QByteArrayView now = QByteArrayView(after).sliced(begin);
    const qsizetype same =
        std::mismatch(was.rbegin(), was.rend(), now.rbegin(), now.rend()).first - was.rbegin();
    const qsizetype differs = before.size() - same;
    const int line = map.lineOf(differs);
    const qsizetype end = differs == map.lineBegin(line) ? differs
                          : differs <= map.lineEnd(line) ? map.lineEnd(line)
                                                         : differs + 1;
    return {{map.range(begin, end), QString::fromUtf8(now.chopped(before.size() - end))}};
}

} // namespace csis::yaml
