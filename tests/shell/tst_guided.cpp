// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What one is led through from a row of State: why, what, what it changes and does, and the dry run that shows it.
#include "tests/shell/sheets.h"
#include "tests/support/testmain.h"
#include "widgets/look/messagebar.h"
#include "widgets/preview/codeview.h"
#include "widgets/workspace/actions.h"
#include "widgets/statepage/stateview.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDir>
#include <QTableWidget>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

const QString storages = u"storages/storages.yaml"_s;
const QString instances = u"instances/instances.yaml"_s;

const char *const states = "storages:\n"
                           "  results: {state: active, generation: 1, facts: {builder: disks, type: ebs}, history: []}\n"
                           "  scratch: {state: active, generation: 1, facts: {builder: disks, type: ebs}, history: []}\n"
                           "  homes: {state: active, generation: 1, facts: {builder: shares, type: efs}, history: []}\n"
                           "  archive: {state: active, generation: 1, facts: {builder: buckets, type: s3}, history: []}\n";

const char *const launched = R"(instances:
  analysis:
    image: workbench
    build: ami-1
    machine_type: t3.large
    group: research
    identity_type: posix
    mounts:
    - {storage: results, type: ebs, builder: disks, mount_point: /mnt/results, group: research, share_mode: '2770', public_read: false, device: /dev/xvdf}
    - {storage: homes, type: efs, builder: shares, mount_point: /mnt/homes, group: research, share_mode: '2770', public_read: false}
    enrollment: {}
    session: ssm
    hostname: analysis-001
    ephemeral: false
    launched: true
    launched_run: r1
    run: r1
  gone: {image: workbench, build: ami-1, hostname: gone-001, launched: true, launched_run: r1, run: r1}
)";

const char *const builds = "builds:\n- {build_id: ami-1, series: workbench, runtime: aws-ohio, run: r1}\n"
                           "- {build_id: ami-2, series: workbench, runtime: aws-ohio, run: r2}\n";

void record(Studio &studio)
{
    QDir().mkpath(studio.path(u"meta-state"_s));
    studio.write(u"meta-state/storage-state.yaml"_s, states);
    studio.write(u"meta-state/launch-params.yaml"_s, launched);
    studio.write(u"meta-state/lineage.yaml"_s, builds);
    studio.write(u"meta-state/pins.yaml"_s, "instances: {analysis: ami-1, gone: ami-1}\n");
}

} // namespace

class TestGuided : public QObject
{
    Q_OBJECT
private:
    // Chooses the row of a recorded thing, and gives the buttons beside it.
    static QStringList chosen(Studio &studio, const QString &table, const QString &name)
    {
        shell::StateView *view = studio.window().overview()->metaState();
        studio.window().actions()->action(u"view.state"_s)->trigger();
        studio.window().overview()->setCurrentWidget(view);
        view->showTable(table);
        QTableWidget *rows = view->table(table);
        (void)QTest::qWaitFor([&] { return rows->rowCount() > 0 && !rows->findItems(name, Qt::MatchExactly).isEmpty(); });
        for (QTableWidgetItem *item : rows->findItems(name, Qt::MatchExactly))
            QTest::mouseClick(rows->viewport(), Qt::LeftButton, {}, rows->visualItemRect(item).center());
        (void)QTest::qWaitFor([&] { return !rows->selectedItems().isEmpty() && rows->selectedItems().first()->text() == name; });
        QStringList words;
        for (const QAbstractButton *button : view->findChildren<QPushButton *>()) {
            if (button->isVisible() && button->text().endsWith(u'…'))
                words.append(button->text());
        }
        return words;
    }

    static void begin(Studio &studio, const QString &word, bool byKey = true)
    {
        for (QPushButton *button : studio.window().overview()->metaState()->findChildren<QPushButton *>()) {
            if (button->text() != word || !button->isVisible())
                continue;
            if (!byKey) {
                QTest::qWait(1); // until it lies where it belongs
                return QTest::mouseClick(button, Qt::LeftButton);
            }
            button->setFocus();
            return QTest::keyClick(button, Qt::Key_Space);
        }
        QFAIL(qPrintable(u"no button "_s + word));
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void whatIsOffered()
    {
        Studio studio;
        record(studio);
        QVERIFY(studio.open(run::Target::Cloud));
        QCOMPARE(chosen(studio, u"storages"_s, u"scratch"_s), QStringList{u"Archive…"_s});
        QCOMPARE(chosen(studio, u"storages"_s, u"homes"_s), QStringList()); // file systems cannot be archived
        QCOMPARE(chosen(studio, u"instances"_s, u"analysis"_s), (QStringList{u"Detach a storage…"_s, u"Upgrade to another build…"_s, u"Attach a storage…"_s, u"Replace the instance…"_s}));
        QCOMPARE(chosen(studio, u"instances"_s, u"gone"_s), QStringList{u"Forget…"_s});
        keepPictures(&studio.window(), u"state-operations"_s);
    }

    void aStorageIsDetached()
    {
        Studio studio;
        record(studio);
        QVERIFY(studio.open(run::Target::Cloud));
        chosen(studio, u"instances"_s, u"analysis"_s);
        begin(studio, u"Detach a storage…"_s, false);
        shell::EditSheet *sheet = sheetOf(studio);
        QVERIFY(sheet);
        QVERIFY2(sheet->notesText().contains(u"The gate will allow destroying module.instance_analysis.aws_volume_attachment.this["_s),
                 qPrintable(sheet->notesText()));
        keepPictures(sheet, u"sheet-detach"_s);
        apply(sheet);
        QVERIFY(!textOf(studio, instances).contains(u"name: results"_s));
        QVERIFY(textOf(studio, instances).contains(u"      - name: homes\n        mount_point: /mnt/homes\n"_s));
        QVERIFY(studio.window().workspace()->messages()->text().contains(u"The next apply detaches the storage from analysis."_s));
        QVERIFY(studio.settle());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
    }

    void archivingBeginsWithTheMounts()
    {
        Studio studio;
        record(studio);
        QVERIFY(studio.open(run::Target::Cloud));
        chosen(studio, u"storages"_s, u"results"_s);
        begin(studio, u"Archive…"_s);
        shell::EditSheet *sheet = sheetOf(studio);
        QVERIFY(sheet);
        QCOMPARE(sheet->applyButton()->text(), u"Detach first"_s);
        apply(sheet);
        QVERIFY(!textOf(studio, instances).contains(u"name: results"_s));
        QVERIFY(studio.settle());
        // One that nobody mounts goes at once.
        chosen(studio, u"storages"_s, u"scratch"_s);
        begin(studio, u"Archive…"_s);
        sheet = sheetOf(studio);
        QVERIFY(sheet);
        QVERIFY2(sheet->notesText().contains(u"module.storage_scratch"_s), qPrintable(sheet->notesText()));
        apply(sheet);
        QVERIFY(textOf(studio, storages).contains(u"    state: archived\n"_s));
    }

    void whatIsArchivedIsRestored()
    {
        Studio studio;
        record(studio);
        studio.write(u"meta-state/storage-state.yaml"_s, QByteArray(states).replace("scratch: {state: active", "scratch: {state: archived"));
        studio.write(storages, studio.read(storages).replace("  - name: scratch\n", "  - name: scratch\n    state: archived\n"));
        QVERIFY(studio.open(run::Target::Cloud));
        chosen(studio, u"storages"_s, u"scratch"_s);
        begin(studio, u"Restore…"_s);
        shell::EditSheet *sheet = sheetOf(studio);
        QVERIFY(sheet);
        apply(sheet);
        QVERIFY(textOf(studio, storages).contains(u"  - name: scratch\n    state: active\n"_s));
    }

    // Pins and launch parameters are records: they are changed on the disk, and the window follows.
    void recordsAreChanged()
    {
        Studio studio;
        record(studio);
        QVERIFY(studio.open(run::Target::Cloud));
        chosen(studio, u"instances"_s, u"analysis"_s);
        begin(studio, u"Upgrade to another build…"_s);
        shell::EditSheet *sheet = sheetOf(studio);
        QVERIFY(sheet);
        QVERIFY2(QString::fromUtf8(sheet->changes()->code()).contains(u"analysis: ami-2"_s), sheet->changes()->code().constData());
        QVERIFY2(sheet->notesText().contains(u"module.instance_analysis.aws_instance.this"_s), qPrintable(sheet->notesText()));
        apply(sheet);
        QTRY_VERIFY(studio.read(u"meta-state/pins.yaml"_s).contains("pending_replacements:\n  analysis: ami-2"));
        QTRY_VERIFY(studio.window().statusLine()->statusText().contains(u"instance analysis: pin moved ami-1 -> ami-2."_s));
        QTRY_VERIFY(studio.session().verdict()->meta.pins.pendingReplacements.contains(u"analysis"_s));

        chosen(studio, u"instances"_s, u"gone"_s);
        begin(studio, u"Forget…"_s);
        sheet = sheetOf(studio);
        QVERIFY(sheet);
        apply(sheet);
        QTRY_VERIFY(!studio.read(u"meta-state/launch-params.yaml"_s).contains("gone:"));
    }
};

CSIS_WIDGET_TEST_MAIN(TestGuided)
#include "tst_guided.moc"
