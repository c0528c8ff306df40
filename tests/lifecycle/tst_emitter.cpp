// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/lifecycle/treesupport.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

config::SourceTree quickstart()
{
    const auto tree = test::treeFrom(test::sourceDir() + u"/examples/quickstart"_s);
    return tree ? *tree : config::SourceTree{};
}

bool sameFiles(const lifecycle::Emission &a, const lifecycle::Emission &b)
{
    return a.files == b.files && a.roots == b.roots && a.ownedFolders == b.ownedFolders;
}

} // namespace

class TestEmitter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void twiceIsTheSame()
    {
        const config::SourceTree tree = quickstart();
        QVERIFY(sameFiles(test::emitSource(tree).emission, test::emitSource(tree).emission));
    }

    // What an Emitter remembers must never show: after each edit it gives what a fresh one gives.
    void memoryNeverShows()
    {
        const config::SourceTree tree = quickstart();
        lifecycle::Emitter emitter;
        const QList<std::pair<QByteArray, QByteArray>> edits{
            {"t3.large", "t3.xlarge"}, {"gid: 5002", "gid: 5009"},     {"size: 20", "size: 21"},
            {"us-east-2\n", "eu-west-1\n"}, {"Project: quickstart", "Project: other"}, {"id: quickstart", "id: Other One"},
            {"apply_storage: true", "apply_storage: false"}, {"path: state", "path: kept"},
            {"csis_config_tag: true", "csis_config_tag: false"}, {"use_state_backends: true", "use_state_backends: false"}};
        for (qsizetype i = -1; i < 2 * edits.size(); ++i) {
            config::SourceTree edited = tree;
            if (i >= 0 && i % 2 == 0) { // every other round goes back to the tree as it was
                bool found = false;
                for (QByteArray &bytes : edited.files) {
                    found = found || bytes.contains(edits[i / 2].first);
                    bytes.replace(edits[i / 2].first, edits[i / 2].second);
                }
                QVERIFY2(found, edits[i / 2].first.constData());
            }
            const test::EmittedTree fresh = test::emitSource(edited);
            const lifecycle::Emission again = emitter.emit(*fresh.loaded.configuration, fresh.meta, test::dryRun());
            QVERIFY2(sameFiles(again, fresh.emission), i < 0 ? "first" : edits[i / 2].first.constData());
        }
    }

    // An edit of an item's own text takes a shorter way than one that its root, another item or the records tell of. In any
    // order both give what a fresh emitter gives.
    void itemsInAnyOrder()
    {
        config::SourceTree tree = quickstart();
        tree.files[u"cfg/other.yml"_s] = "storage_builders:\n  - {name: elsewhere, type: tf-azure-disk}\n";
        const QString instancesFile = u"instances/instances.yaml"_s;
        const QString storagesFile = u"storages/storages.yaml"_s;
        const QByteArray instances = tree.files[instancesFile];
        const QByteArray storages = tree.files[storagesFile];
        const auto with = [](QByteArray in, const QByteArray &from, const QByteArray &to) {
            Q_ASSERT(in.contains(from));
            return in.replace(from, to);
        };
        const qsizetype first = instances.indexOf("  - name: analysis");
        const qsizetype second = instances.indexOf("  - name: notebook");
        const QByteArray analysis = instances.sliced(first, second - first);
        const QByteArray notebook = instances.sliced(second);
        const QList<QByteArray> instanceTexts{
            instances,
            with(instances, "welcome to", "good day from"),
            with(instances, "Role: analysis", "Role: other"),
            with(instances, "t3.medium", "t3.small"),
            with(instances, "mount_point: /mnt/results", "mount_point: /srv/results"),
            with(instances, "      - name: results\n        mount_point: /mnt/results\n", ""),
            with(instances, "    machine_type: t3.large\n", "    machine_type: t3.large\n    ephemeral: true\n"),
            with(instances, "name: notebook", "name: notebook2"),
            with(instances, "- name: results", "- name: extra"),
            instances.first(first) + notebook + analysis,
            instances.first(second),
            instances + with(notebook, "name: notebook", "name: third"),
            with(instances, "    userdata: |\n", "    userdata: |\n      true\n"),
        };
        const QList<QByteArray> storageTexts{
            storages,
            with(storages, "Keep: \"no\"", "Keep: \"yes\""),
            with(storages, "ia_days: 30", "ia_days: 60"),
            with(storages, "quickstart-example-archive", "another-archive"),
            with(storages, "  - name: results\n", "  - name: results\n    share_mode: \"2750\"\n"),
            with(storages, "  - name: scratch\n", "  - name: scratch\n    share_mode: \"2750\"\n"),
            with(storages, "  - name: scratch\n", "  - name: scratch\n    state: archived\n"),
            with(storages, "[research, operators]", "[research]"),
            with(storages, "name: scratch", "name: scratch2"),
            with(storages, "  - name: results\n", "  - name: results\n    aliases: [extra]\n"),
            with(storages, "  - name: scratch\n", "  - name: scratch\n    aliases: [extra]\n"),
            with(storages, "  - name: scratch\n", "  - name: scratch\n    type: elsewhere\n"),
            with(storages, "    type: buckets\n    bucket_name: quickstart-example-archive\n", ""),
            storages.first(storages.indexOf("  - name: archive")),
        };
        config::Loader loader;
        lifecycle::Emitter emitter;
        QRandomGenerator dice(7);
        for (int step = 0; step < 400; ++step) {
            if (step % 5 != 0)
                tree.files[instancesFile] = instanceTexts[dice.bounded(instanceTexts.size())];
            if (step % 3 == 0)
                tree.files[storagesFile] = storageTexts[dice.bounded(storageTexts.size())];
            const config::Loaded loaded = loader.load(tree);
            const test::EmittedTree fresh = test::emitSource(tree);
            const lifecycle::Emission again = emitter.emit(*loaded.configuration, fresh.meta, test::dryRun());
            const QByteArray told = "step " + QByteArray::number(step) + '\n' + tree.files[instancesFile] + tree.files[storagesFile];
            for (const lifecycle::EmittedFile &file : fresh.emission.files) {
                const lifecycle::EmittedFile *other = again.file(file.path);
                QVERIFY2(other && other->bytes == file.bytes, (file.path.toUtf8() + " of " + told).constData());
                QVERIFY2(other->provenance == file.provenance, ("the reasons of " + file.path.toUtf8() + " of " + told).constData());
            }
            QVERIFY2(sameFiles(again, fresh.emission), told.constData());
            QVERIFY2(again.launchParams == fresh.emission.launchParams, told.constData());
        }
    }

    void unchangedFilesAreShared()
    {
        const test::EmittedTree made = test::emitSource(quickstart());
        lifecycle::Emitter emitter;
        const auto first = emitter.emit(*made.loaded.configuration, made.meta, test::dryRun());
        const auto second = emitter.emit(*made.loaded.configuration, made.meta, test::dryRun());
        const QString path
            = u"generated/instance-image/machines/instance-generation/machines-instance-generation-instance-analysis.tf"_s;
        QVERIFY(first.file(path) && second.file(path));
        QCOMPARE(first.file(path)->bytes.constData(), second.file(path)->bytes.constData());
    }

    // Records that the last run wrote do not change when nothing else does.
    void recordsStandStill()
    {
        config::SourceTree tree = quickstart();
        const test::EmittedTree first = test::emitSource(tree);
        for (const lifecycle::EmittedFile &file : first.emission.files) {
            if (file.path.startsWith("meta-state/"_L1))
                tree.files.insert(file.path, file.bytes);
        }
        lifecycle::RunOptions later = test::dryRun();
        later.runId = u"2027_01_01t00_00_00_000000"_s;
        const test::EmittedTree loaded = test::emitSource(tree);
        const auto second = lifecycle::emitTree(*loaded.loaded.configuration, loaded.meta, later);
        for (const QString &path : {u"meta-state/launch-params.yaml"_s, u"meta-state/state-locations.yaml"_s}) {
            QVERIFY(first.emission.file(path) && second.file(path));
            QCOMPARE(second.file(path)->bytes, first.emission.file(path)->bytes);
        }
    }

    // The codec rewrites launch-params.yaml after an apply: the text must not move.
    void launchRecordIsTheCodecsText()
    {
        const test::EmittedTree made = test::emitSource(quickstart());
        const lifecycle::EmittedFile *file = made.emission.file(u"meta-state/launch-params.yaml"_s);
        QVERIFY(file);
        const meta::MetaState read = meta::read({{file->path, file->bytes}}).state;
        QCOMPARE(QString::fromUtf8(meta::encodeLaunchParams(read.launchParams)), QString::fromUtf8(file->bytes));
    }

    void scopeKeepsTheOthersFolders()
    {
        const test::EmittedTree made = test::emitSource(quickstart());
        lifecycle::RunOptions options = test::dryRun();
        QVERIFY(made.emission.ownedFolders.contains(u"generated/storage"_s));
        options.onlyRuntime = u"elsewhere"_s;
        const auto scoped = lifecycle::emitTree(*made.loaded.configuration, made.meta, options);
        QVERIFY(scoped.roots.isEmpty());
        QVERIFY(scoped.ownedFolders.isEmpty());
    }

    void lifecyclesHaveAliases()
    {
        QCOMPARE(*lifecycle::lifecycleByName(u"Instances"_s), lifecycle::Lifecycle::InstanceImage);
        const auto unknown = lifecycle::lifecycleByName(u"x"_s);
        QVERIFY(!unknown);
        QCOMPARE(unknown.error().message,
                 u"Unknown lifecycle 'x'; expected one of ['base-image', 'identity', 'instance-image', 'release', 'retention', 'storage'] or 'all'"_s);
    }
};

CSIS_TEST_MAIN(TestEmitter)
#include "tst_emitter.moc"
