// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/areapages.h"

#include "core/rules/page.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

struct RuleArea
{
    QStringView name;
    QStringView title;
    QStringView prefixes;
};

constexpr auto ruleAreas = std::to_array<RuleArea>({
    {u"account", u"the AWS account and its limits", u"account limits"},
    {u"builders", u"builders, runtimes and tools",
     u"builder runtime provider variable executable modules tags"},
    {u"files", u"project files", u"tree files yaml cfg items overlay undeclare project"},
    {u"images", u"images", u"image release packer"},
    {u"instances", u"instances", u"instance launch alias placement"},
    {u"secrets", u"encrypted values", u"secrets sensitive"},
    {u"state", u"state and meta-state", u"state backend meta"},
    {u"stateless", u"stateless mode", u"stateless"},
    {u"storage", u"storage", u"storage volume"},
    {u"templates", u"templates", u"template"},
    {u"users", u"users and groups", u"user group groups"},
    {u"keys", u"keys, names and references", u""}, // last: it takes every other prefix
});

QString prefixOf(const Rule &rule)
{
    return rule.id.section(u'.', 0, 0);
}

const RuleArea &areaOf(const Rule &rule)
{
    const QString prefix = prefixOf(rule);
    const auto found = std::ranges::find_if(
        ruleAreas, [&prefix](const RuleArea &area) { return area.prefixes.split(u' ').contains(prefix); });
    return found == ruleAreas.end() ? ruleAreas.back() : *found;
}

QList<Rule> rulesById()
{
    QList<Rule> sorted = allRules();
    std::ranges::stable_sort(sorted, {}, &Rule::id);
    return sorted;
}

} // namespace

QStringList areaNames()
{
    QStringList names;
    for (const RuleArea &area : ruleAreas)
        names.append(area.name.toString());
    return names;
}

QString markdownArea(const QString &name)
{
    QString text;
    for (const Rule &rule : rulesById()) {
        const RuleArea &area = areaOf(rule);
        if (area.name != name)
            continue;
        if (text.isEmpty())
            text = u"# Rules for %1\n\nSee also [all rules](../rules.md), and how to "
                   "[suppress a warning](../reference/project.md#suppress-a-warning).\n"_s.arg(area.title);
        text += u"\n## %1\n\n**%2** · %3\n\n%4\n\nFix: %5\n%6"_s.arg(
            rule.id, rule.title, severityWords(rule), rule.why, rule.mend, markdownExample(rule));
    }
    return text;
}

QString manualLink(const Rule &rule)
{
    return u"rules/%1.md#%2"_s.arg(areaOf(rule).name, QString(rule.id).remove(u'.'));
}

QString markdownIndex()
{
    QString text = u"# Validation rules\n\n`validate --json` reports the rule of each problem, and "
                   "`cs-image-system rules RULE` describes it.\n"_s;
    QString prefix;
    for (const Rule &rule : rulesById()) {
        if (prefixOf(rule) != prefix) {
            prefix = prefixOf(rule);
            text += u"\n## %1\n\n| Rule | Severity | Problem |\n| --- | --- | --- |\n"_s.arg(prefix);
        }
        text += u"| [%1](%2) | %3 | %4 |\n"_s.arg(rule.id, manualLink(rule), severityWords(rule), rule.title);
    }
    return text;
}

} // namespace csis::rules
