// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/textmerge.h"
#include "core/yaml/reader.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace csis;
using namespace csis::config;
using namespace Qt::StringLiterals;

class TextMergeTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void merges_data()
    {
        for (const char *column : {"base", "mine", "theirs", "merged", "conflicts"})
            QTest::addColumn<QString>(column);
        QTest::newRow("two new items") << "l:\n- name: a\n"
                                       << "l:\n- name: a\n# mine\n- name: b\n  x: 1\n"
                                       << "l:\n- name: a\n- name: c # ü\n  x: 1\n"
                                       << "l:\n- name: a\n# mine\n- name: b\n  x: 1\n- name: c # ü\n  x: 1\n"
                                       << "";
        QTest::newRow("the first items") << "l: []\n" << "l:\n- a\n" << "l:\n- b\n" << "l:\n- a\n- b\n" << "";
        QTest::newRow("one line") << "l:\n- {name: a, x: 1, y: [p]}\n"
                                  << "l:\n- {name: a, x: '2', y: [p, q]}\n"
                                  << "l:\n- {name: a, x: 1, y: [p, r], z: 3} # z\n"
                                  << "l:\n- {name: a, x: '2', y: [p, q, r], z: 3} # z\n"
                                  << "";
        QTest::newRow("one value") << "a: 1\nb: 1\nc: 1" << "a: 2\nb: 2\nc: 1" << "a: 1\nb: 3\nc: 3"
                                   << "a: 2\nb: 3\nc: 3" << "b";
        QTest::newRow("deleted and changed") << "- name: a\n- name: b\n"
                                             << "- name: a\n  x: 1\n- name: b\n"
                                             << "- name: b\n"
                                             << "- name: b\n"
                                             << "a";
        QTest::newRow("renamed and changed") << "- name: a\n  x: 1\n"
                                             << "- name: a\n  x: 2\n"
                                             << "- name: b\n  moved_from: [a]\n  x: 1\n"
                                             << "- name: b\n  moved_from: [a]\n  x: 2\n"
                                             << "";
        QTest::newRow("one name twice") << "- a\n"
                                        << "- a\n- {name: b, admin: true}\n"
                                        << "- a\n- {name: b, uid: 1}\n"
                                        << "- a\n- {name: b, uid: 1}\n"
                                        << "b";
        QTest::newRow("a revoked key") << "k: [a, b]\n"
                                       << "k: [a, b, c]\n"
                                       << "k: [b]\n"
                                       << "k: [b, c]\n"
                                       << "";
        QTest::newRow("replaced twice") << "k: [a]\n" << "k: [b]\n" << "k: [c]\n" << "k: [c]\n" << "k";
        QTest::newRow("nobody left") << "u:\n- a\n- b\n" << "u:\n- a\n" << "u:\n- b\n" << "u:\n- b\n" << "u";
        QTest::newRow("a script") << "s: |\n  a\n  b\n  c\nt:\nu: 1\n"
                                  << "s: |\n  A\n  b\n  c\nt: 1\nu: 1\n"
                                  << "s: |\n  a\n  b\n  C\nt:\nu: 2\n"
                                  << "s: |\n  A\n  b\n  C\nt: 1\nu: 2\n"
                                  << "";
        QTest::newRow("an alias") << "a: &x [1]\nb: *x\nc: 1\n"
                                  << "a: &x [2]\nb: *x\nc: 1\n"
                                  << "a: &x [1]\nb: *x\nc: 2\n"
                                  << "a: &x [2]\nb: *x\nc: 2\n"
                                  << "";
        QTest::newRow("not YAML") << "[\n\nb\n" << "[a\n\nb\n" << "[\n\nc\n" << "[a\n\nc\n" << "";
    }

    void merges()
    {
        QFETCH(const QString, base);
        QFETCH(const QString, mine);
        QFETCH(const QString, theirs);
        const MergedText result =
            mergeTexts(base.toUtf8(), mine.toUtf8(), theirs.toUtf8(), {MergeChoice::Theirs});
        QStringList places;
        for (const TextConflict &conflict : result.conflicts)
            places.append(conflict.path.join(u'.'));
        QTEST(QString::fromUtf8(result.bytes), "merged");
        QTEST(places.join(u' '), "conflicts");
    }

    // Each key of each item is left alone, or is added, changed or deleted by one side.
    void independentEditsAreAllKept()
    {
        for (quint32 seed = 0; seed < 300; ++seed) {
            QRandomGenerator random(seed);
            QByteArrayList texts(4, "items:\n"); // base, mine, theirs and the expected result
            for (const char item : "abcd"_ba) {
                const bool isFlow = random.bounded(2) == 0;
                for (QByteArray &text : texts)
                    text += (isFlow ? "  - {name: "_ba : "  # A comment.\n  - name: "_ba) + item;
                for (const char key : "wxyz"_ba) {
                    QList<int> values(4, random.bounded(3));
                    const int side = 1 + random.bounded(2);
                    values[side] = values[3] = random.bounded(3);
                    for (qsizetype i = 0; i < texts.size(); ++i) {
                        if (values[i] > 0)
                            texts[i] +=
                                (isFlow ? ", "_ba : "\n    "_ba) + key + ": " + QByteArray::number(values[i]);
                    }
                }
                for (QByteArray &text : texts)
                    text += isFlow ? "}\n" : "\n";
            }
            const MergedText result = mergeTexts(texts[0], texts[1], texts[2]);
            QVERIFY2(result.conflicts.isEmpty() && result.bytes.size() == texts[3].size(),
                     result.bytes.constData());
            const QList<yaml::Node> merged = yaml::read({{}, result.bytes}).root.find(u"items").items();
            const QList<yaml::Node> expected = yaml::read({{}, texts[3]}).root.find(u"items").items();
            for (qsizetype i = 0; i < expected.size(); ++i) {
                for (const yaml::Entry &entry : expected[i].entries())
                    QCOMPARE(merged.value(i).find(entry.key.text()).text(), entry.value.text());
            }
        }
    }
};

CSIS_TEST_MAIN(TextMergeTest)
#include "tst_textmerge.moc"
