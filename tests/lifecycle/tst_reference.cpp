// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Trees that others made, with the meaning of what is to come out of them.
#include "tests/lifecycle/meaning.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/support/testmain.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

// Where we deliberately say something else: the start of a difference's text, and why.
struct Deviation {
    QString tree;
    QString start;
    QString why;
};

const QList<Deviation> &deviations()
{
    static const QList<Deviation> list{
        {u"case-decommission"_s, u"missing meta-state/pins.yaml"_s, u"a dry run shows the first bind and writes none"_s},
        {u"case-s3-backend"_s, u"missing in generated/instance-image/machines/instance-generation/machines-instance-generation.tf/data"_s,
         u"account ids are texts in the remote state too"_s},
        {u"case-s3-backend"_s, u"extra in generated/instance-image/machines/instance-generation/machines-instance-generation.tf/data"_s,
         u"account ids are texts in the remote state too"_s},
        {u"case-s3-backend"_s, u"missing generated/storage/aws-ebs/storage-generation/aws-ebs-storage-generation.tfbackend.hcl/use_lockfile: false"_s,
         u"versions before 1.10 reject the argument even when it is false"_s},
        {u"case-s3-backend"_s, u"missing meta-state/state-locations.yaml/workspaces/aws-ebs/use_lockfile: \"false\""_s,
         u"the record has the settings of the backend file"_s},
        {u"case-names"_s, u"generated/instance-image/machines/instance-generation/user-data-web_1.sh.tftpl[4]: want \"echo \\\"hello ${HOME}"_s,
         u"user data is escaped for the template"_s},
        {u"standard-aws-posix"_s, u"missing in generated/instance-image/run-instance-image.sh: \"( cd packer-ebs"_s,
         u"images are not baked yet"_s},
    };
    return list;
}

bool isDecided(const QString &tree, const QString &difference)
{
    // These trees have a build. The reference sends its accounts after the apply, and we send them with the launch.
    static const QRegularExpression accounts(uR"(^extra in \S+\.sh\.tftpl: "(accounts 1|(group|user|key|baked) |.* >> /etc/hosts"$))"_s);
    if ((tree == "case-pinned"_L1 || tree == "case-decommission"_L1) && difference.contains(accounts))
        return true;
    return std::ranges::any_of(deviations(), [&](const Deviation &deviation) {
        return deviation.tree == tree && difference.startsWith(deviation.start);
    });
}

// Our launch script declares its mounts to the reconciler, which tests/boot runs. The reference's commands for one mount
// correspond to one entry with the same IDs, device, mode and path. All other lines must match.
QJsonArray withMountEntries(const QJsonArray &script)
{
    static const QRegularExpression ebs(uR"re(mkdir -p '(.*)'\nDEV='(.*)'\nVOL="(.*)"\n(?:.*\n)*?chmod (\d+) .*)re"_s);
    static const QRegularExpression efs(uR"re(mkdir -p '(.*)'\nEFS_ID="(.*)"\nEFS_AP="(.*)"\n(?:.*\n)*?findmnt .*)re"_s);
    static const QRegularExpression bucketOrMarker(uR"((?m)^(mkdir -p '.*|mkdir -p /var/lib/csis|date -u .*launch-applied)$)"_s);
    QString text = QVariant(script.toVariantList()).toStringList().join(u'\n');
    text.replace(ebs, uR"(mount ebs \3 \2 \4 \1)"_s).replace(efs, uR"(mount efs \2 \3 - - \1)"_s).remove(bucketOrMarker);
    return QJsonArray::fromStringList(text.replace("\nGID="_L1, "\nexport GID="_L1).split(u'\n', Qt::SkipEmptyParts));
}

void removeReconciler(QByteArray &script)
{
    static const QRegularExpression ours(uR"((?m)^(.*/csis-reconcile.*|mounts 1|owner \S+ \S+|END_OF_LAUNCH)\n|(?<= 277\d) (new|used))"_s);
    static const QRegularExpression program(uR"re((?s)user_data(?:_base64)? *= (?:base64gzip\()?sensitive\((.*?)"program" *=[^\n]*\n(.*?\}\))\)+)re"_s);
    static const QRegularExpression efsMode(uR"((?<=access_point_id\} )277\d)"_s); // the reference has it only in the access point
    script = QString::fromUtf8(script).remove(ours).replace(efsMode, u"-"_s).replace(program, uR"(user_data = \1\2)"_s).toUtf8();
}

} // namespace

class TestReference : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sameMeaning_data()
    {
        QTest::addColumn<QString>("folder");
        const QString trees = test::environment("CSIS_REFERENCE_TREES");
        const QStringList names = trees.isEmpty() ? QStringList() : QDir(trees).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        for (const QString &name : names)
            QTest::newRow(qPrintable(name)) << trees + u'/' + name;
        if (names.isEmpty())
            QTest::newRow("absent") << QString();
    }

    void sameMeaning()
    {
        QFETCH(QString, folder);
        if (folder.isEmpty())
            QSKIP("CSIS_REFERENCE_TREES is not set");
        const QString name = folder.section(u'/', -1);
        auto tree = test::treeFrom(folder + u"/tree"_s);
        QVERIFY2(tree.has_value(), qPrintable(tree ? QString() : tree.error().message));
        if (name == "case-decommission"_L1) // in the reference, a missing entry is a request
            tree->files[u"cfg/_config.yml"_s].replace("\nconfig:\n", "\nconfig:\n  explicit_removal: false\n  final_snapshots: false\n");
        const test::EmittedTree made
            = test::emitSource(*tree, {{u"DEMO_TAG"_s, u"from-env"_s}, {u"USER"_s, u"alice"_s}});
        for (const Diagnostic &diagnostic : made.loaded.diagnostics) {
            if (diagnostic.severity == Severity::Error)
                QFAIL(qPrintable(formatDiagnostic(diagnostic)));
        }

        QFile file(folder + u"/expected.json"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonObject expected = QJsonDocument::fromJson(file.readAll()).object();
        QJsonObject want;
        for (auto it = expected.begin(); it != expected.end(); ++it)
            want.insert(it.key(), it.key().startsWith("meta-state/"_L1) ? test::recordFromJson(*it)
                                  : it.key().endsWith(".tftpl"_L1)      ? QJsonValue(withMountEntries(it->toArray()))
                                                                        : QJsonValue(*it));
        QJsonObject have;
        QString error;
        for (auto it = tree->files.begin(); it != tree->files.end(); ++it) { // records that stay as they are
            if (it.key().startsWith("meta-state/"_L1) && it.key() != "meta-state/runs.yaml"_L1)
                have.insert(it.key(), test::meaningOf({it.key(), *it, 0644, {}}, &error));
        }
        for (const lifecycle::EmittedFile &emitted : made.emission.files) {
            // Guards are ours alone; without them the lines are the reference's.
            lifecycle::EmittedFile plain = emitted;
            plain.bytes.replace(" --guards guards.json", "");
            removeReconciler(plain.bytes);
            // So are the provider's account check and retries, the hand-over to the sandbox and the side effects.
            static const QRegularExpression additions(u"(?m)^(  allowed_account_ids = |  max_retries +=|.*CSIS_TARGET|.* side-effect ).*\n"_s);
            plain.bytes = QString::fromUtf8(plain.bytes).remove(additions).toUtf8();
            const QJsonValue meaning = test::meaningOf(plain, &error);
            QVERIFY2(error.isEmpty(), qPrintable(emitted.path + u": "_s + error));
            if (!meaning.isUndefined())
                have.insert(emitted.path, meaning);
        }
        QStringList found = test::differences(want, have);
        found.removeIf([&](const QString &difference) { return isDecided(name, difference); });
        QVERIFY2(found.isEmpty(), qPrintable(u'\n' + found.join(u'\n')));
    }

    void readerRefusesWhatWeDoNotEmit()
    {
        QVERIFY(test::meaningOfHcl("a = 1\n").error.isEmpty());
        QVERIFY(!test::meaningOfHcl("module \"x\" {\n").error.isEmpty());
        QVERIFY(!test::meaningOfHcl("a \"x\n").error.isEmpty());
    }
};

CSIS_TEST_MAIN(TestReference)
#include "tst_reference.moc"
