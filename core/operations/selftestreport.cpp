// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/selftestreport.h"

#include "core/operations/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

constexpr auto selfTestFormat = "csis-self-test-1"_L1;

QString withoutPrivateTexts(QString text, const QMap<QString, QString> &privateTexts)
{
    static const QList<std::pair<QRegularExpression, QString>> patterns{
        {QRegularExpression(uR"(\bA[KS]IA[A-Z0-9]{12,})"_s), u"ACCESS-KEY"_s},
        {QRegularExpression(uR"(:(user|assumed-role|federated-user)/[^\s"']+)"_s), uR"(:\1/NAME)"_s},
        {QRegularExpression(uR"([\w.+-]+@[\w-]+(\.[\w-]+)+)"_s), u"EMAIL"_s},
        {QRegularExpression(uR"((?<![0-9a-z])\d{12}(?![0-9a-z]))"_s), u"ACCOUNT"_s},
        {QRegularExpression(uR"([\w+/=-]{200,})"_s), u"TOKEN"_s}};
    // A longer text sorts after its own beginning, and must be replaced first.
    const QStringList texts = privateTexts.keys();
    for (auto one = texts.crbegin(); one != texts.crend(); ++one) {
        if (one->size() > 1)
            text.replace(
                QRegularExpression(uR"((?<![\w-])%1(?![\w-]))"_s.arg(QRegularExpression::escape(*one))),
                privateTexts.value(*one));
    }
    for (const auto &[pattern, replacement] : patterns)
        text.replace(pattern, replacement);
    return text;
}

} // namespace

bool SelfTestProgress::hasPassed(const QString &lastStep) const
{
    const QStringList tested = started.first(started.indexOf(lastStep) + 1);
    return !tested.isEmpty() &&
           std::ranges::all_of(tested, [this](const QString &id) { return completed.contains(id); });
}

QByteArray SelfTestProgress::encode() const
{
    QJsonArray list;
    for (const SelfTestResult &one : results)
        list.append(QJsonObject{{u"title"_s, one.title},
                                {u"ok"_s, one.ok},
                                {u"simulated"_s, one.simulated},
                                {u"seconds"_s, one.seconds},
                                {u"detail"_s, one.detail},
                                {u"output"_s, one.output},
                                {u"untested"_s, one.isUntested}});
    return QJsonDocument(QJsonObject{{u"format"_s, selfTestFormat},
                                     {u"name"_s, values.project},
                                     {u"profile"_s, values.profile},
                                     {u"account"_s, values.account},
                                     {u"region"_s, values.region},
                                     {u"facts"_s, QJsonArray::fromStringList(facts)},
                                     {u"started"_s, QJsonArray::fromStringList(started)},
                                     {u"completed"_s, QJsonArray::fromStringList(completed)},
                                     {u"results"_s, list}})
        .toJson();
}

Result<SelfTestProgress> SelfTestProgress::decode(const QByteArray &bytes)
{
    // The cleanup deletes by this name.
    static const QRegularExpression name(u"\\Aself-test-[0-9a-f]{8}\\z"_s);
    const QJsonDocument json = QJsonDocument::fromJson(bytes);
    if (json["format"_L1] != selfTestFormat || !name.match(json["name"_L1].toString()).hasMatch())
        return failure(u"self-test.progress"_s, tr("it is not the progress file of a self-test"));
    const auto strings = [&](QLatin1StringView key) { return json[key].toVariant().toStringList(); };
    SelfTestProgress progress{{json["name"_L1].toString(), json["profile"_L1].toString(),
                               json["account"_L1].toString(), json["region"_L1].toString()},
                              strings("facts"_L1),
                              strings("started"_L1),
                              strings("completed"_L1)};
    const QJsonArray results = json["results"_L1].toArray();
    for (const QJsonValue &one : results)
        progress.results.append({one["title"_L1].toString(), one["ok"_L1].toBool(),
                                 one["simulated"_L1].toBool(), one["seconds"_L1].toInt(),
                                 one["detail"_L1].toString(), one["output"_L1].toString(),
                                 one["untested"_L1].toBool()});
    return progress;
}

QString SelfTestProgress::report(const QString &summary, const QMap<QString, QString> &privateTexts) const
{
    QStringList lines{u"# Self-test of CSIS Studio"_s, {}, summary, {}};
    for (const QString &fact : facts)
        lines.append(u"- "_s + fact);
    lines << QString() << u"| Step | Result | Seconds | Detail |"_s << u"| --- | --- | --- | --- |"_s;
    for (const SelfTestResult &one : results) {
        const QString outcome = one.isUntested ? u"untested"_s
                                               : (one.ok ? u"passed"_s : u"FAILED"_s) +
                                                     (one.simulated ? u" (simulated)"_s : QString());
        lines.append(u"| %1 | %2 | %3 | %4 |"_s.arg(one.title, outcome, QString::number(one.seconds),
                                                    one.detail.simplified().replace(u'|', u"\\|"_s)));
    }
    lines
        << QString()
        << u"Never part of this test: signing in, plain SSH, tags, a budget, the cost so far, that a backup "
           "policy takes a snapshot or expires one, a restore, a move, a scheduled start, waiting for an "
           "idle stop, running out of memory, a replacement, a member's policy, GPU, ARM and Debian "
           "instances, your own AMI, a project in separate files, and baking an image."_s;
    for (const SelfTestResult &one : results) {
        if (!one.output.isEmpty())
            lines << QString() << u"## "_s + one.title << QString()
                  << u"    "_s + one.output.trimmed().replace(u'\n', u"\n    "_s);
    }
    return withoutPrivateTexts(lines.join(u'\n') + u'\n', privateTexts);
}

} // namespace csis::operations
