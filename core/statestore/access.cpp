// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/access.h"

#include "core/yaml/record.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

bool anyMatches(const QList<Pattern> &patterns, QByteArrayView text)
{
    return std::ranges::any_of(patterns, [text](const Pattern &pattern) { return pattern.matches(text); });
}

// True if a pattern matches the path or a path that it is nested in.
bool anyCovers(const QList<Pattern> &patterns, QByteArrayView path)
{
    for (; path.contains('/'); path.truncate(path.lastIndexOf('/'))) {
        if (anyMatches(patterns, path))
            return true;
    }
    return false;
}

Result<QList<Pattern>> readPatterns(const yaml::Record &rule, const QString &key, bool upperCase)
{
    QList<Pattern> patterns;
    if (!rule.has(key))
        return patterns;
    if (!rule[key].isList())
        return failure(u"config.access"_s, u"access: %1 must be a list"_s.arg(key));
    for (const yaml::Record &one : rule[key].list()) {
        const Result<Pattern> pattern = Pattern::read(one.text());
        if (!pattern)
            return std::unexpected(pattern.error());
        const bool arePaths = key != "users"_L1;
        if (arePaths && !one.text().contains(u'/'))
            return failure(u"config.access"_s, u"access: %1: '%2' must have the form project/name"_s.arg(key, one.text()));
        if (const auto possible = arePaths ? pattern->checkAsPath(upperCase, key == "never"_L1) : pattern->checkAsUser(); !possible)
            return failure(possible.error().id, u"access: %1: %2"_s.arg(key, possible.error().message));
        patterns.append(*pattern);
    }
    return patterns;
}

constexpr QLatin1StringView standardRules(R"(
- users: [operator]
  all: [project1/example-<uuid>, project1/example-<uuid>-<name>]
  read: [project1/example-hosting-provider-addresses]
- users: [cd, workstation-<person>]
  all: [<name>/<path>]
  never: [project1/example-<uuid>, project1/example-<uuid>-<name>]
)");

} // namespace

Result<Pattern> Pattern::read(const QString &text)
{
    QString expression = QRegularExpression::escape(text);
    const auto fill = [&expression](QLatin1StringView gap, const QString &by) {
        expression.replace(QRegularExpression::escape(gap), by);
    };
    fill("<name>"_L1, u"[A-Za-z0-9._-]+"_s);
    fill("<path>"_L1, u"[A-Za-z0-9._/-]+"_s);
    fill("<uuid>"_L1, u"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"_s);
    fill("<person>"_L1, u"[a-z0-9]+"_s);
    Pattern pattern;
    pattern.m_text = text;
    pattern.m_expression.setPattern(QRegularExpression::anchoredPattern(expression));
    if (text.isEmpty() || expression.contains(u'<') || !pattern.m_expression.isValid())
        return failure(u"config.pattern"_s, u"'%1' is not a valid pattern; the placeholders are <name>, <path>, <uuid> and <person>"_s.arg(text));
    return pattern;
}

Result<void> Pattern::checkAsPath(bool upperCase, bool coversNested) const
{
    QByteArray sample = m_text.toUtf8();
    sample.replace("<name>", "a").replace("<person>", "a").replace("<uuid>", QByteArray(36, 'a'));
    for (const char *path : {"a", "a/a"}) {
        const QByteArray filled = QByteArray(sample).replace("<path>", path);
        if (readPath(filled, upperCase) || (coversNested && readPath(filled + "/a", upperCase)))
            return {};
    }
    return failure(u"config.pattern"_s,
                   u"'%1' can never match a state. Use <name> or <path> instead of '*', no leading or trailing slash, and only "
                   "%2letters, digits, '.', '_' and '-' in names"_s.arg(m_text, upperCase ? QString() : u"lowercase "_s));
}

Result<void> Pattern::checkAsUser() const
{
    if (std::ranges::none_of(m_text, [](QChar letter) { return letter == u'*' || letter == u':' || letter < u' ' || letter > u'~'; }))
        return {};
    return failure(u"config.pattern"_s, u"'%1' can never match a user. Use <name> instead of '*', and only ASCII characters other than ':'"_s.arg(m_text));
}

bool Pattern::matches(QByteArrayView text) const
{
    return m_expression.match(QString::fromLatin1(text)).hasMatch();
}

AccessRules::AccessRules(QList<AccessRule> rules) : m_rules(std::move(rules))
{
    for (const AccessRule &rule : std::as_const(m_rules)) {
        for (const QList<Pattern> &patterns : {rule.all, rule.read, rule.never}) {
            for (const Pattern &pattern : patterns) {
                const QByteArray project = pattern.text().section(u'/', 0, 0).toLatin1();
                if (!project.contains('<') && !m_projects.contains(project))
                    m_projects.append(project);
            }
        }
    }
    // The longest name first: where two fit a state, it is the one that owns it.
    std::ranges::sort(m_projects, std::greater(), &QByteArray::size);
}

AccessRules AccessRules::standard()
{
    return *read(*yaml::readRecord(QByteArrayView(standardRules.data(), standardRules.size())));
}

Result<AccessRules> AccessRules::read(const yaml::Record &record, bool upperCase)
{
    QList<AccessRule> rules;
    for (const yaml::Record &one : record.list()) {
        for (const auto &[key, value] : one.map()) {
            if (key != "users"_L1 && key != "all"_L1 && key != "read"_L1 && key != "never"_L1)
                return failure(u"config.access"_s, u"access: '%1' is unknown; a rule has users, all, read and never"_s.arg(key));
        }
        const auto users = readPatterns(one, u"users"_s, upperCase);
        const auto all = readPatterns(one, u"all"_s, upperCase);
        const auto reads = readPatterns(one, u"read"_s, upperCase);
        const auto never = readPatterns(one, u"never"_s, upperCase);
        for (const auto *part : {&users, &all, &reads, &never}) {
            if (!*part)
                return std::unexpected(part->error());
        }
        if (users->isEmpty())
            return failure(u"config.access"_s, u"access: a rule names no users"_s);
        rules.append({*users, *all, *reads, *never});
    }
    if (rules.isEmpty())
        return failure(u"config.access"_s, u"access must have at least one rule"_s);
    return AccessRules(std::move(rules));
}

bool AccessRules::knows(QByteArrayView user) const
{
    return std::ranges::any_of(m_rules, [user](const AccessRule &rule) { return anyMatches(rule.users, user); });
}

bool AccessRules::permits(QByteArrayView user, Method method, const StatePath &path) const
{
    const QByteArray text = path.text();
    const auto lets = [&](const AccessRule &rule) {
        return anyMatches(rule.users, user) && !anyCovers(rule.never, text)
            && (anyMatches(rule.all, text) || (method == Method::Get && anyMatches(rule.read, text)));
    };
    return owns(path) && std::ranges::any_of(m_rules, lets);
}

bool AccessRules::permitsAnyone(const StatePath &path) const
{
    const QByteArray text = path.text();
    return std::ranges::any_of(m_rules, [&text](const AccessRule &rule) {
        return !anyCovers(rule.never, text) && (anyMatches(rule.all, text) || anyMatches(rule.read, text));
    });
}

bool AccessRules::owns(const StatePath &path) const
{
    if (path.isNested())
        return true;
    const QByteArray joined = path.project + '-' + path.name;
    for (const QByteArray &project : m_projects) {
        if (joined.startsWith(project + '-'))
            return project == path.project;
    }
    return true;
}

bool AccessRules::isAmbiguous(const StatePath &path) const
{
    return !path.isNested() && (path.project.contains('-') || path.name.contains('-')) && !m_projects.contains(path.project);
}

} // namespace csis::statestore
