// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/pending/shownviews.h"
#include "tests/pending/texts.h"
#include "tests/simulation/account.h"

#include <QListWidget>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// What Studio's views say about a deployed project. OpenTofu and AWS are simulated.
class TestPendingViews : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void stateShowsWhatIsApplied()
    {
        const SimulatedProject lab(labProject());
        QCOMPARE(shownViews(lab.validate())["outline"], QString()); // all of it is new
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(shownViews(lab.validate())["Effect"], QString());
        const QStringList before = shownViews(lab.validate())["State"].split(u"|\n"_s);
        lab.edit("type: efs", "type: efs, backup: true");
        lab.edit("name: web,", "name: web, schedule: {start: '08:00', stop: '12:00', time_zone: UTC},");
        const QString edited = shownViews(lab.validate())["State"];
        for (const QString &row : before) // up to its next step
            VERIFY_HAS(edited, row.toUtf8());
        VERIFY_HAS(edited, "|Apply: backup: false → true|");
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        const QString applied = shownViews(lab.validate())["State"];
        VERIFY_HAS(applied, "at 12:00|");
        QVERIFY2(!applied.contains("Apply"_L1) && !applied.contains("backups off"_L1), qPrintable(applied));
    }

    void harmfulEditsAreWarnings()
    {
        const SimulatedProject lab(labProject());
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        lab.edit("backup: true", "backup: true, encrypted: false");
        VERIFY_HAS(
            shownViews(lab.validate())["Problems"],
            "csis.yaml:8:47: warning: Storage data – encrypted: true → false, which cannot be applied.");
        lab.edit("  - {name: web", "# - {name: web");
        rules::Verdict verdict = lab.validate();
        VERIFY_HAS(shownViews(verdict)["Problems"],
                   "warning: Instance web is deployed, but no longer declared.");
        verdict.onDisk = std::make_shared<const QMap<QString, QByteArray>>(verdict.tree.files);
        const QList<shell::EffectLine> lines = shell::effectsOf(verdict).lines;
        QCOMPARE(std::ranges::find(lines, model::ItemRef{u"instances"_s, u"web"_s}, &shell::EffectLine::item)
                     ->cause.file,
                 u"meta-state/launch-params.yaml"_s);
        lab.edit("instances:", "instances: [");
        QVERIFY(!shownViews(lab.validate())["Problems"].contains("no longer declared"_L1));
    }

    void aStoppedInstanceIsWhyAccessStays()
    {
        const SimulatedProject lab(labProject());
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(lab.command("stop gpu --yes").exit, 0);
        lab.edit("  - {name: member", "# - {name: member");
        lab.edit("[member]", "[]");
        const auto nextStep = [&](const QString &state) {
            return shownViews(lab.validate(), {.instances = {{.name = u"gpu"_s, .state = state}}})["State"]
                .section(u"\nmember|"_s, 1)
                .section(u'\n', 0, 0);
        };
        VERIFY_HAS(nextStep(u"stopped"_s), "|Apply to revoke the access|");
        QCOMPARE(lab.apply().exit, 0);
        VERIFY_HAS(nextStep(u"stopped"_s),
                   "|gpu is stopped. It takes the applied accounts and mounts at its next start.");
        VERIFY_HAS(nextStep({}), "|gpu was stopped at the last apply.");
        VERIFY_HAS(nextStep(u"running"_s), "|Apply to revoke the access|");
    }

    void aDeletedStorageComesBackEmpty()
    {
        const QByteArray yaml =
            labProject().replace("storages:\n", "storages:\n  - {name: spare, final_snapshot: false}\n");
        const SimulatedProject lab(yaml);
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QCOMPARE(lab.command("remove storage spare").exit, 0);
        VERIFY_HAS(shownViews(lab.validate())["Problems"],
                   "warning: Storage spare will be deleted, and no copy is made.");
        QCOMPARE(conclusionOf(lab.apply()), inEffect);
        QVERIFY(writeBytes(lab.path(), yaml));
        QCOMPARE(shownViews(lab.validate())["Map"], u"Storage spare: Create – empty"_s);
        QCOMPARE(shell::pendingMarks(lab.validate()).first().status, desk::MapStatus::New);
    }

    void whatFormat4DidNotRecordIsUnknown()
    {
        SimulatedProject lab;
        lab.request.root = sourceDir() + u"/tests/data/format4/project"_s;
        const QMap<QByteArray, QString> shown = shownViews(lab.validate());
        VERIFY_HAS(
            shown["Effect"],
            "Not every applied setting is known for data, shared, files, web-home, gpu-home, web, gpu.");
        VERIFY_HAS(shown["State"], "|schedule not recorded|");
        QCOMPARE(lab.validate().pending.items.size(), 2); // the other instance gets security updates
        for (const QString &text : shown)
            VERIFY_HAS(text, "image: gpu → debian-13");
    }

    void effectNamesTheFirstOfMany()
    {
        QByteArray yaml = "defaults: 2\nid: lab\nregion: us-east-2\nstorages:\n";
        for (int i = 0; i < 250; ++i)
            yaml += "  - name: s" + QByteArray::number(i) + '\n';
        shell::EffectView view;
        view.setEffects(shell::effectsOf(SimulatedProject(yaml).validate()));
        const auto *list = view.findChild<QListWidget *>();
        QCOMPARE(list->item(0)->text(), u"Storage s0: Create"_s);
        QCOMPARE(list->item(list->count() - 1)->text(), u"… and 50 more"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestPendingViews)
#include "tst_pendingviews.moc"
