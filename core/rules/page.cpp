// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/page.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

QString indented(const QString &text)
{
    return u"    "_s + QString(text).replace(u'\n', u"\n    "_s);
}

QString silencing(const Rule &rule)
{
    const bool own = rule.id.startsWith("silence."_L1) || rule.id.startsWith("stateless."_L1);
    if (own || (rule.severity == Severity::Error && !rule.varies))
        return {};
    return u"To suppress it, add a comment before or inside the entry: `# csis: ignore %1 <reason>`."_s.arg(rule.id);
}

} // namespace

QString severityWords(const Rule &rule)
{
    const QString word = rule.severity == Severity::Info ? u"note"_s : severityName(rule.severity);
    return rule.varies ? word + u", sometimes less severe"_s : word;
}

QString markdownExample(const Rule &rule)
{
    if (rule.before.isEmpty())
        return {};
    const QString before = u"\nBefore:\n\n```yaml\n%1\n```\n"_s.arg(rule.before);
    return rule.after.isEmpty() ? before : before + u"\nAfter:\n\n```yaml\n%1\n```\n"_s.arg(rule.after);
}

QString markdownPage(const Rule &rule)
{
    QString text = u"# %1\n\n**%2** · %3\n\n## Why\n\n%4\n\n## How to fix it\n\n%5\n"_s
                       .arg(rule.id, rule.title, severityWords(rule), rule.why, rule.mend);
    if (!rule.before.isEmpty())
        text += u"\n## Example\n"_s + markdownExample(rule);
    if (const QString how = silencing(rule); !how.isEmpty())
        text += u'\n' + how + u'\n';
    return text;
}

QString plainPage(const Rule &rule)
{
    QString text = u"%1 (%2): %3\n\nWhy: %4\n\nHow to fix it: %5\n"_s.arg(rule.id, severityWords(rule), rule.title, rule.why, rule.mend);
    if (!rule.before.isEmpty())
        text += u"\nBefore:\n\n%1\n"_s.arg(indented(rule.before));
    if (!rule.before.isEmpty() && !rule.after.isEmpty())
        text += u"\nAfter:\n\n%1\n"_s.arg(indented(rule.after));
    if (const QString how = silencing(rule); !how.isEmpty())
        text += u'\n' + how + u'\n';
    return text;
}

} // namespace csis::rules
