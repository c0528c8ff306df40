// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What is said of templates in values.
#include "core/rules/areas.h"

using namespace Qt::StringLiterals;

namespace csis::rules {

QList<Rule> templateRules()
{
    return {
        {u"template.unresolved"_s, u"A template uses an undefined variable"_s, Severity::Warning, nullptr,
         u"The text is left as written, including the braces."_s,
         u"Correct the name, or write the value."_s,
         u"description: '{{ imge.name }}'"_s,
         u"description: '{{ image.name }}'"_s},
        {u"template.none"_s, u"A template's value is null"_s, Severity::Warning, nullptr,
         u"A null value is rendered as the word None."_s,
         u"Provide a fallback with `or` or the `default` filter."_s,
         u"description: 'of {{ image.group }}'"_s,
         u"description: \"of {{ image.group or 'everyone' }}\""_s},
        {u"template.environment"_s, u"A template reads the environment"_s, Severity::Info, nullptr,
         u"The configuration can differ between computers."_s,
         u"If that is not intended, write the value directly."_s,
         u"description: 'made by {{ ENV.USER }}'"_s,
         u"description: made by ann"_s},
        {u"template.syntax"_s, u"A template has invalid syntax"_s, Severity::Error, nullptr,
         u"The text in braces cannot be parsed."_s,
         u"Correct it, or write `{{ '{{' }}` where two braces are meant."_s,
         u"description: '{{ image. }}'"_s,
         u"description: '{{ image.name }}'"_s},
        {u"template.unclosed"_s, u"A template's braces are not closed"_s, Severity::Error, nullptr,
         u"Everything after the opening braces would be part of the template."_s,
         u"Close them, or write `{{ '{{' }}` where two braces are meant."_s,
         u"description: '{{ image.name'"_s,
         u"description: '{{ image.name }}'"_s},
        {u"template.unsupported"_s, u"A template uses an unsupported feature"_s, Severity::Error, nullptr,
         u"Only a subset of Jinja is supported."_s,
         u"Write it as the message says."_s,
         u"description: \"{{ '%s' % image.name }}\""_s,
         u"description: '{{ image.name }}'"_s},
        {u"template.type"_s, u"An operand has the wrong type"_s, Severity::Error, nullptr,
         u"Strings, numbers and lists are not converted automatically."_s,
         u"Use the type that the message names, or convert the value with a filter such as `int`."_s,
         u"description: '{{ image.name + 1 }}'"_s,
         u"description: '{{ image.name ~ 1 }}'"_s},
        {u"template.number"_s, u"A number in a template is out of bounds"_s, Severity::Error, nullptr,
         u"The calculation overflows or divides by zero."_s,
         u"Correct the calculation."_s,
         u"description: '{{ 1 // 0 }}'"_s,
         u"description: '{{ 1 // 2 }}'"_s},
        {u"template.too-deep"_s, u"An expression exceeds the nesting limit"_s, Severity::Error, nullptr,
         u"Nesting is limited to keep validation fast."_s,
         u"Split the expression."_s},
        {u"template.too-large"_s, u"A template exceeds the size or step limit"_s, Severity::Error, nullptr,
         u"Output size and evaluation steps are limited to keep validation fast."_s,
         u"Make the template shorter; write long texts out."_s},
        {u"template.encrypted"_s, u"An encrypted value is used in a calculation"_s, Severity::Error, nullptr,
         u"An encrypted value can be output or concatenated. Slicing, comparing or calculating with it would reveal its "
         "contents."_s,
         u"Encrypt the final value instead."_s},
    };
}

} // namespace csis::rules
