// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// Names that an instance has already: declared, or drawn earlier and recorded.
QSet<QString> takenNames(const Subject &subject)
{
    QSet<QString> taken;
    for (const model::Instance &instance : subject.configuration.instances) {
        taken.insert(instance.name);
        for (const QString &alias : instance.aliases)
            taken.insert(alias.trimmed().toLower());
        // One drawn for a machine that was not launched has gone back.
        const meta::LaunchParameters recorded = subject.meta.launchParams.value(instance.name);
        if (recorded.launched && !recorded.alias.isEmpty())
            taken.insert(recorded.alias.toLower());
    }
    return taken;
}

void judgePool(const Subject &subject, Findings &findings)
{
    const QByteArray &pool = subject.meta.aliasPool;
    if (pool.isEmpty())
        return;
    const QSet<QString> taken = takenNames(subject);
    QSet<QString> free;
    qsizetype offset = 0;
    int number = 0;
    for (const QByteArray &bytes : pool.split('\n')) {
        const int line = number++;
        const qsizetype begin = offset;
        offset += bytes.size() + 1;
        const QString name = QString::fromUtf8(bytes).trimmed();
        if (name.isEmpty() || name.startsWith(u'#')) // a spent name is a comment
            continue;
        const QString folded = name.toLower();
        QString fault = hostnameFault(name);
        if (fault.isEmpty() && free.contains(folded))
            fault = RuleText::tr("repeats an earlier free line");
        if (fault.isEmpty() && taken.contains(folded))
            fault = RuleText::tr("is a name the configuration already gives an instance");
        free.insert(folded);
        if (fault.isEmpty())
            continue;
        Diagnostic &found = findings.add(RuleText::tr("alias pool aliases.txt: line %1: '%2' %3").arg(number).arg(name, fault));
        if (!hostnameFault(name).isEmpty())
            found.message += RuleText::tr(". Use at most 63 letters, digits and hyphens, and no hyphen at either end.");
        found.where = {u"meta-state/aliases.txt"_s,
                       {{line, 0, begin}, {line, int(QString::fromUtf8(bytes).size()), begin + bytes.size()}}};
    }
}

} // namespace

QList<Rule> aliasRules()
{
    return {
        {u"alias.pool"_s, Severity::Error, judgePool},
    };
}

} // namespace csis::rules
