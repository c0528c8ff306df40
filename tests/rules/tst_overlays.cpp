// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Inactive overlays in validation and in edits, and the lines whose value is decided elsewhere.
#include "core/base/memoryworld.h"
#include "core/config/itemdeletion.h"
#include "core/config/resourceedits.h"
#include "core/rules/decidedvalues.h"
#include "core/rules/overlayproblems.h"
#include "core/rules/verdict.h"
#include "tests/config/trees.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class TestOverlays : public QObject
{
    Q_OBJECT

    const QString m_trial = u"overlays/trial.yaml"_s;
    const model::ItemRef m_volume{u"storages"_s, u"data_vol"_s};

    static QStringList problemsOf(const config::SourceTree &tree, const QStringList &active = {})
    {
        QStringList found;
        for (const Diagnostic &one : rules::validateInactiveOverlays(tree, {.overlays = active}))
            found.append(u"%1:%2 %3 %4"_s.arg(one.where.file, QString::number(one.where.range.begin.line + 1),
                                              severityName(one.severity), one.id));
        return found;
    }

    QByteArray trialAfter(const config::SourceTree &tree, const Result<QList<FileEdit>> &edits) const
    {
        if (!edits)
            return edits.error().message.toUtf8();
        const auto edit = std::ranges::find(*edits, m_trial, &FileEdit::file);
        return yaml::apply({m_trial, tree.files.value(m_trial)},
                           edit == edits->end() ? QList<TextEdit>() : edit->edits);
    }

private Q_SLOTS:
    void problemsAreOnTheLinesOfTheOverlay_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("problem");
        QTest::newRow("valid") << "instances:\n  - {name: web, machine_type: t3.large}\n"_ba << QString();
        QTest::newRow("empty") << "# nothing\n"_ba << QString();
        QTest::newRow("syntax") << "instances:\n  - name: \"web\n"_ba << u"2 error yaml.unclosed-quote"_s;
        QTest::newRow("shape") << "# x\nmachines: []\n"_ba << u"2 error overlay.shape"_s;
        QTest::newRow("key") << "instances:\n  - name: web\n    machine_typ: t3.large\n"_ba
                             << u"3 error schema.unknown-key"_s;
        QTest::newRow("reference") << "instances:\n  - name: web\n    image: webimh\n"_ba
                                   << u"3 error reference.unresolved"_s;
        QTest::newRow("breaks another file")
            << "config: {use_state_backends: true}\nstorages:\n  - {name: data_vol, undeclare: true}\n"_ba
            << u"3 error reference.unresolved"_s;
        QTest::newRow("builds on another")
            << "instances:\n  - name: web\n    storages: [{name: extra, mount_point: /mnt/x}]\n"_ba
            << u"3 warning reference.unresolved"_s;
    }

    void problemsAreOnTheLinesOfTheOverlay()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, problem);
        const config::SourceTree tree = test::smallTree(
            {{m_trial, text}, {u"overlays/extra.yaml"_s, "storages:\n  - {name: extra, groups: [devs]}\n"}});
        const QString expected = problem.isEmpty() ? QString() : QString(m_trial + u':' + problem);
        QCOMPARE(problemsOf(tree).join(u'\n'), expected);
        // Another overlay that is active does not count.
        QCOMPARE(problemsOf(tree, {u"overlays/extra.yaml"_s}).join(u'\n'), expected);
        QCOMPARE(problemsOf(tree, {u"/tree/overlays/./trial.yaml"_s}), QStringList());

        const rules::Verdict with = rules::Judge().judge(tree, {}, {});
        const rules::Verdict without = rules::Judge().judge(test::smallTree(), {}, {});
        QVERIFY(with.emitted);
        QCOMPARE(test::listed(with.diagnostics), test::listed(without.diagnostics));
        QCOMPARE(with.digest, without.digest);
    }

    void aVariableThatOnlyTheRunHasIsNoError()
    {
        const QStringList found = problemsOf(
            test::smallTree({{m_trial, "storages:\n  - name: data_vol\n    size: '{{ ENV.SIZE }}'\n"}}));
        QVERIFY(!found.isEmpty());
        QCOMPARE(found.filter(u" error "_s), QStringList());
    }

    void aProblemOfTheProjectIsNotRepeated()
    {
        QCOMPARE(
            problemsOf(test::smallTree({{m_trial, "config: {use_state_backends: true}\n"},
                                        {u"instances/web.yaml"_s, "instances: [{name: web, image: x}]\n"}})),
            QStringList());
    }

    void renameFollowsIntoOverlays_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::newRow("entry") << "storages:\n  - name: data_vol # tagged\n    tags: {A: b}\n"_ba
                               << "storages:\n  - name: west # tagged\n    tags: {A: b}\n"_ba;
        QTest::newRow("mount") << "instances: [{name: new, mount_root: /srv, storages: [data_vol]}]\n"_ba
                               << "instances: [{name: new, mount_root: /srv, storages: [{name: west, "
                                  "mount_point: /srv/data_vol}]}]\n"_ba;
        QTest::newRow("taken") << "storages: [{name: west}]\n"_ba
                               << "The name west is taken in overlays/trial.yaml"_ba;
        QTest::newRow("unreadable")
            << "a: \"\nstorages: [{name: data_vol}]\n"_ba
            << "overlays/trial.yaml names data_vol, but has a syntax error. Fix that first."_ba;
        QTest::newRow("unreadable and unrelated") << "a: \"\n"_ba << "a: \"\n"_ba;
    }

    void renameFollowsIntoOverlays()
    {
        QFETCH(QByteArray, before);
        const config::SourceTree tree = test::smallTree({{m_trial, before}});
        QTEST(trialAfter(tree, config::renameKeepingResource(config::Loader().load(tree), tree.files,
                                                             m_volume, u"west"_s)),
              "after");
    }

    void deleteFollowsIntoOverlays()
    {
        const config::SourceTree tree =
            test::smallTree({{m_trial, "storages:\n  - name: other\n  - name: data_vol\n    size: 9\n"
                                       "instances:\n  - name: web\n    storages: [data_vol]\n"}});
        const auto text = [&](const QString &file) { return tree.files.value(file); };
        QCOMPARE(trialAfter(tree, config::deleteItems(config::Loader().load(tree), {m_volume}, text)),
                 "storages:\n  - name: other\ninstances:\n  - name: web\n    storages: []\n"_ba);
    }

    void linesSayWhatDecidesThem()
    {
        const QString file = u"instances/web.yaml"_s;
        const QString late = u"overlays/late.yaml"_s;
        const config::SourceTree tree = test::smallTree(
            {{file, "instances:\n  - name: web\n    image: webimg\n    machine_type: t3.small\n"
                    "  - name: gone\n    image: webimg\n"
                    "  - name: plain\n    image: webimg\n    type: default\n"
                    "    description: 'of {{ id }}'\n    tags: {Token: '{{ ENV.TOKEN }}'}\n"},
             {m_trial, "instances:\n  - {name: web, machine_type: t3.large, description: tried}\n"
                       "  - {name: gone, undeclare: true}\nconfig:\n  use_state_backends: false\n"},
             {late, "instances:\n  - {name: web, machine_type: t3.xlarge}\n"}});
        const MemoryEnvironment environment({{u"TOKEN"_s, u"hunter2"_s}});
        const config::Loaded loaded =
            config::Loader().load(tree, {.overlays = {m_trial, late}, .environment = &environment});
        const auto notesOf = [&](const QString &path) {
            QStringList notes;
            for (const rules::DecidedValue &one : rules::decidedValues(loaded, {}, {path, {{0}, {99}}}))
                notes.append(u"%1 %2 > %3:%4"_s.arg(QString::number(one.line + 1), one.text, one.source.file,
                                                    QString::number(one.source.range.begin.line + 1)));
            return notes.join(u'\n');
        };
        QCOMPARE(notesOf(file), u"4 late.yaml sets t3.xlarge > overlays/late.yaml:2\n"
                                "2 trial.yaml sets description: tried > overlays/trial.yaml:2\n"
                                "5 trial.yaml removes it > overlays/trial.yaml:3\n"
                                "9 default: machines > cfg/builders.yml:35\n"
                                "7 t3.medium from aws-main > cfg/builders.yml:8\n"
                                "10 = of demo > cfg/_config.yml:1\n"
                                "11 from your environment: TOKEN > :1"_s);
        QCOMPARE(notesOf(m_trial), u"2 late.yaml sets machine_type: t3.xlarge > overlays/late.yaml:2"_s);
        QCOMPARE(notesOf(u"cfg/_config.yml"_s), u"3 trial.yaml sets false > overlays/trial.yaml:5"_s);
        QCOMPARE(notesOf(u"storages/data.yaml"_s), u"2 50 GiB from aws-ebs > cfg/builders.yml:40"_s);
    }
};

CSIS_TEST_MAIN(TestOverlays)
#include "tst_overlays.moc"
