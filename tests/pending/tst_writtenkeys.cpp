// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/projectedit.h"
#include "core/rules/fixes.h"
#include "tests/pending/texts.h"
#include "tests/simulation/account.h"

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

QString problemsOf(const SimulatedProject &project)
{
    QStringList lines;
    for (const Diagnostic &problem : project.validate().diagnostics) {
        if (problem.severity != Severity::Info)
            lines.append(formatDiagnostic(problem));
    }
    return lines.join(u'\n');
}

bool useFix(const SimulatedProject &project, const QByteArray &title)
{
    const rules::Verdict verdict = project.validate();
    for (const Diagnostic &problem : verdict.diagnostics) {
        for (const Fix &fix : rules::fixesOf(verdict, problem)) {
            if (fix.title.toUtf8().startsWith(title))
                return writeBytes(project.path(),
                                  yaml::apply({{}, fileBytes(project.path())}, fix.edits.first().edits));
        }
    }
    return false;
}

} // namespace

/// Keys that seem to do something, and edits that must not lose a setting. OpenTofu and AWS are simulated.
class TestWrittenKeys : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aKeyHasAnEffectOrAWarning_data()
    {
        for (const char *column : {"after", "added", "warning", "fix"})
            QTest::addColumn<QByteArray>(column);
        const auto row = [](const QByteArray &after, const QByteArray &added, const QByteArray &warning,
                            const QByteArray &fix = {}) {
            QTest::newRow(added.simplified().constData()) << after << added << warning << fix;
        };
        for (const char *key : {" enabled: false,", " disabled: true,", " expires: 2027-01-01,",
                                " state: absent,", " shell: none,", " is_enabeld: no,"})
            row("name: member,", key, "so member would keep access", "End the access");
        for (const char *key : {" role: admin,", " groups: [docker],", " enabled: true,"})
            row("name: member,", key, "has no effect: it is not a setting", "Remove it");
        row("id: lab\n", "account_id: '123456789012'\nstate: local\nstate_bucket: ours\n",
            "the state stays on this computer", "Write `state: s3`");
        row("id: lab\n", "config: {montly_budget: 5000}\n", "monthly_budget", "Rename");
        row("id: lab\n", "config: {budget: 5}\n", "`budget` has no effect", "Remove it");
        row("id: lab\n", "config:\n  member_tags:\n", "`member_tags` is empty", "Remove it");
        row("name: web,", " home: ,", "remove the key to get web-home", "Remove it");
        row("name: web,", " protect: ,", "`protect` is empty, so it has no effect", "Write `protect: true`");
        row("name: web,", " on_remove: ,", "`on_remove` is empty, so it has no effect");
        row("name: member,", " is_enabled: ,", "`is_enabled` is empty, so it has no effect",
            "End the access");
        row("name: web,", " internet: ,", "remove the key to get true", "Remove it");
        row("name: web,", " config: {size: 5},", "`size` has no effect", "Remove it");
        const QByteArray key =
            "      ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAICCCCCCCCCCCCCCCCCCCtxDJHRPDui7bWMs6y1zeIJpG\n";
        row("users:\n", "  - name: guest\n    public_keys:\n" + key + QByteArray(key).replace("CCC", "DDD"),
            "two keys are written as one", "Write them as a list");
        row("id: lab\n", "availability_zone: b\n",
            "csis.yaml:3:1: warning: 'b' is not a zone of the region; write one such as us-east-2a");
        row("id: lab\n", "availability_zone: us-east-1a\n", "is not a zone of the region");
        row("name: web,", " userdata: ./setup.sh,", "would be run as a command");
        row("storages:\n", "  - {name: big, size: 1.000 GB}\n", "`1.000 GB` is 1 GiB");
    }

    void aKeyHasAnEffectOrAWarning()
    {
        QFETCH(const QByteArray, after);
        QFETCH(const QByteArray, added);
        QFETCH(const QByteArray, warning);
        QFETCH(const QByteArray, fix);
        const SimulatedProject lab(labProject().replace(after, after + added));
        VERIFY_HAS(problemsOf(lab), warning);
        QCOMPARE(lab.validate().count(Severity::Error), warning.contains("keep access") ||
                                                                warning.contains("empty, so it has no") ||
                                                                added.contains("home: ,")
                                                            ? 1
                                                            : 0);
        if (fix.isEmpty())
            return;
        QVERIFY(useFix(lab, fix));
        QVERIFY2(!problemsOf(lab).contains(QString::fromUtf8(warning)) && lab.validate().emitted,
                 qPrintable(problemsOf(lab)));
    }

    void aKeyThatATemplateOrAnAliasUsesIsFine()
    {
        const SimulatedProject lab("config: {team: a, kinds: &kind t3.small}\n" + labProject());
        lab.edit("name: web,", "name: web, machine_type: *kind, tags: {team: '{{ config.team }}'},");
        QCOMPARE(problemsOf(lab), QString());
    }

    void aMissingEntryHasQuickFixes()
    {
        const SimulatedProject lab(labProject());
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QVERIFY(writeBytes(lab.path(),
                           labProject().replace("data", "results").replace("name: web", "name: app")));
        QVERIFY(useFix(lab, "Treat as a rename to 'results'"));
        QVERIFY(useFix(lab, "Treat as a rename to 'app'"));
        QCOMPARE(problemsOf(lab), QString());
        const SimulatedRun renamed = lab.apply();
        QCOMPARE(conclusionOf(renamed), inEffect);
        QVERIFY2(renamed.questions.size() == 1 && !summaryOf(renamed.review).contains("also changes"_L1),
                 qPrintable(summaryOf(renamed.review)));
        lab.edit("  - {name: app", "# - {name: app");
        QVERIFY(useFix(lab, "Request its removal") &&
                useFix(lab, "Request its removal")); // and that of its home
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(SimulatedAccount().all(u"aws_instance"_s).size(), 1);
    }

    void aHomeThatIsWrittenOutKeepsAllItHad()
    {
        const SimulatedProject lab(labProject().replace(
            "name: web,", "name: web, protect: true, on_remove: retain, moved_from: [old],"));
        const rules::Verdict before = lab.validate();
        config::ProjectEdit edit(before.loaded, before.tree.files);
        edit.setYaml(edit.entry({u"storages"_s, u"web-home"_s}) / u"size", u"100"_s);
        QVERIFY(writeBytes(lab.path(), edit.contents(u"csis.yaml"_s).value()));
        const model::Storage home = *lab.validate().loaded.configuration->storage(u"web-home"_s);
        QVERIFY(home.size == 100 && home.protect && home.backup);
        QCOMPARE(home.onRemove, u"retain"_s);
        QCOMPARE(home.movedFrom, QStringList{u"old-home"_s});
        QCOMPARE(fileBytes(lab.path()).count("protect"), 1); // so a typed entry has it too
    }

    void aFormerNameCanBeUsedAgain()
    {
        const SimulatedProject lab(labProject());
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(lab.command("rename storage data results").err, QString());
        QCOMPARE(lab.command("rename instance gpu old").exit, 0);
        QCOMPARE(lab.command("rename user member renamed").exit, 0);
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        lab.edit("instances:\n", "  - {name: gpu-home, size: 100}\ninstances:\n  - {name: gpu}\n");
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(SimulatedAccount().named(u"aws_ebs_volume"_s, u"old-home"_s).value(u"size"), 20);
        lab.edit("storages:\n", "  - {name: member}\nstorages:\n");
        VERIFY_HAS(problemsOf(lab), "csis.yaml:7:12: error: ");
        QVERIFY(useFix(lab, "Give it the number"));
        QVERIFY2(!problemsOf(lab).contains("all have id"_L1), qPrintable(problemsOf(lab)));
    }

    void aLostEntryComesBackWhole()
    {
        const SimulatedProject lab(
            labProject()
                .replace("backup: true", "backup: {keep_days: 30}, protect: true, iops: 4000")
                .replace("name: gpu,", "name: gpu, internet: false, packages: [git], schedule: {stop: "
                                       "'18:00', days: [mon], time_zone: UTC},"));
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        lab.edit("  - {name: gpu", "# - {name: gpu");
        lab.edit("  - {name: data", "# - {name: data");
        for (const char *command : {"undelete storage data", "undelete instance gpu"})
            QCOMPARE(lab.command(command).err, QString());
        const SimulatedRun run = lab.plan();
        QVERIFY2(run.review.status == runreview::Review::Status::NoChanges && !run.review.leavesChanges(),
                 qPrintable(summaryOf(run.review) + run.error));
    }

    void aRestoredVolumeKeepsItsBackups()
    {
        const SimulatedProject lab(labProject().replace("backup: true", "backup: {keep_days: 30}"));
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(lab.command("remove data").exit, 0);
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        const QByteArray snapshot =
            SimulatedAccount().all(u"aws_ebs_snapshot"_s).value(0).value(u"id").toString().toUtf8();
        QCOMPARE(lab.command(("snapshot restore " + snapshot + " --as copy").constData()).err, QString());
        QCOMPARE(lab.command("undelete storage data").err, QString());
        for (const QString &name : {u"data"_s, u"copy"_s})
            QCOMPARE(
                lab.validate().loaded.configuration->storage(name)->backup.value_or(model::Backup()).keepDays,
                30);
    }

    void aLostEntryKeepsASpeedThatIsTheDefaultOfAnotherType()
    {
        const SimulatedProject lab(labProject().replace(
            "storages:\n", "storages:\n  - {name: fast, size: 20, volume_type: io2, iops: 3000}\n"));
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QVERIFY(writeBytes(lab.path(), labProject()));
        QCOMPARE(lab.command("undelete storage fast").err, QString());
        QCOMPARE(summaryOf(lab.plan().review), QString());
    }

    void aFailedUndeleteDeclaresNoEmptyVolume()
    {
        const SimulatedProject lab(
            labProject().replace("storages:\n", "storages:\n  - {name: spare} # for trials\n"));
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(lab.command("remove spare").exit, 0);
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        const QByteArray before = fileBytes(lab.path());
        const QString lock = lab.path(u".csis/records.lock"_s);
        QVERIFY(QFile::remove(lock) && QDir().mkdir(lock));
        const Printed failed = lab.command("undelete storage spare");
        QCOMPARE(failed.exit, 1);
        VERIFY_HAS(failed.err, "records.lock");
        QCOMPARE(fileBytes(lab.path()), before);
        QVERIFY(QDir().rmdir(lock));
        VERIFY_HAS(lab.command("undelete storage spare").out, "The next apply restores it from snapshot");
        VERIFY_HAS(QString::fromUtf8(fileBytes(lab.path())), "# for trials");
    }

    void whatIsGoneGetsNoSnapshot()
    {
        const SimulatedProject lab(labProject().replace("storages:\n", "storages:\n  - {name: spare}\n"));
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        SimulatedAccount().put(
            u"aws_ebs_volume"_s,
            SimulatedAccount().named(u"aws_ebs_volume"_s, u"spare"_s).value(u"id").toString(), {});
        QCOMPARE(lab.command("remove spare").exit, 0);
        const QString printed = lab.apply().err;
        VERIFY_HAS(printed, "is already gone, so no snapshot is taken. It has no snapshot.");
        QVERIFY(!printed.contains("snapshot is kept"_L1));

        SimulatedAccount().put(u"aws_instance"_s,
                               SimulatedAccount().named(u"aws_instance"_s, u"web"_s).value(u"id").toString(),
                               {});
        QCOMPARE(lab.command("remove web").exit, 0);
        VERIFY_HAS(lab.apply().err, "is already terminated, so no snapshot is taken.");
    }
};

CSIS_TEST_MAIN(TestWrittenKeys)
#include "tst_writtenkeys.moc"
