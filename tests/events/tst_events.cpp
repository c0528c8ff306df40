// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/applyprogress.h"
#include "core/events/codec.h"
#include "core/gate/guards.h"
#include "core/runreview/reviewtext.h"
#include "core/stateless/planchecks.h"
#include "tests/gate/plans.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "workers/desk/reviewfiles.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

QByteArray blockedPlan()
{
    return planOf(
        changeOf("module.storage_gone.aws_ebs_volume.this", R"(["delete"])", {}, {}, "aws_ebs_volume") + ',' +
            changeOf("module.storage_lost.aws_ebs_volume.this", R"(["create"])", {}, {}, "aws_ebs_volume") +
            ',' + changeOf("module.instance_web.aws_instance.this", R"(["delete","create"])") + ',' +
            changeOf(R"(aws_route.undeclared["r"])", R"(["delete"])", {}, {}, "aws_route") + ',' +
            updateOf("aws_s3_bucket", R"({"force_destroy":false})", R"({"force_destroy":true})"),
        R"("checks":[{"address":{"to_display":"check.up"},"status":"fail"}],)");
}

events::Gate gateOf(events::RunKind kind)
{
    const gate::Plan plan = gate::readPlan(blockedPlan(), {true, true}).value();
    gate::Verdict verdict = gate::judge(plan, {});
    gate::applyGuards(verdict, {.standing = {u"module.storage_lost.aws_ebs_volume.this"_s}}, std::nullopt);
    verdict.refuse(gate::unmountBlock(u"web:data"_s, u"DETACH NOT UNMOUNTED: web:data"_s));
    if (kind == events::RunKind::Stateless)
        verdict = stateless::gateEstate(plan, {}, {}, {}, {{u"aws_iam_user.a"_s, u"a"_s, {}, true}}, {});
    return {events::reportOf(verdict), u"disks"_s};
}

// Replaces every text that is meant for people.
QJsonValue withPlaceholders(const QJsonValue &value, bool isMessage = false)
{
    static const QStringList keys{u"message"_s, u"errors"_s, u"title"_s, u"text"_s,  u"explanation"_s,
                                  u"reason"_s,  u"why"_s,    u"error"_s, u"notes"_s, u"command"_s};
    if (value.isString() && isMessage)
        return u"?"_s;
    if (value.isArray()) {
        QJsonArray array;
        for (const QJsonValue entry : value.toArray())
            array.append(withPlaceholders(entry, isMessage));
        return array;
    }
    QJsonObject object = value.toObject();
    for (auto field = object.begin(); field != object.end(); ++field)
        *field = withPlaceholders(*field, keys.contains(field.key()));
    return value.isObject() ? object : value;
}

runreview::Review reviewOf(const QList<events::Payload> &payloads, bool placeholders = false)
{
    runreview::ReviewBuilder builder;
    events::Decoder decoder;
    for (const events::Payload &payload : payloads) {
        QByteArray line = events::encode({payload, u"r"_s, u"2026-11-30T08:00:00.000Z"_s});
        if (placeholders)
            line = QJsonDocument(withPlaceholders(QJsonDocument::fromJson(line).object()).toObject())
                       .toJson(QJsonDocument::Compact) +
                   '\n';
        builder.addEvent(decoder.feed(line).at(0));
    }
    return builder.build();
}

QStringList remediesOf(const runreview::Review &review)
{
    QStringList lines;
    for (const runreview::RunBlock &block : review.blocks) {
        for (const runreview::Remedy &remedy : block.remedies)
            lines.append(QString((QStringList{remedy.title} + remedy.arguments).join(u" | "_s)));
    }
    return lines;
}

QStringList progressLines(const QList<events::ResourceProgress> &all)
{
    QStringList lines;
    for (const events::ResourceProgress &one : all)
        lines.append(
            u"%1 %2 %3"_s.arg(one.address).arg(int(one.action)).arg(runreview::ReviewText::progress(one)));
    return lines;
}

} // namespace

class TestEvents : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void remediesDoNotDependOnMessages_data()
    {
        QTest::addColumn<events::RunKind>("kind");
        QTest::addColumn<QStringList>("expected");
        const QString unmount = u"Confirm that logs is unmounted from db…"_s;
        QTest::newRow("project")
            << events::RunKind::Project
            << QStringList{
                   u"Edit gone"_s,
                   u"Replace instance web…"_s,
                   u"Allow this change: a (force-destroy) | --allow-change | module.storage_a.aws_s3_bucket.this=force-destroy"_s,
                   u"Allow this change: up (check) | --allow-change | check.up=check"_s,
                   u"Allow this change: lost (recreate) | --allow-change | module.storage_lost.aws_ebs_volume.this=recreate"_s,
                   u"Confirm that data is unmounted from web…"_s,
                   unmount};
        const auto destroy = [](const QString &address) {
            return u"Allow destroying %1 | --allow-destroy | %1"_s.arg(address);
        };
        QTest::newRow("stateless")
            << events::RunKind::Stateless
            << QStringList{
                   destroy(u"module.storage_gone.aws_ebs_volume.this"_s),
                   u"Rename module.storage_gone to module.storage_lost | stateless | mv | module.storage_gone | module.storage_lost"_s,
                   destroy(u"module.instance_web.aws_instance.this"_s),
                   destroy(uR"(aws_route.undeclared["r"])"_s),
                   uR"(Leave %1 to someone else | --foreign | %1)"_s.arg(uR"(aws_route.undeclared["r"])"_s),
                   u"Allow this change: %1 (force-destroy) | --allow-change | %1=force-destroy"_s.arg(
                       u"module.storage_a.aws_s3_bucket.this"_s),
                   u"Allow this change: check.up (check) | --allow-change | check.up=check"_s,
                   u"Adopt a as aws_iam_user.a | --adopt | aws_iam_user.a=a"_s,
                   unmount};
    }

    void remediesDoNotDependOnMessages()
    {
        QFETCH(events::RunKind, kind);
        QFETCH(QStringList, expected);
        const events::Step unmount{.id = u"1"_s,
                                   .title = u"unmount logs on db"_s,
                                   .kind = events::StepKind::Unmount,
                                   .parent = u"p"_s,
                                   .root = u"machines"_s,
                                   .item = u"db"_s,
                                   .storage = u"logs"_s};
        const events::Step apply{.id = u"2"_s,
                                 .title = u"apply"_s,
                                 .kind = events::StepKind::Apply,
                                 .parent = u"p"_s,
                                 .root = u"disks"_s};
        const QList<events::Payload> run{events::RunStarted{.kind = kind},
                                         events::StepsPlanned{{unmount, apply}},
                                         gateOf(kind),
                                         events::StepFinished{u"2"_s, 0},
                                         events::StepFinished{u"1"_s, 1},
                                         events::RunFinished{events::RunVerdict::Refused, 1}};
        for (const bool placeholders : {false, true}) {
            const runreview::Review review = reviewOf(run, placeholders);
            QCOMPARE(remediesOf(review), expected);
            QCOMPARE(review.blocks.first().reasons.first() == u"?", placeholders);
            QVERIFY(review.items.first().applied);
            QCOMPARE(review.blocks.first().advice.join(u' ').contains(
                         u"stateless mv module.storage_gone module.storage_lost"_s),
                     kind == events::RunKind::Stateless);
        }
    }

    void decodingAndEncodingAgainLosesNothing()
    {
        const gate::Attribute secret{.path = u"token"_s, .sensitive = true};
        const QList<events::Payload> payloads{
            gateOf(events::RunKind::Project),
            Diagnostic{u"a.b"_s,
                       Severity::Warning,
                       u"m"_s,
                       {u"f"_s, {{1, 2}, {3, 4}}},
                       {{{u"g"_s, {}}, u"r"_s}},
                       {{u"fix"_s, {}}},
                       {{u"root"_s, u"disks"_s}}},
            events::Estate{.estate = u"e"_s, .changes = {{u"a.b"_s, u"i"_s, u"update"_s, {secret}}}},
            events::StepFinished{.step = u"s"_s, .skipped = u"why"_s},
            events::Ask{u"i"_s, u"r"_s, u"d"_s, {1, 2, 3, 4, 5}, u"f"_s},
            events::Forecast{{{.root = u"r"_s, .kind = u"instances"_s, .name = u"web"_s, .monthly = 7.59}}}};
        for (const events::Payload &payload : payloads) {
            const QByteArray line = events::encode({payload, u"r"_s, u"t"_s});
            QCOMPARE(events::encode(events::Decoder().feed(line).at(0)), line);
        }
        QVERIFY(events::encode({payloads[1]}).contains(R"("arguments":{"root":"disks"})"));
        QVERIFY(
            events::encode({payloads[2]}).contains(R"({"kind":"changed","path":"token","sensitive":true})"));
    }

    void anOlderProblemShowsItsBetterText()
    {
        const QByteArray stored =
            R"({"v":1,"event":"diagnostic","id":"a.b","severity":"error","message":"bad (N16) value",)"
            R"("arguments":{"plain":"Use EFS.","root":"disks"}})"
            "\n";
        const auto problem = std::get<Diagnostic>(events::Decoder().feed(stored).at(0).payload);
        QCOMPARE(problem.message, u"Use EFS."_s);
        QCOMPARE(problem.arguments.keys(), QStringList{u"root"_s});
    }

    void everyReleasedFieldIsStillWritten()
    {
        const QDir runs(sourceDir() + u"/tests/data/format2/runs"_s);
        QSet<QString> seen;
        for (const QString &run : runs.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            for (const QByteArray &line :
                 fileBytes(runs.filePath(run + u"/events.jsonl"_s)).trimmed().split('\n')) {
                const QJsonObject stored = QJsonDocument::fromJson(line).object();
                const QJsonObject written =
                    QJsonDocument::fromJson(events::encode(events::Decoder().feed(line + '\n').at(0)))
                        .object();
                QCOMPARE(restrictedTo(written, stored), QJsonValue(stored));
                seen.insert(stored["event"_L1].toString());
            }
        }
        QVERIFY(seen.size() >= 13);
    }

    void olderRunFoldersGiveTheSameReview_data()
    {
        QTest::addColumn<QString>("runs");
        QTest::addColumn<QString>("run");
        QTest::addColumn<QString>("expected");
        const QString data = sourceDir() + u"/tests/data/"_s;
        QTest::newRow("format 1") << data + u"format1/project/dot-csis/runs"_s << QString()
                                  << data + u"format1/review.md"_s;
        const QString runs = data + u"format2/runs"_s;
        for (const QString &run : QDir(runs).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(run)) << runs << run << runs + u'/' + run + u"/review.md"_s;
    }

    // review.md is what format 2 printed.
    void olderRunFoldersGiveTheSameReview()
    {
        QFETCH(QString, runs);
        QFETCH(QString, run);
        QFETCH(QString, expected);
        const QTemporaryDir project;
        QVERIFY(QDir(project.path()).mkdir(u".csis"_s));
        QVERIFY(QFile::link(runs, project.filePath(u".csis/runs"_s)));
        const Result<runreview::ReviewBuilder> read = desk::readRun(project.path(), run);
        QVERIFY(read);
        // The versions that wrote these reviews showed no costs.
        runreview::Review review = read->build();
        QVERIFY(std::exchange(review.cost, {}).has_value());
        for (runreview::ItemChanges &item : review.items)
            item.cost = {};
        // Nor did they have the rows and the gate's result.
        QVERIFY(!std::exchange(review.rows, {}).isEmpty());
        QVERIFY(runreview::ReviewText::markdown(review).contains("\n## Gate\n\nGate "_L1));
        review.gates.clear();
        QCOMPARE(runreview::ReviewText::markdown(review).split(u'\n'),
                 QString::fromUtf8(fileBytes(expected)).split(u'\n'));
    }

    void progressIsReadFromTheApplyOutput()
    {
        const QString output =
            u"\x1b[0m\x1b[1maws_vpc.a[\"x: Creating...\"]: Destroying... [id=vpc-1]\x1b[0m\n"
            "aws_vpc.a[\"x: Creating...\"]: Destruction complete after 1s\n"
            "aws_instance.b (deposed object 1a2b): Destroying... [id=i-1]\n"
            "aws_instance.c: Still modifying... [id=i-2, 1m10s elapsed]\n"
            "aws_instance.c (local-exec): aws_fake.d: Creating...\n"
            "data.aws_ami.e: Reading...\n"
            "aws_instance.c: Modifications complete after 1m12s [id=i-2]\n"
            "aws_ebs_volume.f: Creating...\n"
            "Apply complete! Resources: 1 added, 0 changed, 0 destroyed.\n"_s;
        events::ApplyProgress progress(u"root"_s);
        QList<events::ResourceProgress> all;
        for (const QChar character : output)
            all += progress.feed(character);
        QCOMPARE(progressLines(all),
                 (QStringList{uR"(aws_vpc.a["x: Creating..."] 2 Destroying…)"_s,
                              uR"(aws_vpc.a["x: Creating..."] 2 Done)"_s, u"aws_instance.b 2 Destroying…"_s,
                              u"aws_instance.c 1 Updating… 1m10s"_s, u"aws_instance.c 1 Done"_s,
                              u"aws_ebs_volume.f 0 Creating…"_s}));
        QCOMPARE(progressLines(progress.unfinished()),
                 (QStringList{u"aws_ebs_volume.f 0 Not finished"_s, u"aws_instance.b 2 Not finished"_s}));
    }

    void aReplacementIsDoneAfterBothOperations()
    {
        using Progress = events::ResourceProgress;
        const QString address = u"module.instance_web.aws_instance.this"_s;
        QList<events::Payload> run{events::RunStarted(), gateOf(events::RunKind::Project)};
        for (const Progress::Action action : {Progress::Action::Destroy, Progress::Action::Create}) {
            run.append(Progress{u"disks"_s, address, action, Progress::State::Done});
            const runreview::Review review = reviewOf(run);
            QCOMPARE(review.status, runreview::Review::Status::Applying);
            const auto item = std::ranges::find(review.items, runreview::ReviewAction::Replace,
                                                &runreview::ItemChanges::action);
            QCOMPARE(item->finishedResources(), action == Progress::Action::Create ? 1 : 0);
        }
    }

private:
    // `value` without the fields that `shape` lacks, at any depth.
    static QJsonValue restrictedTo(const QJsonValue &value, const QJsonValue &shape)
    {
        if (value.isArray()) {
            QJsonArray array;
            for (const QJsonValue entry : value.toArray())
                array.append(restrictedTo(entry, shape[array.size()]));
            return array;
        }
        QJsonObject object;
        for (const QString &key : shape.toObject().keys())
            object.insert(key, restrictedTo(value[key], shape[key]));
        return value.isObject() ? object : value;
    }
};

CSIS_TEST_MAIN(TestEvents)
#include "tst_events.moc"
