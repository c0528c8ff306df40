// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/forms/formcontent.h"

namespace csis::forms {

/// Which fields a form shows, and where.
struct FormSections
{
    using Fields = QList<const schema::Field *>;

    QMap<schema::Section, Fields> shown;
    Fields onRequest;
};

/// A field that is written is always shown. Any other is left out unless it applies and has an effect.
FormSections sectionsOf(const FormContent &content);

/// Empty for the section at the top.
QString sectionTitle(schema::Section section);

} // namespace csis::forms
