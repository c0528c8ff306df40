// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/newentry.h"

#include "core/schema/indentation.h"
#include "core/schema/say.h"

using namespace Qt::StringLiterals;

namespace csis::schema {

std::optional<Completion> newEntryAt(const Kind &document, QStringView text, int line)
{
    const QList<QStringView> lines = text.split(u'\n');
    const yaml::LineShape shape = yaml::shapeOf(lines.value(line));
    const QString label = Say::tr("new %1");
    if (!shape.key.isEmpty() || !label.startsWith(shape.rest.left(label.indexOf(u'%'))))
        return {};
    const Indentation place(&document, lines, line);
    const Indentation::Block *list = place.listAt(shape.indent());
    if (!list || !list->kind || list->field->shorthand)
        return {};
    const int column = place.ofDash(shape.indent());
    const auto next =
        std::ranges::find_if(lines.begin() + std::min<qsizetype>(line + 1, lines.size()), lines.end(),
                             [](QStringView one) { return !yaml::shapeOf(one).blank; });
    if (next != lines.end() && yaml::shapeOf(*next).indent() > column)
        return {}; // it would split an entry
    const QList<Field> &fields = list->kind->fields;
    const auto main = std::ranges::find_if(fields, [](const Field &field) {
        return field.form.section == Section::Size || field.form.control == Control::PublicKeys;
    });
    QStringList keys;
    for (const Field &field : fields) {
        if (field.required || (main != fields.end() && field.name == main->name))
            keys.append(field.name);
    }
    if (keys.isEmpty())
        return {};
    const QString indent(column, u' ');
    return Completion{Completion::Kind::Key, label.arg(list->kind->singular),
                      indent + u"- "_s + keys.join(u": \n  "_s + indent) + u": "_s, keys.join(u", "_s),
                      Say::tr("Adds an entry with these keys. Enter or Tab moves to the next value.")};
}

} // namespace csis::schema
