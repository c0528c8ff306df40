// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/manualwriter.h"

using namespace Qt::StringLiterals;

namespace csis::cli {

void ManualWriter::section(const QString &title)
{
    addBlock(m_isMan ? u".SH "_s + title.toUpper() : u"## "_s + title);
}

void ManualWriter::subsection(const QString &title)
{
    addBlock((m_isMan ? u".SS "_s : u"### "_s) + escaped(title));
}

void ManualWriter::paragraph(const QString &text)
{
    addBlock(m_isMan ? u".PP\n"_s + escaped(text) : escaped(text));
}

void ManualWriter::entry(const QString &term, const QString &text)
{
    const QString code = escaped(u'`' + term + u'`');
    if (m_isMan)
        addBlock(u".TP\n%1\n%2"_s.arg(code, escaped(text)));
    else
        m_text += u"%1- %2: %3\n"_s.arg(m_isInList ? QString() : u"\n"_s, code, escaped(text));
    m_isInList = true;
}

void ManualWriter::commandLines(const QStringList &lines)
{
    if (lines.isEmpty())
        return;
    const QString code = lines.join(u'\n');
    addBlock(m_isMan ? u".PP\n.EX\n%1\n.EE"_s.arg(escaped(code)) : u"```sh\n%1\n```"_s.arg(code));
}

QString ManualWriter::escaped(const QString &text) const
{
    // A line that starts with a dot or an apostrophe would be a request to roff.
    QString result = m_isMan && text.startsWith(u'.') ? u"\\&"_s : QString();
    bool isCode = false;
    for (const QChar c : text) {
        isCode = isCode != (c == u'`');
        if (!m_isMan)
            result += !isCode && u"\\*<["_s.contains(c) ? u'\\' + QString(c) : QString(c);
        else if (c == u'`')
            result += isCode ? u"\\fB"_s : u"\\fR"_s;
        else if (c == u'\\')
            result += u"\\e"_s;
        else if (c == u'-')
            result += u"\\-"_s;
        else if (c == u'\'')
            result += u"\\(aq"_s;
        else if (c == u'~')
            result += u"\\(ti"_s;
        else
            result += c;
    }
    return result;
}

void ManualWriter::addBlock(const QString &block)
{
    m_text += (m_isMan ? block : u'\n' + block) + u'\n';
    m_isInList = false;
}

} // namespace csis::cli
