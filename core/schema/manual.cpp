// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/manual.h"

#include "core/schema/completion.h"
#include "core/schema/say.h"
#include "core/schema/shorthand.h"

#include <QMap>
#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::schema {
namespace {

// A cell of a table: one line, bars kept from ending it.
QString cell(QString text)
{
    return text.replace(u'\n', u' ').replace(u'|', u"\\|"_s).trimmed();
}

QString code(const QString &text)
{
    return text.isEmpty() ? QString() : u'`' + text + u'`';
}

class Page
{
public:
    explicit Page(const TypesOf &typesOf) : m_typesOf(typesOf) {}

    void section(const Kind &kind, const QString &heading, int level)
    {
        if (m_done.contains(&kind))
            return;
        m_done.insert(&kind);
        if (level > 1)
            m_text += u"\n%1 %2\n"_s.arg(QString(level, u'#'), heading);
        if (!kind.doc.isEmpty())
            m_text += u"\n%1\n"_s.arg(kind.doc);
        table(kind, level == 1 ? Say::tr("top level") : heading);
        switch (kind.unknown) {
        case UnknownKeys::Refuse: m_text += u"\n"_s + Say::tr("Other keys are rejected.") + u'\n'; break;
        case UnknownKeys::Warn:
        case UnknownKeys::Keep: m_text += u"\n"_s + Say::tr("Other keys are kept as written.") + u'\n'; break;
        }
        for (const Field &field : kind.fields)
            below(field, level == 1 ? field.name : heading + u'.' + field.name, std::min(level + 1, 4));
    }

    QString text() const
    {
        if (m_ignored.isEmpty())
            return m_text;
        QString list = u"\n## %1\n\n%2\n\n| %3 | %4 |\n| --- | --- |\n"_s.arg(
            Say::tr("Compatibility keys"), Say::tr("These keys of the Python program are accepted with a warning, and have no effect."),
            Say::tr("key"), Say::tr("where"));
        for (const auto &[key, places] : m_ignored.asKeyValueRange())
            list += u"| `%1` | %2 |\n"_s.arg(key, places.join(u"; "_s));
        return m_text + list;
    }

private:
    void table(const Kind &kind, const QString &heading)
    {
        const QString head = u"\n| %1 | %2 | %3 | %4 |\n| --- | --- | --- | --- |\n"_s.arg(Say::tr("key"), Say::tr("value"), Say::tr("default"),
                                                                                        Say::tr("what it is"));
        m_text += head;
        for (const Field &field : kind.fields) {
            if (field.name == kind.firstRareKey)
                m_text += u"\n%1\n%2"_s.arg(Say::tr("Fewer projects need these keys:"), head);
            if (!field.retired.isEmpty()) {
                m_text += u"| `%1` | – | – | %2 |\n"_s.arg(field.name, Say::tr("Retired; no longer accepted."));
                continue;
            }
            if (field.effect == Effect::None) {
                m_ignored[field.name].append(heading);
                continue;
            }
            QStringList doc{cell(fullDoc(field))};
            if (field.type != FieldType::Choice && !field.choices.isEmpty())
                doc.append(Say::tr("Usual values: %1").arg(field.choices.join(u", "_s)) + u'.');
            doc.removeAll(QString());
            const QString marks = (field.required ? u" *"_s : QString()) + (field.mayBeEncrypted ? QString() : u" †"_s);
            m_text += u"| `%1`%2 | %3 | %4 | %5 |\n"_s.arg(field.name, marks, cell(typeText(field)),
                                                          cell(code(field.defaultText)), doc.join(u' '));
        }
    }

    void below(const Field &field, const QString &heading, int level)
    {
        if (!field.retired.isEmpty())
            return;
        const QStringList types = field.variant && m_typesOf ? m_typesOf(field.name) : QStringList();
        for (const QString &type : types) {
            if (const Kind *kind = field.variant(type))
                section(*kind, u"%1, `type: %2`"_s.arg(heading, type), level);
        }
        if (types.isEmpty() && field.object) {
            if (const Kind *kind = field.object())
                section(*kind, heading, level);
        }
    }

    const TypesOf &m_typesOf;
    QSet<const Kind *> m_done;
    QMap<QString, QStringList> m_ignored; ///< the sections of each key that nothing reads
    QString m_text;
};

} // namespace

QString manualPage(const Kind &document, const QString &title, const TypesOf &typesOf)
{
    Page page(typesOf);
    page.section(document, title, 1);
    return u"# %1\n\n%2\n%3"_s.arg(title, Say::tr("This page is generated from the schema. Keys marked * are required, and keys marked † cannot be encrypted. "
                                                  "A list of one word needs no brackets."),
                                   page.text());
}

} // namespace csis::schema
