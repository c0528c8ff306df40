// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/namehints.h"

#include "core/lifecycle/appliedsettings.h"
#include "core/live/awstables.h"
#include "core/model/singlefile.h"
#include "core/rules/ruletext.h"
#include "core/schema/binder.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {

QString hostLabel(const QString &name)
{
    constexpr qsizetype longest = 59; // a host name adds a number, as in "-001"
    static const QRegularExpression accents(uR"(\p{M})"_s);
    static const QRegularExpression other(u"[^a-z0-9-]+"_s);
    static const QRegularExpression ends(u"^-+|-+$"_s);
    return name.toLower()
        .normalized(QString::NormalizationForm_D)
        .remove(accents)
        .replace(other, u"-"_s)
        .left(longest)
        .remove(ends);
}

QString hostNameSuggestion(const QString &instance)
{
    const QString label = hostLabel(instance);
    return label.isEmpty() || label == instance ? QString() : u' ' + RuleText::tr("Write %1.").arg(label);
}

bool mayBeZoneOf(const QString &zone, const QString &region)
{
    return zone.isEmpty() || !live::knownRegions().contains(region) || model::regionOfZone(zone) == region ||
           zone.startsWith(region + u'-');
}

void explainZoneName(Diagnostic &problem, const config::Configuration &project, const model::Item &item,
                     const QString &region)
{
    // An ID such as use1-az2 has another letter in each account.
    static const QRegularExpression lastLetter(uR"((?:\A|[\d -])([a-f])\z)"_s);
    const yaml::Node zone = item.node.find(u"availability_zone");
    if (!zone.isScalar() || !lifecycle::isPublicValue(project, region) ||
        !lifecycle::isPublicValue(project, zone.text()))
        return;
    const QString letter = lastLetter.match(zone.text().toLower()).captured(1);
    problem.message =
        letter.isEmpty()
            ? RuleText::tr("'%1' is not a zone of %2. Write a name such as %2a or %2b.")
                  .arg(zone.text(), region)
            : RuleText::tr("'%1' is not a zone of %2. Write %3.").arg(zone.text(), region, region + letter);
    if (!letter.isEmpty() && project.isSingleFile)
        problem.fixes.append(schema::replaceFix(RuleText::tr("Write %1").arg(region + letter),
                                                item.placeOf(zone).file, zone.range(), region + letter));
}

} // namespace csis::rules
