// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/lab.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"

#include <QTest>

#include <QScopedValueRollback>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class TestVolumeZones : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDetachedVolumeStaysInItsZone()
    {
        SimulatedProject project(
            "defaults: 2\nid: lab\nregion: us-east-2\n"
            "users:\n  - {name: ann, admin: true, public_keys: []}\n"
            "storages:\n  - name: data\n  - name: spare\n"
            "instances:\n  - name: web\n    availability_zone: us-east-2b\n    storages: [data]\n");
        const auto volume = [&](const QString &name) {
            const meta::ResourceRecord record =
                meta::Resources(project.validate().meta).find(u"storages"_s, name);
            return QStringList{record.id, record.settings.value(u"availability_zone"_s)};
        };
        CSIS_ENDS_WITH(project.apply(), 0);
        const QStringList data = volume(u"data"_s);
        const QStringList spare = volume(u"spare"_s);
        QCOMPARE(data.last(), u"us-east-2b");
        QCOMPARE(spare.last(), u"us-east-2a");

        project.edit("[data]", "[]");
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(volume(u"data"_s), data);

        // After this, the file does not mention zone b at all.
        const QString ami = project.validate().meta.pins.instances.value(u"web"_s);
        const auto withoutAmi = [&](const auto &step) {
            SimulatedAccount().put(u"deregistered"_s, ami, {{u"id"_s, ami}});
            step();
            SimulatedAccount().put(u"deregistered"_s, ami, {});
        };
        withoutAmi([&] {
            VERIFY_HAS(project.command("move web --zone us-east-2a --yes").err,
                       "could not follow its volumes");
            QVERIFY(SimulatedAccount().all(u"aws_ebs_snapshot"_s).isEmpty());
        });
        CSIS_ENDS_WITH(project.command("move web --zone us-east-2a --yes"), 0);
        withoutAmi([&] {
            const QScopedValueRollback checks(project.request.skipsReadiness, false);
            VERIFY_HAS(project.apply().err, "which is not available to the account");
            QCOMPARE(volume(u"web-home"_s).last(), u"us-east-2b");
        });
        beforeStep(project, "detach", [] { startFromOutside("web", 2); });
        VERIFY_HAS(project.apply().err.simplified(), "has run since the snapshot");
        QCOMPARE(holderOf("web-home"), instanceId("web"));
        project.onEvent = {};
        CSIS_ENDS_WITH(project.command("move web --zone us-east-2a --yes"), 0);
        project.edit("name: data", "name: kept\n    moved_from: data");
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(volume(u"web-home"_s).last(), u"us-east-2a");
        QCOMPARE(volume(u"kept"_s), data);
        QCOMPARE(volume(u"spare"_s), spare);

        project.edit("storages: []", "storages: [kept]");
        QCOMPARE_NE(project.apply().exit, 0);
        QCOMPARE(volume(u"kept"_s), data);
        project.edit("storages: [kept]", "storages: []");

        CSIS_ENDS_WITH(project.command("write-defaults"), 0);
        const rules::Verdict converted = project.validate();
        QVERIFY(converted.emitted && converted.pending.items.isEmpty());
    }
};

CSIS_TEST_MAIN(TestVolumeZones)
#include "tst_zones.moc"
