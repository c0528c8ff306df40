// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QStringList>

namespace csis::rules {

/// The section of docs/rules that describes one rule. The build embeds those files.
struct RulePage
{
    QString id;
    QString area;
    QString title;
    QString severity; ///< as the page words it
    QString why;
    QString fix;
    QString before; ///< YAML that breaks the rule; empty if there is no example
    QString after;

    QString markdown() const;
    QString plainText() const;
    /// Where the manual has this section, relative to docs/.
    QString link() const;
};

/// All sections by rule ID.
const QMap<QString, RulePage> &rulePages();
/// The names of the files in docs/rules.
QStringList areaNames();
/// One of these files, without its license header.
QString markdownArea(const QString &name);
/// The index of all rules, with a section for each ID prefix.
QString markdownIndex();

} // namespace csis::rules
