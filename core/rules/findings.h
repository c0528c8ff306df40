// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"
#include "core/rules/ruletext.h"

namespace csis::rules {

/// Where one rule puts what it finds: diagnostics with the rule's id and severity at the line at fault.
class Findings
{
public:
    Findings(const Subject &subject, const Rule &rule, QList<Diagnostic> &out)
        : m_subject(subject), m_rule(rule), m_out(out) {}

    /// At an item's key; at the item itself when the key is not written.
    Diagnostic &add(const model::ItemRef &item, const QString &key, const QString &message);
    /// At a node of an item's file.
    Diagnostic &add(const model::Item &item, const yaml::Node &node, const QString &message);
    /// For a problem whose advice says it all.
    Diagnostic &advise(const model::ItemRef &item, const QString &key, const Advice &advice);
    /// Without a place in the tree.
    Diagnostic &add(const QString &message);

    /// Gives the problem that was added last a plain message, if the project is a csis.yaml. Its author never
    /// sees the builders and runtimes that the problem's own message names.
    void rewordForSingleFile(const QString &sentence);

    /// Another claimant of a finding.
    Related claimant(const model::ItemRef &item, const QString &key, const QString &message) const;

private:
    const Subject &m_subject;
    const Rule &m_rule;
    QList<Diagnostic> &m_out;
};

/// What keeps a text from being a host name label; empty when nothing does.
QString hostnameFault(const QString &hostname);

} // namespace csis::rules
