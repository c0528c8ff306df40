// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/statestore/address.h"

#include <QList>
#include <QRegularExpression>

namespace csis::yaml {
class Record;
}

namespace csis::statestore {

/// A name or path with gaps: `<name>` is any name, `<uuid>` a UUID in lower case, `<person>` lower-case letters and digits.
/// `<path>` is one or more names separated by slashes.
class Pattern
{
public:
    /// Error: "config.pattern" for a gap of another kind.
    static Result<Pattern> read(const QString &text);

    /// Error: "config.pattern" if no valid path matches. With `coversNested`, a path nested in a match counts too.
    Result<void> checkAsPath(bool upperCase, bool coversNested = false) const;
    /// Error: "config.pattern" if no user name matches.
    Result<void> checkAsUser() const;
    bool matches(QByteArrayView text) const;
    const QString &text() const { return m_text; }

private:
    QString m_text;
    QRegularExpression m_expression;
};

/// What some users may do with which states.
struct AccessRule {
    QList<Pattern> users;
    QList<Pattern> all;   ///< states with which they may do everything
    QList<Pattern> read;  ///< states that they may only read
    QList<Pattern> never; ///< states that the two above do not mean
};

/// Who may do what. Whom no rule names may do nothing.
class AccessRules
{
public:
    /// What holds where the configuration says nothing: `operator` has the states of the deployments
    /// project1/example-<uuid>[-<name>] and reads project1/example-hosting-provider-addresses; `cd` and
    /// `workstation-<person>` have every other state.
    static AccessRules standard();
    /// Reads the list `access` of the configuration. Errors: "config.access", "config.pattern".
    static Result<AccessRules> read(const yaml::Record &record, bool upperCase = false);

    /// True when a rule is about this user.
    bool knows(QByteArrayView user) const;
    /// True when a rule lets the user do this, and the path is the one that its state goes by.
    bool permits(QByteArrayView user, Method method, const StatePath &path) const;
    /// True if some rule allows reading the state.
    bool permitsAnyone(const StatePath &path) const;
    /// False for a path whose state belongs to another spelling: `project1-x/y` where the rules know a project `project1`,
    /// whose `project1/x-y` has the same id.
    bool owns(const StatePath &path) const;
    /// True when another path could mean the same state, and no rule says which of them does.
    bool isAmbiguous(const StatePath &path) const;

private:
    explicit AccessRules(QList<AccessRule> rules);

    QList<AccessRule> m_rules;
    QByteArrayList m_projects; ///< those that rules call by name
};

} // namespace csis::statestore
