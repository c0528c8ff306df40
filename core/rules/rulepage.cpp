// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/rulepage.h"

#include <QRegularExpression>
#include <QResource>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QString embeddedRulePage(const QString &name)
{
    Q_INIT_RESOURCE(rulepages);
    return QString::fromUtf8(QResource(u":/rules/%1.md"_s.arg(name)).uncompressedData());
}

namespace csis::rules {
namespace {

QString suppressionHint(const RulePage &page)
{
    if (page.id.startsWith("silence."_L1) || page.id.startsWith("stateless."_L1) ||
        page.severity == "error"_L1)
        return {};
    return u"\nTo suppress it, add a comment before or inside the entry: `# csis: ignore %1 <reason>`.\n"_s
        .arg(page.id);
}

template<class Format> QString exampleOf(const RulePage &page, Format format)
{
    QString text;
    if (!page.before.isEmpty())
        text += u"\nBefore:\n\n%1\n"_s.arg(format(page.before));
    if (!page.after.isEmpty())
        text += u"\nAfter:\n\n%1\n"_s.arg(format(page.after));
    return text;
}

} // namespace

QString RulePage::markdown() const
{
    const QString example =
        exampleOf(*this, [](const QString &yaml) { return u"```yaml\n%1\n```"_s.arg(yaml); });
    return u"# %1\n\n**%2** · %3\n\n## Why\n\n%4\n\n## How to fix it\n\n%5\n"_s.arg(id, title, severity, why,
                                                                                    fix) +
           (example.isEmpty() ? QString() : u"\n## Example\n"_s + example) + suppressionHint(*this);
}

QString RulePage::plainText() const
{
    return u"%1 (%2): %3\n\nWhy: %4\n\nHow to fix it: %5\n"_s.arg(id, severity, title, why, fix) +
           exampleOf(*this, [](QString yaml) { return u"    "_s + yaml.replace(u'\n', u"\n    "_s); }) +
           suppressionHint(*this);
}

QString RulePage::link() const
{
    return u"rules/%1.md#%2"_s.arg(area, QString(id).remove(u'.'));
}

const QMap<QString, RulePage> &rulePages()
{
    static const QMap<QString, RulePage> pages = [] {
        const QRegularExpression layout(uR"(\A(\S+)\n\n\*\*(.+?)\*\* · (.+?)\n\n(.+?)\n\nFix: (.+?)\n)"
                                        R"((?:\nBefore:\n\n```yaml\n(.*?)\n```\n)?)"
                                        R"((?:\nAfter:\n\n```yaml\n(.*?)\n```\n)?\z)"_s,
                                        QRegularExpression::DotMatchesEverythingOption);
        QMap<QString, RulePage> read;
        for (const QString &area : areaNames()) {
            for (const QString &section : markdownArea(area).split("\n## "_L1)) {
                if (const QRegularExpressionMatch parts = layout.match(section); parts.hasMatch())
                    read.insert(parts.captured(1),
                                {parts.captured(1), area, parts.captured(2), parts.captured(3),
                                 parts.captured(4), parts.captured(5), parts.captured(6), parts.captured(7)});
            }
        }
        return read;
    }();
    return pages;
}

QStringList areaNames()
{
    return u"account builders files images instances secrets state stateless storage templates users keys"_s
        .split(u' ');
}

QString markdownArea(const QString &name)
{
    const QString text = embeddedRulePage(name);
    return text.mid(text.indexOf("# "_L1));
}

QString markdownIndex()
{
    QString text = u"# Validation rules\n\n`validate --json` reports the rule of each problem, and "
                   "`cs-image-system rules RULE` describes it.\n"_s;
    QString heading;
    for (const RulePage &page : rulePages()) {
        if (const QString prefix = page.id.section(u'.', 0, 0); prefix != std::exchange(heading, prefix))
            text += u"\n## %1\n\n| Rule | Severity | Problem |\n| --- | --- | --- |\n"_s.arg(prefix);
        text += u"| [%1](%2) | %3 | %4 |\n"_s.arg(page.id, page.link(), page.severity, page.title);
    }
    return text;
}

} // namespace csis::rules
