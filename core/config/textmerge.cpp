// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/textmerge.h"

#include "core/base/threeway.h"
#include "core/yaml/reader.h"

#include <QHash>

#include <algorithm>
#include <optional>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// The text of one key or list entry, with the comments above it.
struct TextPart
{
    QByteArray text;
    yaml::Node value = {};
    qsizetype offset = 0; ///< of the text in its file
};

/// A mapping or a list, cut into its entries.
struct SplitText
{
    QByteArray head;
    QByteArray tail;
    QStringList names;
    QHash<QString, TextPart> parts;
    QByteArray layout; ///< entries can be mixed only if this is equal

    // A renamed item is still the one that the other side has edited.
    void useNamesOf(const SplitText &base)
    {
        for (QString &name : names) {
            for (const yaml::Node &former : yaml::asList(parts.value(name).value.find(u"moved_from"))) {
                if (base.parts.contains(name) || !base.parts.contains(former.text()) ||
                    parts.contains(former.text()))
                    continue;
                parts.insert(former.text(), parts.take(name));
                name = former.text();
            }
        }
    }
};

QString mergeNameOf(const yaml::Node &key)
{
    return key.isScalar() ? key.text() : key.find(u"name").text();
}

// Nothing for scalars, aliases, entries without a unique name, and flow style that spans lines.
std::optional<SplitText> splitEntries(const TextPart &whole)
{
    const yaml::Node &node = whole.value;
    const QByteArray &text = whole.text;
    const bool isFlow = node.style() == yaml::Style::Flow;
    if ((!node.isMapping() && !node.isSequence()) || !node.alias().isEmpty() ||
        (isFlow && node.range().begin.line != node.range().end.line))
        return {};
    QList<yaml::Entry> entries = node.entries();
    for (const yaml::Node &item : node.items())
        entries.append({item, item});
    SplitText split;
    split.layout = QByteArray::number(int(node.kind()));
    qsizetype done = entries.isEmpty() ? node.range().end.offset - whole.offset - 1 : 0;
    split.head = text.left(done);
    for (const auto &[key, value] : std::as_const(entries)) {
        const QString name = mergeNameOf(key);
        qsizetype begin = key.range().begin.offset - whole.offset;
        qsizetype end = std::max(key.range().end.offset, value.range().end.offset) - whole.offset;
        if (name.isEmpty() || split.parts.contains(name) || begin < done || end > text.size() ||
            (isFlow && done > 0 && text.sliced(done, begin - done).trimmed() != ","))
            return {};
        if (!isFlow) {
            const qsizetype line = QByteArrayView(text).first(begin).lastIndexOf('\n') + 1;
            const QByteArray indentation = text.sliced(line, begin - line);
            // The first key of a list entry carries the dash, so it must stay the first.
            if (done == 0)
                split.layout +=
                    ':' + indentation +
                    (node.isMapping() && indentation.contains('-') ? name.toUtf8() : QByteArray());
            begin = done == 0 ? line : done;
            end = text.indexOf('\n', end - 1) + 1;
        }
        if (end <= begin)
            return {};
        if (done == 0)
            split.head = text.first(begin);
        split.names.append(name);
        split.parts.insert(name, {text.sliced(begin, end - begin), value, whole.offset + begin});
        done = end;
    }
    split.tail = text.mid(done);
    return split;
}

// New entries follow the one that they follow on their own side. If one side has reordered them, that holds.
QStringList mergedOrder(const SplitText &base, const SplitText &mine, const SplitText &theirs)
{
    const auto common = [](QStringList names, const SplitText &other) {
        names.removeIf([&](const QString &name) { return !other.parts.contains(name); });
        return names;
    };
    const bool hasTheirOrder = common(theirs.names, base) != common(base.names, theirs);
    const SplitText &second = hasTheirOrder ? mine : theirs;
    QStringList order = (hasTheirOrder ? theirs : mine).names;
    qsizetype next = 0;
    for (const QString &name : second.names) {
        if (const qsizetype known = order.indexOf(name); known >= 0) {
            next = known + 1;
            continue;
        }
        while (next < order.size() && !second.parts.contains(order[next]))
            ++next;
        order.insert(next++, name);
    }
    return order;
}

// Taking both changes would say what neither side meant: both replaced the same entry, or nothing is left.
bool areContradictory(const SplitText &base, const SplitText &mine, const SplitText &theirs)
{
    const auto hasOwn = [](const SplitText &side, const SplitText &a, const SplitText &b) {
        return std::ranges::any_of(side.names, [&](const QString &name) {
            return !a.parts.contains(name) && !b.parts.contains(name);
        });
    };
    const bool iAdd = hasOwn(mine, base, theirs);
    const bool theyAdd = hasOwn(theirs, base, mine);
    if (iAdd || theyAdd)
        return iAdd && theyAdd && hasOwn(base, mine, theirs);
    return std::ranges::none_of(mine.names, [&](const QString &name) { return theirs.parts.contains(name); });
}

/// Walks the three texts together, and collects the conflicts.
class TextMerger
{
public:
    explicit TextMerger(QList<MergeChoice> choices) : m_choices(std::move(choices)) {}

    const QList<TextConflict> &conflicts() const { return m_conflicts; }

    QByteArray merge(const QStringList &path, const TextPart &base, const TextPart &mine,
                     const TextPart &theirs)
    {
        if (mine.text == theirs.text || theirs.text == base.text)
            return mine.text;
        if (mine.text == base.text)
            return theirs.text;
        // Two new items of one name are not one item.
        if (mine.text.isEmpty() || theirs.text.isEmpty() || (base.text.isEmpty() && !mine.value.isSequence()))
            return decide({path, mine.text, theirs.text});
        std::optional<SplitText> my = splitEntries(mine);
        std::optional<SplitText> their = splitEntries(theirs);
        const bool wasEmpty =
            base.text.isEmpty() || base.value.isNull() || (base.value.isSequence() && base.value.size() == 0);
        const std::optional<SplitText> old = wasEmpty ? SplitText() : splitEntries(base);
        if (!old || !my || !their || my->layout != their->layout || (!wasEmpty && old->layout != my->layout))
            return mergeLines(path, base.text, mine.text, theirs.text);
        my->useNamesOf(*old);
        their->useNamesOf(*old);
        if (areContradictory(*old, *my, *their))
            return mergeLines(path, base.text, mine.text, theirs.text);
        const QByteArray head = mergeLines(path, old->head, my->head, their->head);
        QByteArrayList entries;
        for (const QString &name : mergedOrder(*old, *my, *their))
            entries.append(merge(path + QStringList{name}, old->parts.value(name), my->parts.value(name),
                                 their->parts.value(name)));
        entries.removeAll(QByteArray());
        return head + entries.join(mine.value.style() == yaml::Style::Flow ? ", " : "") +
               mergeLines(path, old->tail, my->tail, their->tail);
    }

private:
    QByteArray decide(const TextConflict &conflict)
    {
        const MergeChoice choice = m_choices.value(m_conflicts.size());
        m_conflicts.append(conflict);
        if (choice != MergeChoice::Both)
            return choice == MergeChoice::Theirs ? conflict.theirs : conflict.mine;
        const bool isInFlow =
            !conflict.mine.isEmpty() && !conflict.theirs.isEmpty() && !conflict.mine.endsWith('\n');
        return conflict.mine + (isInFlow ? ", " : "") + conflict.theirs;
    }

    // Latin-1 maps bytes to characters one to one, which preserves any encoding.
    QByteArray mergeLines(const QStringList &path, const QByteArray &base, const QByteArray &mine,
                          const QByteArray &theirs)
    {
        const auto lines = [](const QByteArray &bytes) {
            QStringList all = QString::fromLatin1(bytes).split(u'\n');
            for (qsizetype i = 0; i + 1 < all.size(); ++i)
                all[i] += u'\n';
            return all;
        };
        QByteArray merged;
        for (const ThreeWayBlock &block : threeWay(lines(base), lines(mine), lines(theirs))) {
            const TextConflict sides{path, block.mine.join(QString()).toLatin1(),
                                     block.theirs.join(QString()).toLatin1()};
            if (block.kind == ThreeWayBlock::Kind::Conflict)
                merged += decide(sides);
            else
                merged += block.kind == ThreeWayBlock::Kind::Theirs ? sides.theirs : sides.mine;
        }
        return merged;
    }

    QList<MergeChoice> m_choices;
    QList<TextConflict> m_conflicts;
};

TextPart wholeText(QByteArray bytes)
{
    if (!bytes.isEmpty() && !bytes.endsWith('\n'))
        bytes += '\n';
    const yaml::Document document = yaml::read({{}, bytes});
    return {bytes, document.diagnostics.isEmpty() ? document.root : yaml::Node()};
}

} // namespace

MergedText mergeTexts(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                      const QList<MergeChoice> &choices)
{
    TextMerger merger(choices);
    QByteArray bytes = merger.merge({}, wholeText(base), wholeText(mine), wholeText(theirs));
    if (!(mine.endsWith('\n') == base.endsWith('\n') ? theirs : mine).endsWith('\n') && bytes.endsWith('\n'))
        bytes.chop(1);
    return {bytes, merger.conflicts()};
}

} // namespace csis::config
