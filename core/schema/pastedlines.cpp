// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/pastedlines.h"

#include "core/schema/indentation.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::schema {

namespace {

using yaml::LineShape;

QList<LineShape> shapesWithContent(const QString &text)
{
    QList<LineShape> shapes;
    for (const QStringView line : QStringView(text).split(u'\n'))
        shapes.append(yaml::shapeOf(line));
    shapes.removeIf([](const LineShape &line) { return line.blank; });
    return shapes;
}

// A selection often begins at the first word of a line. The other lines show how far that was indented.
int lostIndentation(const QList<LineShape> &lines)
{
    const LineShape &first = lines.first();
    if (first.indent() > 0 || lines.size() < 2 || !first.missingClosers().isEmpty())
        return 0;
    auto sibling = lines.begin() + 1;
    if (first.opensBlock() || first.opensText()) {
        const int inner = sibling->indent();
        const bool isList = first.opensBlock() && !sibling->dashes.isEmpty();
        sibling = std::find_if(sibling, lines.end(), [&](const LineShape &line) {
            return line.indent() < inner || (isList && line.indent() == inner && line.dashes.isEmpty());
        });
        if (sibling == lines.end())
            return inner > 2 * indentStep ? inner - indentStep - first.content : 0;
    }
    return sibling->content - first.content;
}

// Moves the lines so that column `from` becomes `to`. A top-level key that follows deeper lines stays.
QString shifted(const QString &text, int from, int to)
{
    QStringList lines = text.split(u'\n');
    for (QString &line : lines) {
        const int indent = yaml::shapeOf(line).indent();
        if (!line.isEmpty() && (indent > 0 || from == 0))
            line.replace(0, indent, QString(std::max(0, indent - from + to), u' '));
    }
    return lines.join(u'\n');
}

QString fitScript(const QString &pasted, int column, int leastColumn)
{
    int least = int(pasted.size());
    for (const QStringView line : QStringView(pasted).split(u'\n')) {
        if (!line.trimmed().isEmpty())
            least = std::min(least, yaml::shapeOf(line).indent());
    }
    return shifted(pasted, least, std::max(column == 0 ? least : column, leastColumn));
}

// `head` holds only spaces and dashes.
QString fitEntries(const Indentation &place, const QString &head, const QString &pasted)
{
    const QList<LineShape> lines = shapesWithContent(pasted);
    const LineShape &first = lines.first();
    const LineShape here = yaml::shapeOf(head);
    const int lost = pasted.startsWith(u'#')    ? first.indent()
                     : pasted.front().isSpace() ? 0
                                                : std::max(0, lostIndentation(lines));
    const int from = std::max(lost, first.indent());
    const QString whole = QString(lost, u' ') + pasted;
    if (!here.dashes.isEmpty() && first.dashes.isEmpty()) {
        const QString dash = head.endsWith(u' ') ? head : head + u' ';
        const QString keys = shifted(whole, from, int(dash.size()));
        return dash + keys.sliced(yaml::shapeOf(keys).indent());
    }
    return shifted(whole, from, place.ofLine(first, head.isEmpty() ? from : here.indent()));
}

} // namespace

QString fitPastedText(const Kind *document, const QString &before, const QString &after, QString pasted)
{
    pasted.replace(u"\r\n"_s, u"\n"_s);
    const QString head = before.sliced(before.lastIndexOf(u'\n') + 1);
    const bool endsLine = after.section(u'\n', 0, 0).trimmed().isEmpty();
    const bool hasLines = pasted.trimmed().contains(u'\n');
    const QString text = before + u'\n' + (head.trimmed().isEmpty() ? head : u"#"_s) + after;
    const Indentation place(document, QStringView(text).split(u'\n'), int(before.count(u'\n')));
    const LineShape here = yaml::shapeOf(head);
    const LineShape first = shapesWithContent(pasted).value(0);
    const bool isYaml = !first.dashes.isEmpty() || !first.key.isEmpty();
    // The text after the cursor keeps its column.
    const QString tail(pasted.endsWith(u'\n') ? here.indent() : 0, u' ');

    if (pasted.trimmed().isEmpty())
        return head + pasted;
    if (place.isInValue(here.indent()) ||
        (head.isEmpty() && !isYaml && place.isInValue(place.valueColumn()))) {
        const QString script = fitScript(pasted, here.indent(), place.valueColumn()) + tail;
        if (head.trimmed().isEmpty())
            return script;
        return head + pasted.section(u'\n', 0, 0) + script.sliced(script.section(u'\n', 0, 0).size());
    }
    if (isYaml && here.content == head.size())
        return fitEntries(place, head, pasted) + tail;
    const bool isWholeLines = isYaml && (hasLines || pasted.endsWith(u'\n'));
    if (endsLine && (isWholeLines || here.opensText()) && here.missingClosers().isEmpty())
        return head + u'\n' +
               fitPastedText(document, before + u'\n' + QString(place.ofNextLine(head), u' '), after,
                             pasted.sliced(pasted.startsWith(u'\n') ? 1 : 0));
    // A value that was copied from a terminal, such as a public key, brings its line break along.
    const bool isValue = !hasLines && !isYaml && !here.blank && pasted.endsWith(u'\n');
    return head + (isValue ? pasted.chopped(1) : pasted);
}

} // namespace csis::schema
