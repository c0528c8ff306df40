// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/slips.h"

#include "core/schema/indentation.h"
#include "core/schema/say.h"
#include "core/yaml/edits.h"
#include "core/yaml/textmap.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::schema {

namespace {

struct Slip
{
    QString message;
    QString title;
    QStringList corrected; ///< replaces as many lines, beginning with the line at fault
};

/// Lists what may be wrong with one line, the most likely first.
class SlipFinder
{
public:
    SlipFinder(const Kind *document, const QList<QStringView> &lines, int line)
        : m_lines(lines.sliced(line)), m_text(lines.at(line).toString()),
          m_shape(yaml::shapeOf(lines.at(line))), m_place(document, lines, line)
    {
    }

    QList<Slip> find(bool parses)
    {
        if (m_place.isInValue(m_shape.indent()))
            return {};
        checkPunctuation(parses);
        checkDash();
        if (!parses)
            checkIndentation();
        else if (!m_shape.key.isEmpty() && m_shape.indent() == 0)
            proposeColumn(m_place.ofLine(m_shape, 0));
        return m_found;
    }

private:
    QString replaced(qsizetype at, qsizetype length, const QString &with) const
    {
        return QString(m_text).replace(at, length, with);
    }

    void checkPunctuation(bool parses)
    {
        static const QRegularExpression tightColon(uR"((?:^[ -]*|[{,] *)(\w+):(?=[^\s/]|/[^/]))"_s);
        static const QRegularExpression noColon(uR"(^[ -]*(\w+)( *[=;] *| +(?=[^\s#:])))"_s);
        const bool isFlow = m_shape.value().startsWith(u'{') || m_shape.value().startsWith(u"[{");
        if (const auto match = tightColon.match(m_text);
            match.hasMatch() &&
            (isFlow || (match.capturedStart() == 0 && (!parses || m_place.knowsKey(match.captured(1))))))
            m_found.append({Say::tr("A space is missing after the colon."),
                            Say::tr("Add the space"),
                            {replaced(match.capturedEnd(), 0, u" "_s)}});
        if (const auto match = noColon.match(m_text); match.hasMatch() && m_place.knowsKey(match.captured(1)))
            m_found.append({Say::tr("A colon is missing after '%1'.").arg(match.captured(1)),
                            Say::tr("Add the colon"),
                            {replaced(match.capturedStart(2), match.capturedLength(2), u": "_s)}});
        if (parses)
            return;
        const QString value = m_shape.value().toString();
        const qsizetype end = m_text.indexOf(value, m_shape.restColumn) + value.size();
        if (m_shape.key.isEmpty() && m_place.knowsKey(value))
            m_found.append({Say::tr("A colon is missing after '%1'.").arg(value),
                            Say::tr("Add the colon"),
                            {replaced(end, 0, u":"_s)}});
        if (const QString closers = m_shape.missingClosers(); !closers.isEmpty())
            m_found.append({Say::tr("The closing %1 is missing.").arg(closers),
                            Say::tr("Add %1").arg(closers),
                            {replaced(end, 0, closers)}});
    }

    void checkDash()
    {
        const Indentation::Block *list = m_place.listAt(m_shape.indent());
        if (!list || !m_shape.dashes.isEmpty())
            return;
        const QString dash = QString(m_place.ofDash(m_shape.indent()), u' ') + u"- "_s;
        const auto isNamed = [&](const Indentation::Block &block) {
            return block.column > list->column && block.keys.contains(m_shape.key);
        };
        if (m_text.at(m_shape.content) == u'-')
            m_found.append({Say::tr("A space is missing after the dash."),
                            Say::tr("Add the space"),
                            {replaced(0, m_shape.content + 1, dash)}});
        else if (list->kind && m_shape.key == "name"_L1 &&
                 (list == &m_place.blocks().last() || std::ranges::any_of(m_place.blocks(), isNamed)))
            propose({Say::tr("A new entry must begin with a dash."),
                     Say::tr("Add the dash"),
                     {replaced(0, m_shape.content, dash)}},
                    m_shape.content, int(dash.size()) - m_shape.content);
    }

    void checkIndentation()
    {
        if (m_shape.key.isEmpty() && m_shape.dashes.isEmpty())
            return;
        const int indent = m_shape.indent();
        proposeColumn(m_place.ofLine(m_shape, indent));
        // The schema does not know every key, and the next line may be misplaced too.
        QList<Indentation::Block> blocks = m_place.blocks();
        blocks.removeIf(
            [&](const Indentation::Block &block) { return block.isList == m_shape.dashes.isEmpty(); });
        if (blocks.isEmpty() || std::ranges::contains(blocks, indent, &Indentation::Block::column))
            return;
        proposeColumn(std::ranges::min(blocks, {}, [&](const Indentation::Block &block) {
                          return std::pair(block.kind && !block.kind->field(m_shape.key),
                                           std::abs(block.column - indent));
                      }).column);
    }

    void proposeColumn(int column)
    {
        const int shift = column - m_shape.indent();
        if (shift != 0)
            propose({shift < 0 ? Say::tr("This line is indented too far.")
                               : Say::tr("This line is not indented enough."),
                     Say::tr("Fix the indentation"),
                     {replaced(0, m_shape.indent(), QString(column, u' '))}},
                    std::max(m_shape.indent(), 1), shift);
    }

    // Proposes the correction alone, and also together with the following lines from `column` on.
    void propose(Slip slip, int column, int shift)
    {
        m_found.append(slip);
        for (const QStringView text : m_lines.sliced(1)) {
            const yaml::LineShape line = yaml::shapeOf(text);
            const bool isNextEntry =
                line.indent() == column && !line.dashes.isEmpty() && m_shape.dashes.isEmpty();
            if (!line.blank && (line.indent() < column || isNextEntry))
                break;
            slip.corrected.append(
                line.indent() < column
                    ? text.toString()
                    : QString(std::max(0, line.indent() + shift), u' ').append(text.sliced(line.indent())));
        }
        if (slip.corrected.size() > 1 && shift != 0)
            m_found.append(slip);
    }

    QList<QStringView> m_lines; ///< from this one on
    QString m_text;
    yaml::LineShape m_shape;
    Indentation m_place;
    QList<Slip> m_found;
};

// The first line from `from` on that has a YAML error, or `none`.
int nextErrorLine(const QByteArray &bytes, int from, int none)
{
    const yaml::Document document = yaml::read({{}, bytes});
    for (const Diagnostic &problem : document.diagnostics) {
        if (problem.severity == Severity::Error && problem.where.range.begin.line >= from)
            return problem.where.range.begin.line;
    }
    return none;
}

} // namespace

void explainSlip(Diagnostic &error, const Kind *document, const QByteArray &bytes)
{
    if (!bytes.isValidUtf8())
        return;
    const QString text = QString::fromUtf8(bytes).remove(u'\r');
    const QList<QStringView> lines = QStringView(text).split(u'\n');
    const yaml::TextMap map(bytes);
    const yaml::Source source{error.where.file, bytes};
    const int count = int(lines.size());
    const int reported = error.where.range.begin.line;
    if (map.lineCount() != count || reported >= count)
        return;
    const bool parses = error.id != "yaml.syntax"_L1;
    // The parser often notices a mistake only on the next line.
    QList<int> suspects;
    for (int line = reported; line >= 0 && suspects.size() < (parses ? 1 : 2); --line) {
        if (!yaml::shapeOf(lines.at(line)).blank)
            suspects.prepend(line);
    }
    // The correction after which the parser gets furthest wins.
    int furthest = reported;
    for (const int line : std::as_const(suspects)) {
        for (const Slip &slip : SlipFinder(document, lines, line).find(parses)) {
            QList<TextEdit> edits;
            for (int i = line; i < line + slip.corrected.size(); ++i)
                edits.append({map.range(map.lineEnd(i) - lines.at(i).toUtf8().size(), map.lineEnd(i)),
                              slip.corrected.at(i - line)});
            const int reached =
                furthest == count ? 0 : nextErrorLine(yaml::apply(source, edits), suspects.first(), count);
            if (reached <= furthest)
                continue;
            furthest = reached;
            const qsizetype begin = edits.first().range.begin.offset + yaml::shapeOf(lines.at(line)).indent();
            error = {error.id,     error.severity,
                     slip.message, {source.file, map.range(begin, map.lineEnd(line))},
                     {},           {{slip.title, {{source.file, edits}}}}};
        }
    }
}

} // namespace csis::schema
