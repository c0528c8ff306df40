// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/lineshape.h"

namespace csis::yaml {

namespace {

bool isQuoteMark(QChar c)
{
    return c == u'"' || c == u'\'';
}

struct ValueScan
{
    QStringView value;
    QString closers;
};

ValueScan scanValue(QStringView text)
{
    QString closers;
    QChar previous = u','; // the last character that is not a space
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text[i];
        const bool isSyntax = i == 0 || !closers.isEmpty();
        if (closers.startsWith(c))
            closers.removeFirst();
        else if (!closers.isEmpty() && isQuoteMark(closers.front()))
            i += c == u'\\' && closers.front() == u'"' ? 1 : 0;
        else if (c == u'#' && (i == 0 || text[i - 1] == u' '))
            return {text.first(i).trimmed(), closers};
        else if (isSyntax && isQuoteMark(c) && QStringView(u"[{,:'").contains(previous))
            closers.prepend(c);
        else if (isSyntax && (c == u'[' || c == u'{'))
            closers.prepend(c == u'[' ? u']' : u'}');
        if (c != u' ')
            previous = c;
    }
    return {text, closers};
}

// The position of the colon after the key with which `text` begins, or 0.
qsizetype colonOfKey(QStringView text)
{
    qsizetype end = 0;
    if (!text.isEmpty() && isQuoteMark(text.front())) {
        end = text.indexOf(text.front(), 1) + 1;
    } else {
        while (end < text.size() && text[end] != u':' && text[end] != u'{' && text[end] != u'[' &&
               text[end] != u'#')
            ++end;
        while (end >= 0 && end + 1 < text.size() && text[end] == u':' && text[end + 1] != u' ')
            end = text.indexOf(u':', end + 1);
    }
    return end > 0 && end < text.size() && text[end] == u':' ? end : 0;
}

} // namespace

QStringView LineShape::value() const
{
    return scanValue(rest.trimmed()).value;
}

bool LineShape::awaitsValue() const
{
    const QStringView written = value();
    return written.isEmpty() || (written.startsWith(u'&') && !written.contains(u' '));
}

bool LineShape::opensText() const
{
    return rest.trimmed().startsWith(u'|') || rest.trimmed().startsWith(u'>');
}

QString LineShape::missingClosers() const
{
    return scanValue(rest.trimmed()).closers;
}

LineShape shapeOf(QStringView text)
{
    LineShape line;
    int i = 0;
    for (; i < text.size(); ++i) {
        if (text[i] == u'-' && (i + 1 == text.size() || text[i + 1] == u' '))
            line.dashes.append(i);
        else if (text[i] != u' ')
            break;
    }
    line.content = line.restColumn = i;
    line.blank = line.dashes.isEmpty() && (i == text.size() || text[i] == u'#');
    if (const qsizetype colon = colonOfKey(text.sliced(i)); colon > 0) {
        const QStringView key = text.sliced(i, colon).trimmed();
        line.key = (key.size() >= 2 && isQuoteMark(key.front()) ? key.sliced(1).chopped(1) : key).toString();
        line.restColumn += int(colon) + 1;
    }
    line.rest = text.sliced(line.restColumn);
    return line;
}

} // namespace csis::yaml
