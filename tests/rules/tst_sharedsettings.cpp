// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// `instance_defaults` and `userdata_file`, from the YAML to the generated files and edits, in both layouts.
#include "core/base/memoryworld.h"
#include "core/config/itemdeletion.h"
#include "core/config/projectsplitter.h"
#include "core/config/resourceedits.h"
#include "core/model/registry.h"
#include "core/rules/explain.h"
#include "core/rules/trialedit.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

using ProjectTexts = QMap<QString, QByteArray>;

const QByteArray sharingHead = "defaults: 2\nid: lab\nregion: us-east-1\n"
                               "users:\n  - {name: ann, admin: true, public_keys: []}\n"
                               "  - {name: bob, public_keys: []}\n"
                               "storages:\n  - {name: data, type: efs}\n  - {name: more, type: efs}\n";
const QByteArray twoInstances = "instances:\n  - name: a\n  - name: b\n";

// A test's YAML is that of a single file. In the other layout, it is converted first.
rules::Verdict sharingProject(const QByteArray &yaml, ProjectTexts more = {},
                              const QStringList &overlays = {})
{
    QFETCH_GLOBAL(const bool, isSeparate);
    const ProjectTexts single{{u"csis.yaml"_s, sharingHead + yaml}};
    more.insert(isSeparate ? config::splitSingleFile(single.first(), {}).value() : single);
    MemoryFiles disk;
    for (const auto &[file, bytes] : std::as_const(more).asKeyValueRange())
        disk.insert(u"/lab/"_s + file, bytes);
    lifecycle::RunOptions run;
    run.lifecycles = lifecycle::allLifecycles();
    config::LoadOptions options;
    options.overlays = overlays;
    return rules::Judge().judge(config::readTree(disk, u"/lab"_s, overlays).value(), options, run);
}

// Each as "its line: its message".
QStringList sharingErrors(const rules::Verdict &project)
{
    QStringList errors;
    for (const Diagnostic &one : project.diagnostics) {
        const QByteArray line =
            project.tree.files.value(one.where.file).split('\n').value(one.where.range.begin.line);
        if (one.severity == Severity::Error)
            errors.append(QString::fromUtf8(line.trimmed()) + u" | "_s + one.message);
    }
    return errors;
}

ProjectTexts generatedBy(const rules::Verdict &project)
{
    ProjectTexts files;
    for (const lifecycle::EmittedFile &file : project.emission.files)
        files.insert(file.path, file.bytes);
    return files;
}

const model::Instance &instanceOf(const rules::Verdict &project, const char *name)
{
    return *project.loaded.configuration->instance(QString::fromUtf8(name));
}

QString mountsOf(const rules::Verdict &project, const char *name)
{
    QStringList mounts;
    for (const model::StorageMapping &mount : instanceOf(project, name).storages) {
        if (!mount.isHome)
            mounts.append(mount.storage + u':' + mount.mountPoint);
    }
    return mounts.join(u' ');
}

rules::Verdict editedProject(const rules::Verdict &project, const Result<QList<FileEdit>> &edits)
{
    if (!edits)
        QTest::qFail(qPrintable(edits.error().message), __FILE__, __LINE__);
    return rules::validateEdited(project.tree, edits.value_or(QList<FileEdit>()));
}

rules::Verdict projectWithout(const rules::Verdict &project, const model::ItemRef &item)
{
    return editedProject(
        project, config::deleteItem(project.loaded, item,
                                    [&](const QString &file) { return project.tree.files.value(file); },
                                    config::mentionsOf(project.loaded, item), config::Referrers::Remove, {}));
}

} // namespace

class TestSharedSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isSeparate");
        QTest::newRow("one file") << false;
        QTest::newRow("separate files") << true;
    }

    void sharedKeysGenerateWhatOwnKeysDo_data()
    {
        QTest::addColumn<QByteArray>("keys");
        for (const char *keys :
             {"image: ubuntu-24.04, packages: git, updates: none, tags: {Team: x}",
              "image: debian-13, machine_type: t4g.small", "home: data, internet: false, protect: true",
              "storages: [data], mount_root: /srv, availability_zone: us-east-1b, on_remove: retain",
              "users: [bob], admins: bob, schedule: {start: 8am, stop: 7pm, time_zone: UTC}",
              "userdata: 'echo {{ this.name }}', root_volume_size: 1 TB"})
            QTest::newRow(keys) << QByteArray(keys);
    }

    void sharedKeysGenerateWhatOwnKeysDo()
    {
        QFETCH(const QByteArray, keys);
        const rules::Verdict own =
            sharingProject("instances:\n  - {name: a, " + keys + "}\n  - {name: b, " + keys + "}\n");
        const rules::Verdict shared = sharingProject("instance_defaults: {" + keys + "}\n" + twoInstances);
        QCOMPARE(sharingErrors(shared), QStringList());
        QVERIFY(!generatedBy(own).isEmpty());
        QCOMPARE(generatedBy(shared), generatedBy(own));
    }

    void anOwnKeyOrAnOverlayOverrides()
    {
        const rules::Verdict project = sharingProject(
            "instance_defaults:\n  packages: [git]\n  userdata_file: all.sh\n"
            "instances:\n  - {name: a, packages: [vim], userdata: echo a}\n  - {name: b, packages: []}\n"
            "  - {name: c, userdata: echo c}\n",
            {{u"all.sh"_s, "echo all"},
             {u"c.sh"_s, "echo overlay"},
             {u"overlays/x.yaml"_s, "instances: [{name: c, userdata_file: c.sh}]"}},
            {u"overlays/x.yaml"_s});
        QCOMPARE(sharingErrors(project), QStringList());
        QStringList found;
        for (const model::Instance &instance : project.loaded.configuration->instances)
            found.append(instance.packages.join(u',') + u'/' + instance.userdata);
        QCOMPARE(found.join(u' '), u"vim/echo a /echo all git/echo overlay"_s);
    }

    void aProblemIsReportedOnceAtItsLine_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("instances");
        for (const char *line : {"updates: often", "updats: security", "name: c", "moved_from: old",
                                 "aliases: [x]", "image: nowhere", "users: [carl]", "storages: [lost]",
                                 "idle_stop: 1m", "description: '{{ 1 + }}'", "userdata_file: lost.sh"})
            QTest::newRow(line) << QByteArray(line) << twoInstances;
        QTest::newRow("nobody inherits it")
            << "updates: often"_ba << "instances: [{name: a, updates: none}]\n"_ba;
    }

    void aProblemIsReportedOnceAtItsLine()
    {
        QFETCH(const QByteArray, line);
        QFETCH(const QByteArray, instances);
        const QStringList errors =
            sharingErrors(sharingProject("instance_defaults:\n  " + line + '\n' + instances));
        QVERIFY2(errors.size() == 1 && errors.first().startsWith(QString::fromUtf8(line)),
                 qPrintable(errors.join(u'\n')));
    }

    void explainAndCompletionKnowThem()
    {
        const rules::Verdict project = sharingProject("instance_defaults:\n  idle_stop: 2h\n" + twoInstances);
        const rules::ExplainedValue value =
            rules::explain(project.loaded, project.emission, {u"instances"_s, u"b"_s}, u"idle_stop"_s)
                .values.value(0);
        QCOMPARE(rules::sourceName(value.source), u"shared"_s);
        QCOMPARE(project.tree.files.value(value.where.file).split('\n').value(value.where.range.begin.line),
                 "  idle_stop: 2h");
        const schema::Kind *kind =
            schema::kindAt(*model::documentKindOf(value.where.file), {}, {{u"instance_defaults"_s}});
        QVERIFY(kind && kind->field(u"updates") && !kind->field(u"name"));
    }

    void renamesAndRemovalsReachThem()
    {
        const rules::Verdict project = sharingProject(
            "instance_defaults:\n  mount_root: /mnt\n  users: [bob]\n  storages: [data, more]\n" +
            twoInstances + "  - {name: c, storages: [data]}\n");
        const auto renamed = [&](const model::ItemRef &item) {
            return editedProject(
                project, config::renameKeepingResource(project.loaded, project.tree.files, item, u"new"_s));
        };
        QCOMPARE(instanceOf(renamed({u"users"_s, u"bob"_s}), "b").users, QStringList{u"new"_s});
        QCOMPARE(mountsOf(renamed({u"storages"_s, u"data"_s}), "b"), u"new:/mnt/data more:/mnt/more"_s);

        // An emptied list opens no instance to everyone, and does not give way to the shared list.
        QCOMPARE(instanceOf(projectWithout(project, {u"users"_s, u"bob"_s}), "a").users, QStringList());
        const rules::Verdict withoutData = projectWithout(project, {u"storages"_s, u"data"_s});
        QCOMPARE(sharingErrors(withoutData), QStringList());
        QCOMPARE(mountsOf(withoutData, "a"), u"more:/mnt/more"_s);
        QCOMPARE(mountsOf(withoutData, "c"), QString());
    }

    void anEditOfOneInstanceKeepsWhatItInherited()
    {
        const rules::Verdict project =
            sharingProject("instance_defaults:\n  storages: data\n  tags: {A: x}\n" + twoInstances);
        const config::ProjectEdit unedited(project.loaded, project.tree.files);
        config::ProjectEdit edit = unedited;
        config::attachStorage(edit, u"more"_s, u"a"_s, u"/more"_s);
        edit.set(edit.entry({u"instances"_s, u"a"_s}) / u"tags" / u"B", u"y"_s);
        const rules::Verdict attached = editedProject(project, edit.edits());
        QCOMPARE(mountsOf(attached, "a"), u"data:/mnt/data more:/more"_s);
        QCOMPARE(instanceOf(attached, "a").tags.keys().join(u' '), u"A B"_s);
        QCOMPARE(mountsOf(attached, "b"), u"data:/mnt/data"_s);

        const rules::Verdict one =
            editedProject(project, config::detachStorage(unedited, u"data"_s, {u"a"_s}));
        QCOMPARE(mountsOf(one, "a") + u'/' + mountsOf(one, "b"), u"/data:/mnt/data"_s);
        const rules::Verdict all =
            editedProject(project, config::detachStorage(unedited, u"data"_s, {u"a"_s, u"b"_s}));
        QVERIFY(!all.loaded.configuration->settings.instanceDefaults.entry(u"storages"));
    }

    void aScriptInAFileGeneratesTheSame()
    {
        const QByteArray script = "echo \"${HOME} %{x} ü\"\n\n\techo done\n";
        const ProjectTexts expected =
            generatedBy(sharingProject("instances:\n  - name: a\n    userdata: |\n      " +
                                       script.chopped(1).replace("\n", "\n      ") + '\n'));
        QVERIFY(!expected.isEmpty());
        const auto withFile = [](const QByteArray &bytes) {
            return sharingProject("instances: [{name: a, userdata_file: ./instances/a.sh}]\n",
                                  {{u"instances/a.sh"_s, bytes}});
        };
        QCOMPARE(generatedBy(withFile(script)), expected);
        QCOMPARE(generatedBy(withFile("\xEF\xBB\xBF" + QByteArray(script).replace("\n", "\r\n"))), expected);

        const rules::Verdict braces = withFile("docker ps --format '{{ .ID }}'");
        QCOMPARE(sharingErrors(braces), QStringList());
        QCOMPARE(instanceOf(braces, "a").userdata, u"docker ps --format '{{ .ID }}'"_s);
        QCOMPARE_NE(braces.digest, withFile(script).digest);
        QCOMPARE(braces.digest, braces.tree.digest());
    }

    void anUnusableScriptIsAnErrorAtItsKey_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("cause");
        QTest::newRow("missing") << "other.sh"_ba << "x"_ba << u"no such file"_s;
        QTest::newRow("empty") << "a.sh"_ba << " \n"_ba << u"is empty"_s;
        QTest::newRow("binary") << "a.sh"_ba
                                << "\x7F"
                                   "ELF\0\0"_ba
                                << u"not UTF-8"_s;
        QTest::newRow("huge") << "a.sh"_ba << QByteArray(1'000'001, '#') << u"far larger"_s;
        QTest::newRow("encrypted") << "a.sh"_ba << "echo ENC[age:YWJj]"_ba << u"encrypted value"_s;
        QTest::newRow("both keys") << "a.sh, userdata: ls"_ba << "x"_ba << u"Keep one"_s;
        QTest::newRow("template") << "'{{ this.name }}.sh'"_ba << "x"_ba << u"plain path"_s;
        QTest::newRow("state") << "state/a.tfstate"_ba << "x"_ba << u"another purpose"_s;
        QTest::newRow("decrypted copy") << "_private/a.sh"_ba << "x"_ba << u"another purpose"_s;
        for (const char *path : {"../lab/a.sh", "/lab/a.sh", "x/../../a.sh", ".env", "~/a.sh", "''"})
            QTest::newRow(path) << QByteArray(path) << "x"_ba << u"inside the project"_s;
    }

    void anUnusableScriptIsAnErrorAtItsKey()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, cause);
        const QStringList errors = sharingErrors(sharingProject(
            "instances:\n  - {name: a, userdata_file: " + value + "}\n", {{u"a.sh"_s, bytes}}));
        QVERIFY2(errors.size() == 1 && errors.first().startsWith("- {name: a"_L1) &&
                     errors.first().contains(cause),
                 qPrintable(errors.join(u'\n')));
    }
};

CSIS_TEST_MAIN(TestSharedSettings)
#include "tst_sharedsettings.moc"
