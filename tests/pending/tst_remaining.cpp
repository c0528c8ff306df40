// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/gatetext.h"
#include "core/runreview/reviewtext.h"
#include "core/secrets/opener.h"
#include "tests/pending/texts.h"
#include "tests/simulation/account.h"
#include "tests/simulation/lab.h"
#include "tests/support/countingrandom.h"

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

QJsonObject instanceNamed(const QString &name)
{
    return SimulatedAccount().named(u"aws_instance"_s, name);
}

void setInAws(const QString &type, const QString &name, const QString &attribute, const QJsonValue &value)
{
    SimulatedAccount().set(type, SimulatedAccount().named(type, name)[u"id"].toString(), attribute, value);
}

} // namespace

/// What a run says before and after it applies. OpenTofu and AWS are simulated.
class TestRemaining : public QObject
{
    Q_OBJECT

    std::unique_ptr<SimulatedProject> m_lab;

private Q_SLOTS:
    void init()
    {
        m_lab = std::make_unique<SimulatedProject>(labProject());
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
    }

    void cleanup() { m_lab.reset(); }

    void aPipeAndJsonUseTheWordsOfTheRows()
    {
        m_lab->edit("instances:", "  - {name: old, size: 5}\ninstances:");
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
        m_lab->edit("name: old", "name: old, state: archived");
        const Printed plan = m_lab->command("plan --json --no-readiness-check --detailed-exitcode");
        QCOMPARE(plan.exit, 2);
        VERIFY_HAS(plan.err, "Storage old: Archive");
        const QJsonValue change = QJsonDocument::fromJson(plan.out.toUtf8())[u"changes"][0];
        VERIFY_HAS(change[u"text"].toString(), "Storage old: Archive");
        QCOMPARE(change[u"action"].toString(), u"destroy"_s);
    }

    void aPipeExplainsABlockOnce()
    {
        m_lab->edit("backup: true", "backup: true, encrypted: false");
        const Printed blocked = m_lab->command("apply --yes --no-readiness-check");
        VERIFY_HAS(blocked.err, "Storage data is blocked.");
        QCOMPARE(blocked.err.count("declare a new storage"_L1), 1);
    }

    void aRangeOfPortsIsARange()
    {
        const auto group = [](int last) {
            return QJsonObject{{u"ingress"_s, QJsonArray{QJsonObject{{u"protocol"_s, u"udp"_s},
                                                                     {u"from_port"_s, 8000},
                                                                     {u"to_port"_s, last}}}}};
        };
        QCOMPARE(aws::portChangesOf(group(8010), group(8005)),
                 (aws::PortChanges{{u"8000-8005/udp"_s}, {u"8000-8010/udp"_s}}));
    }

    void whatStaysOrHasASnapshotIsNotCalledLost()
    {
        m_lab->edit("instances:", "  - {name: kept, on_remove: retain}\n  - {name: spare}\ninstances:");
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
        CSIS_ENDS_WITH(m_lab->command("remove kept"), 0);
        const runreview::Review kept = m_lab->plan().review;
        VERIFY_HAS(summaryOf(kept), "It stays in AWS");
        QVERIFY2(!summaryOf(kept).contains("destroys"_L1), qPrintable(summaryOf(kept)));
        QCOMPARE(runreview::GateText::result(kept), u"Gate passed: nothing is deleted."_s);

        CSIS_ENDS_WITH(m_lab->command("remove spare"), 0);
        m_lab->edit("backup: true", "backup: true, encrypted: false");
        const runreview::Review blocked = m_lab->plan().review;
        QCOMPARE(blocked.status, runreview::Review::Status::Blocked);
        VERIFY_HAS(runreview::ReviewText::line(
                       *std::ranges::find(blocked.rows, u"Storage spare"_s, &runreview::ChangeRow::title)),
                   "deleted after a snapshot");
    }

    void oneApprovalNamesEveryEditAndCoversIt()
    {
        m_lab->edit("backup: true", "backup: {keep_days: 30}, volume_type: io2, iops: 5000");
        m_lab->edit("packages: [git]", "packages: [vim], internet: false, tags: {team: a}, schedule: {start: "
                                       "'8:00', stop: '02:00', days: [fri, mon], time_zone: UTC}");
        const SimulatedRun run = m_lab->apply();
        QCOMPARE(conclusionOf(run), inEffect);
        QVERIFY2(run.questions.size() == 1, qPrintable(summaryOf(run.review)));
        for (const char *edit : {"volume_type: gp3 → io2", "iops: 3000 → 5000", "backup.keep_days: 14 → 30",
                                 "internet: true → false", "packages: [git] → [vim]", "tags.team: none → a",
                                 "schedule: none → Mon, Fri, 08:00–02:00 (UTC)"})
            VERIFY_HAS(summaryOf(run.questions.first()), edit);
        const QList<events::PendingItem> forecast = run.sent<events::Forecast>().first().items;
        QCOMPARE_GT(forecast.first().monthly, 300);
        QCOMPARE_LT(forecast.last().monthly, 0);
        QCOMPARE(runreview::ReviewText::headline(m_lab->plan().review), u"No changes"_s);
    }

    void whatAPlanHoldsBeyondTheListAsksAgain()
    {
        m_lab->onEvent = [&](const events::Event &event, runs::ProjectRun &) {
            if (event.as<events::Forecast>()) // too late for the first summary
                setInAws(u"aws_instance"_s, u"web"_s, u"instance_type"_s, u"t3.large"_s);
        };
        m_lab->edit("500 GiB", "600 GiB");
        m_lab->edit("packages: [git]", "packages: [git], tags: {team: a}");
        const SimulatedRun run = m_lab->apply();
        m_lab->onEvent = nullptr;
        QCOMPARE(run.questions.size(), 2);
        VERIFY_HAS(run.err, "New since your approval:\n  Instance web");
        VERIFY_HAS(summaryOf(run.questions.last()), "tags.team: none → a; machine_type: t3.large → t3.micro");
    }

    void anEditThatAwsHasAlreadyIsRecorded()
    {
        setInAws(u"aws_instance"_s, u"web"_s, u"instance_type"_s, u"t3.large"_s);
        m_lab->edit("name: web,", "name: web, machine_type: t3.large,");
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
    }

    void aTagWithTheValueNoneIsNotAbsent()
    {
        m_lab->edit("backup: true", "backup: true, tags: {grant: none}");
        VERIFY_HAS(m_lab->command("status").out, "tags.grant: none → \"none\"");
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
        m_lab->edit(", tags: {grant: none}", "");
        VERIFY_HAS(m_lab->command("status").out, "tags.grant: \"none\" → none");
    }

    void aPolicyIsAChangeWithoutAPlan()
    {
        m_lab->edit("backup: true", "backup: true, final_snapshot: false");
        const runreview::Review planned = m_lab->plan().review;
        QCOMPARE(planned.status, runreview::Review::Status::Planned);
        VERIFY_HAS(summaryOf(planned), "final_snapshot: true → false, which lowers its protection");
        QCOMPARE(m_lab->apply().review.status, runreview::Review::Status::Applied);
        QCOMPARE(m_lab->apply().review.status, runreview::Review::Status::NoChanges);
    }

    void aRemovedKeyThatAwsKeepsIsNamed()
    {
        m_lab->edit("backup: true", "backup: true, iops: 4000");
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
        m_lab->edit(", iops: 4000", "");
        const SimulatedRun run = m_lab->apply();
        QCOMPARE(run.exit, 0);
        QCOMPARE(runreview::ReviewText::headline(run.review), u"Not everything is in effect"_s);
        VERIFY_HAS(conclusionOf(run),
                   "iops: 4000 → 3000, which cannot be applied. Without `iops`, AWS keeps");
    }

    void aFailedApplyNamesWhatIsLeft()
    {
        const QString volume = u"module.storage_data.aws_ebs_volume.this"_s;
        SimulatedAccount().refuse(volume, u"VolumeModificationRateExceeded"_s);
        m_lab->edit("500 GiB", "600 GiB");
        const SimulatedRun run = m_lab->apply();
        QCOMPARE(run.exit, 1);
        VERIFY_HAS(conclusionOf(run),
                   "Storage data – size: 500 → 600. That failed: api error VolumeModificationRateExceeded");
        SimulatedAccount().refuse(volume, {});
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
    }

    void whatIsBlockedHasItsOwnNextStep()
    {
        setInAws(u"aws_instance"_s, u"web"_s, u"instance_state"_s, u"stopped"_s);
        m_lab->edit("backup: true", "backup: {keep_days: 3}");
        m_lab->edit("storages: [shared]", "storages: []");
        const QString conclusion = conclusionOf(m_lab->apply());
        VERIFY_HAS(conclusion,
                   "backup.keep_days: 14 → 3, which lowers its protection. The gate blocked that.");
        VERIFY_HAS(conclusion, "--allow-change");
        VERIFY_HAS(conclusion, "That waits, because the run was blocked.");
    }

    void withoutLiveUpdatesAnUnmountNeedsARunningInstance()
    {
        m_lab.reset();
        const SimulatedProject project(
            labProject().replace("packages: [git], ", "").replace("idle_stop: 1h, ", "") +
            "config: {live_updates: false}\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        CSIS_ENDS_WITH(project.command("stop gpu --yes"), 0);
        project.edit("[data, shared]", "[shared]");
        VERIFY_HAS(project.apply().err, "when it boots. Run `cs-image-system start gpu`, and apply again.");
        const Printed status = project.command("status");
        VERIFY_HAS(QString(status.out + status.err),
                   "gpu is stopped, and must run to unmount. To finish, start it and apply. Start gpu: "
                   "`cs-image-system start gpu`.");
        CSIS_ENDS_WITH(
            project.command("unmount storage --instance gpu --storage data --confirm --mount-point /mnt/data "
                            "--workdir generated/instance-image/machines/instance-generation"),
            0);
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(holderOf("data"), QString());
    }

    void encryptedValuesAreComparedAndNeverShown()
    {
        CountingRandom random(3);
        const auto identity = secrets::age::Identity::generate(random);
        const std::array recipients{*identity->recipient()};
        const auto sealed = [&](const QString &plain) {
            return '"' + secrets::seal(plain, recipients, random)->toLatin1() + '"';
        };
        qputenv("CSIS_CONFIG_IDENTITY", secrets::viewOf(identity->text()).toByteArray());
        const auto keys = [&](const QString &size, const QString &tag) {
            return "size: " + sealed(size) + ", tags: {grant: " + sealed(tag) + '}';
        };
        const QByteArray first = keys(u"617"_s, u"hidden-one"_s);
        const QByteArray again = keys(u"617"_s, u"hidden-one"_s);
        m_lab->edit("size: 500 GiB", first);
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
        const QString recorded = QString::fromUtf8(fileBytes(m_lab->path(u"meta-state/resources.yaml"_s)));
        QCOMPARE(recorded.count(u"ENC[age:"_s), 2);
        m_lab->edit(first, again);
        QVERIFY(!m_lab->command("status").out.contains("Not every"_L1));
        m_lab->edit(again, keys(u"719"_s, u"hidden-two"_s));
        const QString status = m_lab->command("status").out;
        VERIFY_HAS(status, "Storage data – size: *** → ***; tags.grant: *** → ***.");
        QVERIFY2(!(recorded + status).contains(QRegularExpression(uR"(hidden-|[ '](617|719)\b)"_s)),
                 qPrintable(status));
    }

    void aModuleThatIgnoresASettingIsFoundOut()
    {
        m_lab->edit("= var.volume_type\n", "= \"gp3\"\n", u"tfmodules/aws_storage_ebs/main.tf"_s);
        m_lab->edit("backup: true", "backup: true, volume_type: gp2");
        VERIFY_HAS(conclusionOf(m_lab->apply()), "The applied state does not have that");
    }

    void aStoppedInstanceKeepsAccessUntilItRuns()
    {
        setInAws(u"aws_instance"_s, u"gpu"_s, u"instance_state"_s, u"stopped"_s);
        m_lab->edit("name: member,", "name: member, is_enabled: false,");
        m_lab->edit("g5.xlarge", "g5.2xlarge");
        const SimulatedRun run = m_lab->apply();
        VERIFY_HAS(summaryOf(run.review), "member loses access to web, and");
        VERIFY_HAS(summaryOf(run.review), "When gpu starts: member loses access to gpu");
        QCOMPARE(runreview::ReviewText::headline(run.review), u"Applied, but not everything is in effect"_s);
        VERIFY_HAS(conclusionOf(run),
                   "Instance gpu – is_enabled of member: true → false; remove the access "
                   "of member and end their sessions; remove the filter for EFS. gpu is stopped.");
        QCOMPARE(run.sent<events::Remaining>().first().items.first().settings.first().consequence,
                 Consequence::Waiting);
        VERIFY_HAS(m_lab->command("status").out,
                   "To finish, start it and apply. Start gpu: `cs-image-system start gpu`.");
        setInAws(u"aws_instance"_s, u"gpu"_s, u"instance_state"_s, u"running"_s);
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
    }

    void anAttemptToEndAccessFailsTheRun()
    {
        m_lab->edit("name: member,", "name: member, enabled: false,");
        const SimulatedRun run = m_lab->apply();
        QCOMPARE(runreview::ReviewText::headline(run.review), u"Failed"_s);
        VERIFY_HAS(
            m_lab->command("apply --yes").err,
            "`enabled` has no effect, so member would keep access. To end it, write `is_enabled: false`");
    }

    void aReplacementBootsTheDeclaredImage_data()
    {
        QTest::addColumn<QByteArray>("keys");
        QTest::addColumn<QByteArray>("change");
        QTest::newRow("image") << "image: debian-13"_ba << "image: ubuntu-24.04 → debian-13"_ba;
        QTest::newRow("architecture") << "image: ubuntu-24.04, machine_type: t4g.small"_ba
                                      << "image: ubuntu-24.04 → ubuntu-24.04-arm64"_ba;
    }

    void aReplacementBootsTheDeclaredImage()
    {
        QFETCH(const QByteArray, keys);
        QFETCH(const QByteArray, change);
        m_lab->edit("image: ubuntu-24.04", keys);
        m_lab->edit("instances:\n", "instances:\n  - {name: fresh, " + keys + "}\n");
        QCOMPARE(m_lab->apply().exit, 1);
        QCOMPARE(m_lab->command("replace web").exit, 0);
        const SimulatedRun run = m_lab->apply();
        QCOMPARE(conclusionOf(run), inEffect);
        VERIFY_HAS(summaryOf(run.review), "Instance web: Replace – " + change);
        QCOMPARE(instanceNamed(u"web"_s).value(u"ami"), instanceNamed(u"fresh"_s).value(u"ami"));
        QCOMPARE(m_lab->apply().review.status, runreview::Review::Status::NoChanges);
    }

    void anInstanceOnTheWrongImageIsNotReplacedUnasked()
    {
        // This is what a replacement left up to format 4.
        for (const QString &file : {u"csis.yaml"_s, u"meta-state/launch-params.yaml"_s})
            m_lab->edit("image: gpu", "image: ubuntu-24.04", file);
        const QJsonValue id = instanceNamed(u"gpu"_s).value(u"id");
        VERIFY_HAS(conclusionOf(m_lab->apply()), "image: gpu → ubuntu-24.04, which cannot be applied");
        QCOMPARE(instanceNamed(u"gpu"_s).value(u"id"), id);
        QCOMPARE(m_lab->command("replace gpu").exit, 0);
        QCOMPARE(conclusionOf(m_lab->apply()), inEffect);
        QCOMPARE(instanceNamed(u"gpu"_s).value(u"ami"), instanceNamed(u"web"_s).value(u"ami"));
    }
};

CSIS_TEST_MAIN(TestRemaining)
#include "tst_remaining.moc"
#include <QRegularExpression>
