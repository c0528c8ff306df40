// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Pins and their moves, drift against what an account answered, what is taken over, names for machines, ephemerals that were
// kept for too long: records in, records and sentences out.
#include "core/gate/guards.h"
#include "core/gate/receipts.h"
#include "core/operations/aliaspool.h"
#include "core/operations/deployment.h"
#include "core/operations/disposal.h"
#include "core/operations/drift.h"
#include "core/operations/ephemerals.h"
#include "core/operations/release.h"
#include "core/operations/releaseplan.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/support/testmain.h"

#include <QJsonDocument>
#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace csis;
using operations::Reality;

namespace {

const char *const builds = R"(builds:
- {build_id: ami-1, series: workbench, runtime: aws-ohio, run: r1}
- {build_id: ami-2, series: workbench, runtime: aws-ohio, run: r2}
- {build_id: ami-3, series: workbench, runtime: elsewhere, run: r3}
- {build_id: ami-4, series: other, runtime: aws-ohio, run: r4}
- {build_id: ami-5, series: debian-13, runtime: aws-ohio, run: r5}
)";

const char *const pins = "instances: {notebook: ami-1}\nimages: {workbench@aws-ohio: ami-5}\n";

const char *const launched = R"(instances:
  notebook: {image: workbench, build: ami-1, hostname: notebook-001, launched: true, launched_run: r1, run: r1}
  probe: {image: workbench, build: ami-1, hostname: probe-001, ephemeral: true, launched: true, launched_run: r1, run: r1}
)";

const char *const storages = R"(storages:
  results: {state: active, generation: 1, facts: {builder: disks, type: ebs}}
  scratch: {state: archived, generation: 1, facts: {builder: disks, type: ebs, archive: csis-scratch-archive}}
  old: {state: destroyed, generation: 1, facts: {builder: disks, type: ebs}}
)";

const char *const probe = "\n  - name: probe\n    image: workbench\n    ephemeral: true\n    teardown_after: 2h\n";

test::EmittedTree quickstart(const QMap<QString, QByteArray> &records)
{
    auto tree = test::treeFrom(test::sourceDir() + u"/examples/quickstart"_s);
    if (!tree)
        return {};
    for (const auto &[name, bytes] : records.asKeyValueRange())
        tree->files.insert(u"meta-state/"_s + name, bytes);
    tree->files[u"instances/instances.yaml"_s] += probe;
    return test::emitSource(*tree);
}

test::EmittedTree whole()
{
    return quickstart({{u"lineage.yaml"_s, builds}, {u"pins.yaml"_s, pins}, {u"launch-params.yaml"_s, launched}, {u"storage-state.yaml"_s, storages}});
}

live::Resource volume(const QString &id, const QString &state)
{
    return {id, state, 20, {{u"Name"_s, u"x"_s}}, {}};
}

Result<std::optional<live::Resource>> found(const live::Resource &resource)
{
    return std::optional(resource);
}

QStringList driftLines(const operations::StateReport &report)
{
    QStringList lines;
    for (const operations::Drift &one : report.drift)
        lines.append(u"  %1%2%3: %4%5"_s.arg(one.drift.leftJustified(8), one.kind.leftJustified(9), one.name, one.detail, one.hard ? u" [HARD]"_s : QString()));
    return lines;
}

} // namespace

class TestOperations : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aDeploymentStatusSurvivesJson()
    {
        const QDateTime time({2026, 3, 1}, {9, 30}, QTimeZone::UTC);
        const operations::DeploymentStatus status{{{u"web"_s, u"running"_s, u"i-1"_s, u"web-001"_s, {u"add bob"_s}, u"10.0.0.5"_s}},
                                                  {{u"data"_s, u"in-use"_s, u"vol-1"_s, {}, {{u"snap-1"_s, time, true}}, true},
                                                   {u"files"_s, u"active"_s, u"b"_s, u"s3://b"_s, {}, false}},
                                                  {u"missed"_s},
                                                  {u"problem"_s},
                                                  time.addSecs(1)};
        QVERIFY(operations::deploymentStatusFromJson(QJsonDocument(toJson(status)).toJson()) == status);
        for (const char *text : {"", "[]", R"({"exit": 1, "text": "failed"})", R"({"instances": [], "problems": []})"})
            QVERIFY2(!operations::deploymentStatusFromJson(text), text);
    }

    void upgrades_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("runtime");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *label, const QString &kind, const QString &name, const QString &to, const QString &runtime, const QString &text) {
            QTest::newRow(label) << kind << name << to << runtime << text;
        };
        row("newest on its own runtime", u"instance"_s, u"notebook"_s, {}, {}, u"instance notebook: pin moved ami-1 -> ami-2"_s);
        row("unpinned", u"instance"_s, u"analysis"_s, u"ami-1"_s, {}, u"instance analysis: pin moved unbound -> ami-1"_s);
        row("kind", u"storage"_s, u"x"_s, {}, {}, u"upgrade: kind must be 'instance' or 'image', got 'storage'"_s);
        row("no instance", u"instance"_s, u"nope"_s, {}, {}, u"upgrade: instance 'nope' is not defined in the configuration"_s);
        row("no image", u"image"_s, u"nope"_s, {}, {}, u"upgrade: instance image 'nope' is not defined in the configuration"_s);
        row("no such build", u"instance"_s, u"notebook"_s, u"ami-9"_s, {}, u"upgrade: build 'ami-9' is not recorded in lineage"_s);
        row("of another series", u"instance"_s, u"notebook"_s, u"ami-4"_s, {}, u"upgrade: build 'ami-4' belongs to series 'other', not 'workbench'"_s);
        row("of another runtime", u"instance"_s, u"notebook"_s, u"ami-3"_s, {}, u"upgrade: build 'ami-3' was baked on runtime 'elsewhere', not 'aws-ohio'"_s);
        row("already there", u"instance"_s, u"notebook"_s, u"ami-1"_s, {}, u"upgrade: instance 'notebook' is already pinned to ami-1"_s);
        row("image already there", u"image"_s, u"workbench"_s, {}, {}, u"upgrade: image 'workbench' is already pinned to ami-5"_s);
        row("image elsewhere", u"image"_s, u"workbench"_s, {}, u"nope"_s,
            u"upgrade: image 'workbench' is not baked on runtime 'nope' (has ['aws-ohio'])"_s);
    }

    void upgrades()
    {
        QFETCH(QString, kind);
        QFETCH(QString, name);
        QFETCH(QString, to);
        QFETCH(QString, runtime);
        QFETCH(QString, text);
        const test::EmittedTree tree = whole();
        QVERIFY(tree.loaded.configuration);
        const auto change = operations::upgrade(*tree.loaded.configuration, tree.meta, {kind, name, to, runtime}, u"r9"_s);
        QCOMPARE(change ? change->lines.join(u'\n') : change.error().message, text);
        if (!change)
            return;
        const meta::MetaState now = meta::read({{u"meta-state/pins.yaml"_s, change->files.value(u"pins.yaml"_s)}}).state;
        const QString build = text.section(u' ', -1);
        QCOMPARE(now.pins.instances.value(name), build);
        QCOMPARE(now.pins.pendingReplacements.value(name), build);
        QCOMPARE(now.pins.upgrades.list().back()[u"op"_s].text(), u"upgrade"_s);
        QCOMPARE(now.pins.images, tree.meta.pins.images);
    }

    // The machine that stands is of that build already: nothing is to be replaced.
    void anUpgradeTakenBackReplacesNothing()
    {
        const test::EmittedTree tree = quickstart({{u"lineage.yaml"_s, builds},
                                                   {u"pins.yaml"_s, "instances: {notebook: ami-2}\npending_replacements: {notebook: ami-2}\n"},
                                                   {u"launch-params.yaml"_s, launched}});
        const auto change = operations::upgrade(*tree.loaded.configuration, tree.meta, {u"instance"_s, u"notebook"_s, u"ami-1"_s, {}}, u"r9"_s);
        QVERIFY(change.has_value());
        QCOMPARE(change->lines, QStringList{u"instance notebook: pin moved ami-2 -> ami-1"_s});
        const meta::MetaState now = meta::read({{u"meta-state/pins.yaml"_s, change->files.value(u"pins.yaml"_s)}}).state;
        QCOMPARE(now.pins.instances.value(u"notebook"_s), u"ami-1"_s);
        QVERIFY(now.pins.pendingReplacements.isEmpty());
        QCOMPARE(now.pins.upgrades.list().back()[u"to"_s].text(), u"ami-1"_s);
    }

    void whatIsForgotten()
    {
        const test::EmittedTree tree = quickstart({{u"pins.yaml"_s, "instances: {gone: ami-1}\n"},
                                                   {u"launch-params.yaml"_s, QByteArray(launched).replace("notebook", "gone")},
                                                   {u"instance-state.yaml"_s, "instances:\n  gone:\n    generation: {durable: 1, ephemeral: 0}\n    current: {number: 1, kind: durable}\n"}});
        const lifecycle::Occasion now{u"r9"_s, u"2026-02-01T09:00:00+00:00"_s};
        const auto declared = operations::forgetInstance(*tree.loaded.configuration, tree.meta, u"analysis"_s, now);
        QCOMPARE(declared.error().message, u"forget: instance 'analysis' is still declared -- undeclare it and let its destroy apply"_s);
        const auto unknown = operations::forgetInstance(*tree.loaded.configuration, tree.meta, u"nobody"_s, now);
        QVERIFY(unknown && unknown->files.isEmpty());
        QCOMPARE(unknown->lines, QStringList{u"forget: nothing recorded for instance 'nobody'"_s});
        const auto gone = operations::forgetInstance(*tree.loaded.configuration, tree.meta, u"gone"_s, now);
        QVERIFY(gone.has_value());
        QVERIFY(!gone->files.value(u"launch-params.yaml"_s).contains("gone:"));
        QVERIFY(gone->files.value(u"launch-params.yaml"_s).contains("probe:"));
        QVERIFY(gone->files.value(u"pins.yaml"_s).contains("op: forget"));
        QVERIFY(gone->files.value(u"instance-state.yaml"_s).contains("why: forget"));
    }

    void whatIsDisposed()
    {
        test::EmittedTree tree = whole();
        const config::Configuration &configuration = *tree.loaded.configuration;
        const auto refusal = [&](const QString &build) {
            const auto plan = operations::planDisposal(configuration, tree.meta, {{build}, {}, false, false});
            return plan ? QString() : forTerminal(plan.error().message);
        };
        QCOMPARE(refusal(u"ami-9"_s), u"dispose: build 'ami-9' is not recorded in lineage"_s);
        QCOMPARE(refusal(u"ami-1"_s),
                 u"dispose: instance(s) ['notebook', 'probe'] are pinned to / launched from the build(s) ['ami-1']; decommission them first"_s);
        QCOMPARE(refusal(u"ami-2"_s), QString());
        const auto all = operations::planDisposal(configuration, tree.meta, {{}, u"aws-ohio"_s, true, false});
        QVERIFY(all.has_value());
        QStringList builds;
        for (const operations::Disposable &one : all->builds)
            builds.append(one.build);
        QCOMPARE(builds, (QStringList{u"ami-2"_s, u"ami-4"_s}));
        QCOMPARE(all->notes, (QStringList{u"retention debt: ami-1 (workbench@aws-ohio) would be disposed but instance(s) ['notebook', 'probe'] use it"_s,
                                          u"retention debt: ami-5 (debian-13@aws-ohio) would be disposed but image 'workbench' is pinned to it"_s}));
        QCOMPARE(refusal(u"ami-5"_s), u"dispose: image 'workbench' is pinned to build 'ami-5'; run `cs-image-system upgrade image workbench` first"_s);
        // Nobody says how many are kept, so all are.
        QVERIFY(operations::planDisposal(configuration, tree.meta, {{}, {}, false, true})->builds.isEmpty());
        const operations::RecordChange change = operations::withoutBuilds(tree.meta, {u"ami-5"_s}, u"r9"_s);
        QVERIFY(!change.files.value(u"lineage.yaml"_s).contains("ami-5"));
        QVERIFY(change.files.value(u"pins.yaml"_s).contains("op: dispose"));
    }

    void retentionDeletesChildrenFirstAndOldestByRun()
    {
        test::EmittedTree tree = quickstart({{u"lineage.yaml"_s, R"(builds:
- {build_id: base, series: debian-13, runtime: aws-ohio, run: r1}
- {build_id: second, series: workbench, runtime: aws-ohio, run: r3, parent: base}
- {build_id: imported, series: workbench, runtime: aws-ohio, run: r2, parent: base}
- {build_id: third, series: workbench, runtime: aws-ohio, run: r4, parent: base}
)"},
                                             {u"pins.yaml"_s, "images: {workbench@aws-ohio: base}\n"}});
        const auto disposed = [&](const auto &change) {
            config::Configuration configuration = *tree.loaded.configuration;
            config::BuilderPtr &slot = configuration.builders[config::BuilderClass::Runtime].first();
            auto runtime = std::make_shared<model::AwsRuntime>(dynamic_cast<const model::AwsRuntime &>(*slot));
            change(*runtime);
            slot = runtime;
            QStringList builds;
            for (const auto plan = operations::planDisposal(configuration, tree.meta, {{}, {}, false, true}); const operations::Disposable &one : plan->builds)
                builds.append(one.build);
            return builds.join(u' ');
        };
        QCOMPARE(disposed([](model::AwsRuntime &runtime) { runtime.retentionKeep = 2; }), u"imported"_s);
        QCOMPARE(disposed([](model::AwsRuntime &runtime) { runtime.retentionKeep = 0; }), u"second imported third"_s);
        QCOMPARE(disposed([](model::AwsRuntime &runtime) { runtime.ephemeral = true; }), u"second imported third base"_s);
    }

    void aTagOfAnotherCheckoutsReleaseStays()
    {
        const test::EmittedTree tree = quickstart({{u"lineage.yaml"_s, builds}, {u"releases.yaml"_s, R"(current: {default: {workbench: ami-3}}
releases:
- {image: workbench, build_id: ami-1, model: default, run: a}
- {image: workbench, build_id: ami-2, model: default, run: b}
- {image: workbench, build_id: ami-3, model: default, run: c}
)"}});
        QCOMPARE(operations::releasedModels(tree.meta, u"ami-2"_s), QStringList{u"default"_s}); // ami-3 is on another runtime
        config::Configuration configuration = *tree.loaded.configuration;
        configuration.settings.config.applyRelease.on = true;
        const auto untagged = [&](const QString &run) {
            const live::OwnImage image{u"ami-1"_s, {}, {}, {}, {{operations::releaseTag, u"default"_s}, {operations::releaseRunTag, run}}};
            return operations::planReleaseTags(configuration, tree.meta, u"aws-ohio"_s, {image}).size();
        };
        QCOMPARE(untagged(u"a"_s), 1);
        QCOMPARE(untagged(u"theirs"_s), 0);
    }

    void aReleasedBuildStaysAlsoWhenItIsNamed()
    {
        const test::EmittedTree tree = quickstart({{u"lineage.yaml"_s, builds}, {u"releases.yaml"_s, "current: {default: {workbench: ami-2}}\n"}});
        const auto released = operations::planDisposal(*tree.loaded.configuration, tree.meta, {{u"ami-2"_s}, {}, false, false});
        QVERIFY(!released);
        QCOMPARE(released.error().message, u"dispose: build 'ami-2' is released; release another build of 'workbench' first"_s);
    }

    // What a build must have shown before it may be stood on.
    void whatIsReleased()
    {
        const auto answer = [](const QByteArray &build, const QByteArray &tests = {}) {
            const test::EmittedTree tree = quickstart({{u"lineage.yaml"_s, "builds:\n- {build_id: ami-1, series: workbench, runtime: aws-ohio, run: r1" + build + "}\n"},
                                                       {u"image-tests.yaml"_s, tests}});
            const auto change = operations::release(*tree.loaded.configuration, tree.meta, {u"workbench"_s, {}, {}, u"first"_s, {}}, u"r9"_s);
            return change ? QString::fromUtf8(change->files.value(u"releases.yaml"_s)) : change.error().message;
        };
        QCOMPARE(answer({}), u"release refused: build 'ami-1' carries no in-bake verification record; rebuild it with the verify provisioner before releasing"_s);
        const QByteArray baked = ", tests: {in_bake: true}";
        const QString released = answer(baked);
        QVERIFY2(released.contains(u"current:\n  default:\n    workbench: ami-1\n"_s) && released.contains(u"note: first"_s), qPrintable(released));
        QCOMPARE(answer(baked, "builds:\n  ami-1: {ok: false, run: r2, checks: [{name: booted image, ok: false, detail: booted x}]}\n"),
                 u"release refused: build 'ami-1' failed its post-bake tests in run r2: booted image: booted x"_s);
    }

    void whatWasAnsweredIsCompared()
    {
        const test::EmittedTree tree = whole();
        Reality reality;
        const live::OwnImage known{u"ami-1"_s, u"workbench-1"_s, u"available"_s, {}, {{u"csis_series"_s, u"workbench"_s}, {u"csis_run"_s, u"r8"_s}}};
        const live::OwnImage foreign{u"ami-7"_s, u"stray"_s, u"available"_s, {}, {{u"csis_series"_s, u"workbench"_s}, {u"csis_run"_s, u"r7"_s}}};
        const live::OwnImage private_{u"ami-8"_s, u"mine"_s, u"available"_s, {}, {}};
        const live::OwnImage second{u"ami-2"_s, u"workbench-2"_s, u"available"_s, {}, {}};
        reality.images.insert(u"aws-ohio"_s, QList{known, foreign, private_, second});
        reality.storages.insert(u"results"_s, Result<std::optional<live::Resource>>(std::nullopt));
        reality.storages.insert(u"scratch"_s, found(volume(u"snap-1"_s, u"completed"_s)));
        reality.storages.insert(u"old"_s, found(volume(u"vol-3"_s, u"available"_s)));
        reality.storages.insert(u"homes"_s, found(volume(u"fs-1"_s, u"available"_s)));
        reality.storages.insert(u"archive"_s, failure(u"aws.fault"_s, u"archive: AccessDenied: no"_s));
        reality.instances.insert(u"notebook"_s, std::optional(live::Machine{u"i-1"_s, u"ami-2"_s, u"stopped"_s, {}, {}}));
        reality.instances.insert(u"probe"_s, std::optional(live::Machine{u"i-2"_s, u"ami-1"_s, u"running"_s, {}, {}}));
        const operations::StateReport report = operations::compareState(*tree.loaded.configuration, tree.meta, reality, u"r9"_s);
        QCOMPARE(report.run, u"r9"_s);
        QCOMPARE(report.unavailable, QStringList{u"storages/buckets: archive: AccessDenied: no"_s});
        QCOMPARE(report.notes, QStringList{u"instances/notebook: STOPPED (switched off; not drift)"_s});
        const QStringList expected{
            u"  changed image    ami-1: run: lineage=r1 tag=r8"_s,
            u"  foreign image    ami-7: aws-ohio image stray tagged series=workbench run=r7 is not in lineage"_s,
            u"  missing image    ami-4: build of series other recorded in lineage (run r4) is not in aws-ohio"_s,
            u"  missing image    ami-5: build of series debian-13 recorded in lineage (run r5) is not in aws-ohio and is PINNED [HARD]"_s,
            u"  foreign storage  homes: efs fs-1 exists but meta-state has no record of it"_s,
            u"  stale   storage  old: recorded destroyed but vol-3 still exists"_s,
            u"  missing storage  results: recorded active but not found in reality [HARD]"_s,
            u"  changed instance notebook: booted image ami-2 != pinned build ami-1 (to keep the instance as it is: upgrade instance notebook --to ami-2)"_s,
            u"  changed instance probe: ephemeral instance is STANDING (booted ami-1) -- the next run verifies it again and tears it down"_s};
        QCOMPARE(driftLines(report), expected);
        QVERIFY(report.verifiedRoots.isEmpty());
        QVERIFY(report.isHard());
        QCOMPARE(report.count(u"missing"_s), 3);
        QCOMPARE(report.counts()["hard"_L1].toInt(), 2);

        // What is to go anyway keeps nobody up.
        const test::EmittedTree leaving = quickstart({{u"storage-state.yaml"_s, "storages:\n  left: {state: active, generation: 1, facts: {builder: disks, type: ebs}}\n"}});
        Reality gone;
        gone.storages.insert(u"left"_s, Result<std::optional<live::Resource>>(std::nullopt));
        QCOMPARE(driftLines(operations::compareState(*leaving.loaded.configuration, leaving.meta, gone, u"r9"_s)),
                 QStringList{u"  missing storage  left: recorded active but not found in reality"_s});

        // The next question to the records alone leaves what was said of the account.
        Reality none;
        none.asked = false;
        const operations::StateReport records = operations::compareState(*tree.loaded.configuration, tree.meta, none, u"r10"_s);
        QCOMPARE(records.drift, QList<operations::Drift>());
        const QByteArray merged = operations::withRecordsOf(records, report.encode());
        QVERIFY(merged.contains("recorded active but not found in reality") && merged.contains("\"run\": \"r10\""));
    }

    void aPinOfNoBuildIsHard()
    {
        const test::EmittedTree tree = quickstart({{u"lineage.yaml"_s, builds}, {u"pins.yaml"_s, "instances: {notebook: ami-0fff}\n"}});
        Reality none;
        none.asked = false;
        const operations::StateReport report = operations::compareState(*tree.loaded.configuration, tree.meta, none, u"r9"_s);
        QCOMPARE(driftLines(report), QStringList{u"  missing pin      instance:notebook: pinned to build ami-0fff which lineage does not record [HARD]"_s});
    }

    void whatNoRecordNamesIsTakenOver()
    {
        const test::EmittedTree tree = whole();
        Reality reality;
        reality.images.insert(u"aws-ohio"_s, QList{live::OwnImage{u"ami-7"_s, u"stray"_s, u"available"_s, {}, {{u"csis_series"_s, u"workbench"_s}}},
                                                   live::OwnImage{u"ami-8"_s, u"mine"_s, u"available"_s, {}, {}}});
        reality.storages.insert(u"homes"_s, found(volume(u"fs-1"_s, u"available"_s)));
        reality.storages.insert(u"archive"_s, failure(u"aws.fault"_s, u"no"_s));
        const operations::RecordChange change = operations::importState(*tree.loaded.configuration, tree.meta, reality, {}, u"r9"_s);
        QCOMPARE(change.lines, (QStringList{u"image ami-7 -> lineage series workbench"_s, u"storage homes -> active (imported)"_s}));
        const meta::Read now = meta::read({{u"meta-state/lineage.yaml"_s, change.files.value(u"lineage.yaml"_s)},
                                           {u"meta-state/storage-state.yaml"_s, change.files.value(u"storage-state.yaml"_s)}});
        QVERIFY(now.diagnostics.isEmpty());
        QCOMPARE(meta::seriesHead(now.state, u"workbench"_s, u"aws-ohio"_s), u"ami-7"_s);
        QCOMPARE(now.state.storageState.value(u"homes"_s).history.first().action, u"import"_s);
        QVERIFY(!now.state.storageState.contains(u"archive"_s));
        QVERIFY(operations::importState(*tree.loaded.configuration, tree.meta, reality, {false, false}, u"r9"_s).files.isEmpty());
    }

    // The last build of a series is what machines are made of.
    void anImageIsTakenOverByItsAge()
    {
        const test::EmittedTree tree = whole();
        const live::AwsTags workbench{{u"csis_series"_s, u"workbench"_s}};
        const auto image = [&](const QString &id, const QString &state, const QString &created) { return live::OwnImage{id, id, state, created, workbench}; };
        Reality reality;
        reality.images.insert(u"aws-ohio"_s, QList{image(u"ami-2"_s, u"available"_s, u"2026-03-01T09:00:00.000Z"_s), image(u"ami-1"_s, u"available"_s, u"2026-02-01T09:00:00.000Z"_s),
                                                   image(u"ami-old"_s, u"available"_s, u"2026-01-01T09:00:00.000Z"_s), image(u"ami-between"_s, u"available"_s, u"2026-02-15T09:00:00.000Z"_s),
                                                   image(u"ami-failed"_s, u"failed"_s, u"2026-04-01T09:00:00.000Z"_s), image(u"ami-pending"_s, u"pending"_s, u"2026-05-01T09:00:00.000Z"_s)});
        const auto imported = [&] {
            const operations::RecordChange change = operations::importState(*tree.loaded.configuration, tree.meta, reality, {}, u"r9"_s);
            QStringList ids;
            const meta::MetaState now = meta::read({{u"meta-state/lineage.yaml"_s, change.files.value(u"lineage.yaml"_s)}}).state;
            for (const meta::BuildRecord &build : now.lineage)
                ids.append(build.buildId);
            return ids.join(u' ');
        };
        QCOMPARE(imported(), u"ami-old ami-1 ami-between ami-2 ami-3 ami-4 ami-5"_s);
        reality.images[u"aws-ohio"_s]->append(image(u"ami-new"_s, u"available"_s, u"2026-06-01T09:00:00.000Z"_s));
        QCOMPARE(imported(), u"ami-old ami-1 ami-between ami-2 ami-3 ami-4 ami-5 ami-new"_s);
    }

    void namesForNewMachines()
    {
        const test::EmittedTree tree = quickstart({{u"aliases.txt"_s, "# birds\nheron\n\nwren\n"}, {u"launch-params.yaml"_s, launched}});
        lifecycle::RunOptions options;
        options.lifecycles = {lifecycle::Lifecycle::InstanceImage};
        options.runId = u"r9"_s;
        options.dryRun = false;
        const QString at = u"2026-02-01T09:00:00Z"_s;
        const operations::Draw draw = operations::drawAliases(*tree.loaded.configuration, tree.meta, options, true, at);
        // notebook stands, probe is for a moment
        QCOMPARE(draw.drawn, (QList<operations::DrawnAlias>{{u"analysis"_s, u"heron"_s, u"analysis-001"_s}}));
        QCOMPARE(draw.pool, "# birds\n# heron  -- instance analysis as analysis-001 2026-02-01T09:00:00Z run r9\n\nwren\n"_ba);
        meta::MetaState after = tree.meta;
        after.aliasPool = draw.pool;
        QCOMPARE(operations::withReturned(after, draw.drawn, u"r9"_s), "# birds\nheron\n\nwren\n"_ba);
        after.launchParams[u"analysis"_s].launched = true;
        after.launchParams[u"analysis"_s].alias = u"heron"_s;
        QCOMPARE(operations::withReturned(after, draw.drawn, u"r9"_s), draw.pool);

        QVERIFY(operations::drawAliases(*tree.loaded.configuration, tree.meta, options, false, at).drawn.isEmpty());
        after = tree.meta;
        after.aliasPool = "# only\n";
        QVERIFY(operations::drawAliases(*tree.loaded.configuration, after, options, true, at).notes.first().contains("the alias pool is EMPTY"_L1));
        after.aliasPool = {};
        QVERIFY(operations::drawAliases(*tree.loaded.configuration, after, options, true, at).notes.isEmpty());
    }

    void keptForTooLong()
    {
        const auto records = [](const QByteArray &ok) {
            return quickstart({{u"launch-params.yaml"_s, launched},
                               {u"verifications.yaml"_s, "verifications:\n- {instance: probe, time: '2026-02-01T09:00:00+00:00', ok: " + ok + "}\n"}});
        };
        const test::EmittedTree tree = records("false");
        const QDateTime failed = QDateTime::fromString(u"2026-02-01T09:00:00+00:00"_s, Qt::ISODate);
        QCOMPARE(operations::givenUp(*tree.loaded.configuration, tree.meta, failed.addSecs(7199)), QStringList());
        QCOMPARE(operations::givenUp(*tree.loaded.configuration, tree.meta, failed.addSecs(7200)), QStringList{u"probe"_s});
        const test::EmittedTree good = records("true");
        QCOMPARE(operations::givenUp(*good.loaded.configuration, good.meta, failed.addDays(9)), QStringList());
        for (const auto &[text, seconds] : {std::pair(u"30m"_s, 1800), std::pair(u"1d"_s, 86400), std::pair(u"x"_s, -1), std::pair(QString(), -1)})
            QCOMPARE(operations::secondsOf(text).value_or(-1), qint64(seconds));
    }

    void aReceiptIsOfOneMachine()
    {
        const QByteArray receipt = R"({"ok": true, "instance": "web", "storage": "data", "launched_run": "r1"})";
        QVERIFY(!gate::missingReceipt(u"web:data"_s, receipt, u"r1"_s));
        QVERIFY(gate::missingReceipt(u"web:data"_s, receipt, u"r2"_s));
        QVERIFY(gate::missingReceipt(u"web:data"_s, R"({"ok": true})"_ba, u"r1"_s));
        gate::Guards guards;
        guards.unmounts = {{u"web:data"_s, u"r1"_s}};
        const auto read = gate::readGuards(gate::encodeGuards(guards));
        QVERIFY(read && *read == guards);
        QVERIFY(!gate::readGuards(R"({"version": 1, "unmounts": {"web:data": 1}})"));
    }
};

CSIS_TEST_MAIN(TestOperations)
#include "tst_operations.moc"
