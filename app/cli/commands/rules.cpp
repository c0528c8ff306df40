// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "app/cli/usagecheck.h"
#include "core/base/names.h"
#include "core/rules/rulepage.h"
#include "core/rules/rules.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class RulesCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"rules", "List the validation rules, or describe one", CommandGroup::Reference, DryRun::readOnly(), {Globals::Json},
                "rules storage.single-attach"};
    }

    void declare(OptionSet &options) override
    {
        options.text("rule", m_rule, "The ID of a rule").takes(Takes::Rule);
        options.text("--format", m_format, "text or markdown", OptionSet::Presence::Optional, {u"text"_s, u"markdown"_s});
        options.text("--area", m_area, "Print the manual's page of this area as Markdown", OptionSet::Presence::Optional, rules::areaNames()).excludes("rule");
    }

    QString validate(const GlobalOptions &global) const override
    {
        if (global.json && !m_format.isEmpty())
            warnIgnored(u"rules --json"_s, u"--format"_s);
        if (global.json && !m_area.isEmpty())
            warnIgnored(u"rules --area"_s, u"--json"_s);
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        if (!m_area.isEmpty()) {
            print(rules::markdownArea(m_area));
            return 0;
        }
        const bool markdown = m_format == "markdown"_L1;
        if (markdown && m_rule.isEmpty() && !global.json) {
            print(rules::markdownIndex());
            return 0;
        }
        QStringList ids;
        QJsonArray list;
        for (const rules::Rule &rule : rules::allRules()) {
            ids.append(rule.id);
            if (!m_rule.isEmpty() && m_rule != rule.id)
                continue;
            const rules::RulePage page = rules::rulePages().value(rule.id);
            if (global.json)
                list.append(QJsonObject{{u"id"_s, rule.id}, {u"severity"_s, severityName(rule.severity)},
                                        {u"title"_s, page.title}, {u"why"_s, page.why}, {u"mend"_s, page.fix},
                                        {u"doc"_s, page.why + u' ' + page.fix}, {u"before"_s, page.before}, {u"after"_s, page.after}, {u"page"_s, page.markdown()},
                                        {u"link"_s, page.link()}});
            else if (m_rule.isEmpty())
                printLine(u"%1 (%2): %3"_s.arg(rule.id, severityName(rule.severity), page.title));
            else
                print(markdown ? page.markdown() : page.plainText());
        }
        if (!m_rule.isEmpty() && !ids.contains(m_rule)) {
            const QStringList near = didYouMean(m_rule, ids);
            complain(u"Error: no rule '%1'%2"_s.arg(m_rule, near.isEmpty() ? QString() : u"; did you mean '%1'?"_s.arg(near.first())));
            return 2;
        }
        if (global.json)
            printJson(list);
        return 0;
    }

private:
    QString m_rule;
    QString m_format;
    QString m_area;
};

const RegisterCommand<RulesCommand> registerRules;

} // namespace
} // namespace csis::cli
