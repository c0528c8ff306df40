// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/formsections.h"

#include <QCoreApplication>

namespace csis::forms {
namespace {

struct SectionText
{
    Q_DECLARE_TR_FUNCTIONS(csis::forms::Sections)
};

} // namespace

FormSections sectionsOf(const FormContent &content)
{
    using schema::Section;
    FormSections sections;
    for (const schema::Field &field : content.kind->fields) {
        const bool isWritten = content.item.entry(field.name) != nullptr;
        const bool isUseful = field.retired.isEmpty() && field.effect != schema::Effect::None &&
                              field.form.appliesTo(content.traits) &&
                              !(content.isOnlyImplied && content.isOnlyImplied(field.refersTo));
        if (field.form.control == schema::Control::Switched || (!isWritten && !isUseful))
            continue;
        if (field.form.section != Section::Other)
            sections.shown[field.form.section].append(&field);
        else if (field.required)
            sections.shown[Section::General].append(&field);
        else
            (isWritten ? sections.shown[Section::Other] : sections.onRequest).append(&field);
    }
    // A heading needs something to be set apart from.
    if (sections.shown.size() == 2 && sections.shown.contains(Section::General) &&
        sections.shown.contains(Section::Other)) {
        const FormSections::Fields others = sections.shown.take(Section::Other);
        sections.shown[Section::General] += others;
    } else if (sections.shown.size() == 1) {
        sections.shown = {{Section::General, sections.shown.first()}};
    }
    return sections;
}

QString sectionTitle(schema::Section section)
{
    using enum schema::Section;
    switch (section) {
    case General:
        break;
    case Size:
        return SectionText::tr("Capacity");
    case Storage:
        return SectionText::tr("Storage");
    case Access:
        return SectionText::tr("Access");
    case Software:
        return SectionText::tr("Software");
    case Schedule:
        return SectionText::tr("Schedule");
    case Backups:
        return SectionText::tr("Backups");
    case Protection:
        return SectionText::tr("Protection");
    case Other:
        return SectionText::tr("Other settings");
    }
    return {};
}

} // namespace csis::forms
