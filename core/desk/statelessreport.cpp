// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/statelessreport.h"

#include "core/desk/gatejson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

QStringList jsonPairs(const QJsonValue &object)
{
    QStringList lines;
    const QVariantMap map = object.toObject().toVariantMap();
    for (const auto &[key, value] : map.asKeyValueRange())
        lines.append(key + ": "_L1 + value.toString());
    return lines;
}

QList<Diagnostic> parseCheckDiagnostics(const QJsonValue &array)
{
    QList<Diagnostic> list;
    for (const QJsonValue &entry : array.toArray()) {
        Diagnostic &one = list.emplace_back();
        one.id = entry["id"_L1].toString();
        one.severity = entry["severity"_L1] == "error"_L1 ? Severity::Error : Severity::Warning;
        one.message = entry["message"_L1].toString();
        one.where.file = entry["file"_L1].toString();
        one.where.range.begin.line = entry["line"_L1].toInt(1) - 1;
    }
    return list;
}

gate::Attribute parsePlannedAttribute(const QJsonValue &entry, const gate::Change &change)
{
    gate::Attribute one;
    one.path = entry["path"_L1].toString();
    one.before = entry["before"_L1].toString();
    one.after = entry["after"_L1].toString();
    one.sensitive = entry["sensitive"_L1].toBool();
    one.unknown = !one.sensitive && entry["after"_L1].isUndefined();
    one.replaces = change.replacePaths.contains(one.path);
    if (one.sensitive ? change.actions == QStringList{u"create"_s} : one.before.isEmpty())
        one.kind = gate::Attribute::Kind::Added;
    else if (one.sensitive ? change.actions == QStringList{u"delete"_s} : one.after.isEmpty() && !one.unknown)
        one.kind = gate::Attribute::Kind::Removed;
    return one;
}

void addPlannedChanges(const QJsonObject &json, StatelessPlan &plan)
{
    QHash<QString, QJsonValue> details;
    for (const QJsonValue &entry : json["changes"_L1].toArray())
        details.insert(entry["address"_L1].toString(), entry);
    for (const QJsonValue &entry : json["gate"_L1]["changes"_L1].toArray()) {
        const gate::Change change = parseGateChange(entry.toObject());
        if (change.actions.contains("read"_L1))
            continue;
        plan.changes.append(change);
        const QJsonValue detail = details.value(change.address);
        plan.ids.insert(change.address, detail["id"_L1].toString());
        QList<gate::Attribute> &attributes = plan.attributes[change.address];
        for (const QJsonValue &attribute : detail["attributes"_L1].toArray())
            attributes.append(parsePlannedAttribute(attribute, change));
        attributes.removeIf([](const gate::Attribute &one) {
            return one.before.isEmpty() && one.after.isEmpty() && !one.sensitive && !one.unknown &&
                   !one.replaces;
        });
        std::ranges::stable_sort(
            attributes, {}, [](const gate::Attribute &one) { return std::pair(!one.replaces, one.unknown); });
    }
}

void addForeignReport(const QJsonValue &foreign, StatelessPlan &plan)
{
    for (const QJsonValue &one : foreign["resources"_L1].toArray())
        plan.unowned.append({one["type"_L1].toString(), one["id"_L1].toString(), one["region"_L1].toString(),
                             one["name"_L1].toString()});
    for (const QJsonValue &one : foreign["candidates"_L1].toArray())
        plan.candidates.append({one["address"_L1].toString(), one["id"_L1].toString(),
                                jsonStrings(one["matched"_L1]), one["blocks"_L1].toBool()});
    plan.otherEstates = jsonPairs(foreign["otherEstates"_L1]);
    plan.searched = jsonStrings(foreign["searched"_L1]);
    plan.notSearched = jsonPairs(foreign["notSearched"_L1]);
}

StatelessPlan parseStatelessPlan(const QJsonObject &json)
{
    StatelessPlan plan;
    const QJsonValue gateResult = json["gate"_L1];
    plan.estate = json["estate"_L1].toString();
    plan.known = json["known"_L1].toInt();
    plan.complete = json["complete"_L1].toBool();
    plan.passed = gateResult["verdict"_L1] == "passed"_L1;
    plan.gateErrors = jsonStrings(gateResult["errors"_L1]);
    plan.notes = jsonStrings(json["notes"_L1]);
    plan.kept = jsonStrings(json["kept"_L1]);
    for (const QJsonValue &one : gateResult["checks"_L1].toArray())
        plan.failedChecks.append(one["address"_L1].toString());
    for (const QJsonValue &one : json["targets"_L1].toArray())
        plan.targets.append(u"%1 (%2)"_s.arg(one["account"_L1].toString(), one["region"_L1].toString()));
    for (const QJsonValue &one : json["released"_L1].toArray())
        plan.released.append(u"%1 (%2)"_s.arg(one["address"_L1].toString(), one["id"_L1].toString()));
    addPlannedChanges(json, plan);
    addForeignReport(json["foreign"_L1], plan);
    return plan;
}

// The first error in the log, and the command's closing message.
QString failureInLog(const QString &log)
{
    constexpr qsizetype longest = 450;
    const auto shortened = [](const QString &text) {
        return text.size() > longest ? text.first(longest) + u'…' : text;
    };
    static const QRegularExpression errorLine(u"^(.*: )?[Ee]rror: .*$"_s,
                                              QRegularExpression::MultilineOption);
    constexpr auto prefix = "\nstateless: "_L1;
    const QString text = u'\n' + log.trimmed();
    const qsizetype closing = text.lastIndexOf(prefix);
    if (closing < 0)
        return shortened(text.section(u'\n', -2).trimmed());
    const QString firstError = errorLine.match(text.first(closing)).captured();
    return QString(shortened(firstError) + u'\n' +
                   shortened(text.sliced(closing + prefix.size()).simplified()))
        .trimmed();
}

} // namespace

QString StatelessPlan::summary() const
{
    QHash<QString, qsizetype> counts;
    for (const gate::Change &change : changes)
        ++counts[change.replaces() ? u"replace"_s : change.actions.value(0)];
    const std::pair<QString, qsizetype> totals[] = {
        {tr("create %1"), counts.value(u"create"_s)},
        {tr("change %1"), counts.value(u"update"_s)},
        {tr("replace %1"), counts.value(u"replace"_s)},
        {tr("destroy %1"), counts.value(u"delete"_s)},
        {tr("move %1"), counts.value(u"no-op"_s)},
        {tr("release %1"), released.size() + counts.value(u"forget"_s)}};
    QStringList parts;
    for (const auto &[format, count] : totals) {
        if (count > 0)
            parts.append(format.arg(count));
    }
    return parts.join(u", "_s);
}

QString StatelessPlan::label(const QString &address) const
{
    const QString id = ids.value(address);
    return id.isEmpty() ? address : u"%1 (%2)"_s.arg(address, id);
}

StatelessReport parseStatelessReport(const QByteArray &output, const QByteArray &log)
{
    StatelessReport report;
    report.error = failureInLog(QString::fromUtf8(log));
    const QJsonObject json = QJsonDocument::fromJson(output).object();
    if (json["gate"_L1].isObject())
        report.plan = parseStatelessPlan(json);
    else if (json["findings"_L1].isArray())
        report.check = {parseCheckDiagnostics(json["findings"_L1]),
                        parseCheckDiagnostics(json["undecided"_L1]), json["estate"_L1].toString(),
                        json["records"_L1].toString()};
    return report;
}

} // namespace csis::desk
