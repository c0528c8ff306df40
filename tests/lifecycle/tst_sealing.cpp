// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Encrypted numbers, truth values and choices: what is generated is decided by them, and says nothing of them.
#include "core/base/memoryworld.h"
#include "core/model/registry.h"
#include "core/rules/rules.h"
#include "core/secrets/markers.h"
#include "core/secrets/reveal.h"
#include "core/secrets/tokens.h"
#include "core/yaml/edits.h"
#include "tests/lifecycle/treesupport.h"
#include "tests/support/countingrandom.h"
#include "tests/support/testmain.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

using lifecycle::Emission;
using lifecycle::EmittedFile;

/// Loads and emits with a key of the test's own, and with that of the complete example.
class World
{
public:
    World()
    {
        test::CountingRandom random(5);
        m_identity = std::make_unique<secrets::age::Identity>(*secrets::age::Identity::generate(random));
        QFile own(test::sourceDir() + u"/tests/data/complete.age-identity"_s);
        const bool opened = own.open(QIODevice::ReadOnly);
        m_files = std::make_unique<MemoryFiles>(QMap<QString, QByteArray>{
            {u"/keys/a.age-identity"_s, QByteArray(secrets::viewOf(m_identity->text()).toByteArray()) + '\n'},
            {u"/keys/b.age-identity"_s, opened ? own.readAll() : QByteArray()}});
        m_opener = std::make_unique<secrets::Opener>(m_environment, *m_files);
    }

    QString marker(const QString &plain)
    {
        const std::array recipients{*m_identity->recipient()};
        test::CountingRandom random(++m_seed);
        return *secrets::seal(plain, recipients, random);
    }

    test::EmittedTree emitted(const config::SourceTree &tree, const QString &runId = test::dryRun().runId)
    {
        config::LoadOptions options;
        options.environment = &m_environment;
        options.opener = m_opener.get();
        test::EmittedTree made;
        made.loaded = config::Loader().load(tree, options);
        const auto &opened = made.loaded.configuration->opened;
        made.meta = meta::read(tree.files, opened ? opened->texts : QMap<QString, QString>()).state;
        lifecycle::RunOptions run = test::dryRun();
        run.lifecycles = lifecycle::allLifecycles();
        run.runId = runId;
        made.emission = lifecycle::emitTree(*made.loaded.configuration, made.meta, run);
        return made;
    }

    QByteArray revealed(const EmittedFile &file)
    {
        return secrets::reveal(file.path, file.bytes, [this](const QString &marker) { return m_opener->open(marker); }).value_or("cannot be opened");
    }

private:
    unsigned m_seed = 500;
    std::unique_ptr<secrets::age::Identity> m_identity;
    std::unique_ptr<MemoryFiles> m_files;
    MemoryEnvironment m_environment{{{u"CSIS_CONFIG_IDENTITY"_s, u"/keys"_s}}};
    std::unique_ptr<secrets::Opener> m_opener;
};

/// A place of a tree where a value may be written.
struct Place {
    QString file;
    yaml::Path path;
    model::ItemRef item;
    QString key; ///< dotted, indexes left out
    const schema::Field *field = nullptr;
    QString kind; ///< with the type and the key: the same in every tree
};

void placesBelow(const schema::Kind &kind, const yaml::Node &node, const Place &base, QList<Place> &places, int depth = 0)
{
    for (const schema::Field &field : kind.fields) {
        Place place = base;
        place.path.append({field.name});
        place.key = base.key.isEmpty() ? field.name : base.key + u'.' + field.name;
        place.field = &field;
        using enum schema::FieldType;
        if (!field.retired.isEmpty() || depth > 4)
            continue;
        if (field.type == Integer || field.type == Boolean || field.type == Choice) {
            places.append(place);
        } else if (field.type == Object && field.object) {
            placesBelow(*field.object(), node.find(field.name), place, places, depth + 1);
        } else if (field.type == ObjectList) {
            const yaml::Node list = node.find(field.name);
            for (qsizetype i = 0; i < list.items().size(); ++i) {
                Place entry = place;
                entry.path.append({{}, i});
                if (const schema::Kind *inner = schema::entryKind(field, list.items().at(i)))
                    placesBelow(*inner, list.items().at(i), entry, places, depth + 1);
            }
        }
    }
}

/// Every number, truth value and choice that the models know, at each item of the tree that may have it.
QList<Place> placesOf(const config::Loaded &loaded)
{
    QList<Place> places;
    for (auto document = loaded.documents.cbegin(); document != loaded.documents.cend(); ++document) {
        const schema::Kind *kind = model::documentKindOf(document.key());
        for (const yaml::Entry &entry : document->root.entries()) {
            const schema::Field *field = kind ? kind->field(entry.key.text()) : nullptr;
            if (!field)
                continue;
            const QString &list = field->name;
            if (field->type == schema::FieldType::Object && field->object) {
                placesBelow(*field->object(), entry.value, {document.key(), {{list}}, {u"config"_s, {}}, list == "config"_L1 ? QString() : list, {}, list}, places);
                continue;
            }
            for (qsizetype i = 0; i < entry.value.items().size(); ++i) {
                const yaml::Node &item = entry.value.items().at(i);
                if (const schema::Kind *inner = schema::entryKind(*field, item))
                    placesBelow(*inner, item, {document.key(), {{list}, {{}, i}}, {list, item.find(u"name").text()}, {}, {}, list + u' ' + inner->type}, places);
            }
        }
    }
    return places;
}

std::optional<config::SourceTree> with(const config::SourceTree &tree, const config::Loaded &loaded, const Place &place, const QString &value)
{
    const yaml::Source source{place.file, tree.files.value(place.file)};
    const yaml::Node &root = loaded.documents.value(place.file).root;
    const bool stands = !yaml::at(root, place.path).isMissing();
    const auto edits = stands ? yaml::setScalar(source, root, place.path, value) : yaml::insertAt(source, root, place.path, value);
    if (!edits)
        return std::nullopt;
    config::SourceTree changed = tree;
    changed.files[place.file] = yaml::apply(source, *edits);
    return changed;
}

QStringList valuesFor(const schema::Field &field)
{
    if (field.type == schema::FieldType::Integer)
        return {u"4117"_s, u"4229"_s};
    return field.type == schema::FieldType::Boolean ? QStringList{u"true"_s, u"false"_s} : field.choices.first(std::min<qsizetype>(2, field.choices.size()));
}

bool isSound(const test::EmittedTree &made)
{
    const auto isError = [](const Diagnostic &one) { return one.severity == Severity::Error; };
    return std::ranges::none_of(made.loaded.diagnostics, isError) && std::ranges::none_of(made.emission.diagnostics, isError);
}

/// A file with other words for what differs by design: a value, and fingerprints, which are of the plaintext.
QByteArray told(QByteArray bytes, const QString &word)
{
    static const QRegularExpression digests(u"\\b[0-9a-f]{64}\\b"_s);
    return secrets::replacedTokens(QString::fromUtf8(bytes).replace(digests, u"DIGEST"_s), word, u"VALUE"_s).toUtf8();
}

QMap<QString, QByteArray> told(const Emission &emission, const QString &word)
{
    QMap<QString, QByteArray> files;
    for (const EmittedFile &file : emission.files)
        files.insert(file.path, told(file.bytes, word));
    return files;
}

QByteArray withoutQuotes(QByteArray text)
{
    return text.replace('"', "").replace('\'', "");
}

QString firstDifference(const QMap<QString, QByteArray> &a, const QMap<QString, QByteArray> &b)
{
    for (auto file = a.cbegin(); file != a.cend(); ++file) {
        const QList<QByteArray> mine = file->split('\n');
        const QList<QByteArray> other = b.value(file.key()).split('\n');
        for (qsizetype i = 0; i < std::max(mine.size(), other.size()); ++i) {
            if (mine.value(i) != other.value(i))
                return u"%1:%2: %3 | %4"_s.arg(file.key()).arg(i + 1).arg(QString::fromUtf8(mine.value(i).left(200)), QString::fromUtf8(other.value(i).left(200)));
        }
    }
    return a.size() == b.size() ? QString() : u"other files"_s;
}

/// The tree with what a run recorded in it, its machines launched.
config::SourceTree recorded(config::SourceTree tree, const Emission &emission)
{
    for (const EmittedFile &one : emission.files) {
        if (one.path.startsWith("meta-state/"_L1))
            tree.files.insert(one.path, QByteArray(one.bytes).replace("launched: false", "launched: true"));
    }
    return tree;
}

/// What a later run makes otherwise, where it should find everything as it was.
QString changedLater(World &world, const config::SourceTree &tree, const test::EmittedTree &made)
{
    const config::SourceTree later = recorded(tree, made.emission);
    const test::EmittedTree again = world.emitted(later, u"2027_01_01t00_00_00_000000"_s);
    QMap<QString, QByteArray> want;
    QMap<QString, QByteArray> have;
    for (const EmittedFile &one : made.emission.files) {
        const bool isLasting = one.path.endsWith("/launch-params.yaml"_L1) || one.path.endsWith("/state-locations.yaml"_L1);
        if (!isLasting && !one.path.endsWith(".tf"_L1) && !one.path.endsWith(".tftpl"_L1))
            continue; // it names the run
        want.insert(one.path, isLasting ? later.files.value(one.path) : one.bytes);
        have.insert(one.path, again.emission.file(one.path) ? again.emission.file(one.path)->bytes : QByteArray());
    }
    const auto found = [](const test::EmittedTree &tree) { return rules::validate({*tree.loaded.configuration, tree.meta}); };
    const QList<Diagnostic> known = found(made);
    for (const Diagnostic &one : found(again)) {
        if ((one.id == "launch.immutable"_L1 || one.id.startsWith("state."_L1)) && !known.contains(one))
            return formatDiagnostic(one);
    }
    return firstDifference(want, have);
}

/// An example whose stock images are recorded, as they are before any launch.
Result<config::SourceTree> exampleWithImages(const QString &name)
{
    auto tree = test::treeFrom(test::treeFolder(name));
    if (tree && tree->files.value(u"cfg/builders.yml"_s).contains("stock_image"))
        tree->files.insert(u"meta-state/lineage.yaml"_s,
                           "builds: [{build_id: ami-a, series: workbench}, {build_id: ami-a, series: server}, {build_id: ami-a, series: desk}]\n");
    return tree;
}

/// Where a line that the key made shows the value.
QString shown(const Emission &emission, const Place &place, const QString &plain)
{
    for (const EmittedFile &file : emission.files) {
        const QList<QByteArray> lines = file.bytes.split('\n');
        for (const terraform::PlacedSpan &span : file.provenance) {
            if (span.item != place.item || span.key != place.key)
                continue;
            for (int line = span.first; line <= span.last; ++line) {
                QString text = QString::fromUtf8(lines.value(line));
                static const QRegularExpression markers(u"ENC\\[age:[^\\]]*\\]"_s);
                text.remove(markers);
                if (secrets::indexOfToken(text, plain) >= 0)
                    return u"%1:%2: %3"_s.arg(file.path).arg(line + 1).arg(text);
            }
        }
    }
    return {};
}

} // namespace

class TestSealing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void markersStandWhereTheValueDid_data()
    {
        QTest::addColumn<QByteArray>("written");   ///< in the quickstart
        QTest::addColumn<QByteArray>("encrypted"); ///< % is the marker
        QTest::addColumn<QString>("plain");
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("line");
        const QString storage = u"generated/storage/%1/storage-generation/%1-storage-generation-storage-%2.tf"_s;
        const QString instance = u"generated/instance-image/machines/instance-generation/"_s;
        const QString launches = u"meta-state/launch-params.yaml"_s;
        const QByteArray results = "- name: results\n    groups";
        const QByteArray homes = "- name: homes\n    type";
        const auto row = [](const char *name, const QByteArray &written, const QByteArray &encrypted, const QString &plain, const QString &file, const QByteArray &line) {
            QTest::newRow(name) << written << encrypted << plain << file << line;
        };
        row("size", "size: 20", "size: %", u"21"_s, storage.arg(u"disks"_s, u"results"_s), "size = \"%\"");
        row("encrypted", "encrypted: true", "encrypted: %", u"false"_s, storage.arg(u"disks"_s, u"results"_s), "encrypted = \"%\"");
        row("public_read", homes, "- name: homes\n    public_read: %\n    type", u"true"_s, storage.arg(u"shares"_s, u"homes"_s), "public_read = \"%\"");
        row("public_read in a comment", homes, "- name: homes\n    public_read: %\n    type", u"true"_s, storage.arg(u"shares"_s, u"homes"_s), "public_read=%;");
        row("public_read, recorded", homes, "- name: homes\n    public_read: %\n    type", u"true"_s, launches, "public_read: %\n");
        row("share_mode", homes, "- name: homes\n    share_mode: %\n    type", u"2775"_s, storage.arg(u"shares"_s, u"homes"_s), "\"permissions\" = \"%\"");
        row("share_mode in user data", results, "- name: results\n    share_mode: %\n    groups", u"2775"_s, instance + u"user-data-analysis.sh.tftpl"_s, " % new /mnt/results");
        row("share_mode, recorded", results, "- name: results\n    share_mode: %\n    groups", u"2775"_s, launches, "share_mode: %\n");
        row("gid", "gid: 5002", "gid: %", u"5077"_s, storage.arg(u"shares"_s, u"homes"_s), "\"gid\" = \"%\"");
        row("gid of a machine", "gid: 5002", "gid: %", u"5077"_s, instance + u"machines-instance-generation-instance-analysis.tf"_s, "\"group_gid\" = \"%\"");
        row("days of a bucket", "type: buckets\n", "type: buckets\n    lifecycle: {expire_days: \"%\"}\n", u"77"_s, storage.arg(u"buckets"_s, u"archive"_s), "\"expire_days\" = \"%\"");
    }

    void markersStandWhereTheValueDid()
    {
        QFETCH(QByteArray, written);
        QFETCH(QByteArray, encrypted);
        QFETCH(QString, plain);
        QFETCH(QString, file);
        QFETCH(QByteArray, line);
        World world;
        auto tree = exampleWithImages(u"quickstart"_s);
        QVERIFY(tree.has_value());
        const QByteArray marker = world.marker(plain).toLatin1();
        bool found = false;
        for (QByteArray &bytes : tree->files) {
            found = found || bytes.contains(written);
            bytes.replace(written, QByteArray(encrypted).replace("%", marker));
        }
        QVERIFY(found);
        const test::EmittedTree made = world.emitted(*tree);
        QVERIFY2(isSound(made), qPrintable(formatDiagnostic(made.loaded.diagnostics.value(0))));
        QVERIFY(made.emission.file(file));
        static const QRegularExpression blanks(u" +"_s);
        const QString text = QString::fromUtf8(made.emission.file(file)->bytes).replace(blanks, u" "_s);
        QVERIFY2(text.contains(QString::fromUtf8(line.replace("%", marker))), qPrintable(text));

        QCOMPARE(changedLater(world, *tree, made), QString());
    }

    /// An emitter that remembers gives what a new one gives, and what did not change stays shared.
    void memoryNeverShows()
    {
        World world;
        auto tree = exampleWithImages(u"quickstart"_s);
        QVERIFY(tree.has_value());
        lifecycle::Emitter emitter;
        const QByteArray first = world.marker(u"21"_s).toLatin1();
        const QByteArray second = world.marker(u"22"_s).toLatin1();
        for (const QByteArray &size : {QByteArray("20"), first, first, second, QByteArray("21"), first}) {
            config::SourceTree edited = *tree;
            for (QByteArray &bytes : edited.files)
                bytes.replace("size: 20", "size: " + size);
            const test::EmittedTree fresh = world.emitted(edited);
            lifecycle::RunOptions run = test::dryRun();
            run.lifecycles = lifecycle::allLifecycles();
            const Emission again = emitter.emit(*fresh.loaded.configuration, fresh.meta, run);
            QCOMPARE(told(again, {}), told(fresh.emission, {}));
        }
    }

    /// Whatever the models describe.
    void nothingSaysTheValue()
    {
        World world;
        QSet<QString> done;
        QStringList faults;
        for (const QString &example : {u"quickstart"_s, u"backends"_s, u"standard-aws-posix"_s, u"standard-aws"_s, u"complete"_s}) {
            const auto tree = exampleWithImages(example);
            QVERIFY(tree.has_value());
            const test::EmittedTree base = world.emitted(*tree);
            for (const Place &place : placesOf(base.loaded)) {
                const QString key = place.kind + u' ' + place.key;
                const QStringList values = valuesFor(*place.field);
                if (done.contains(key) || values.size() < 2)
                    continue;
                QList<test::EmittedTree> clear;
                QList<test::EmittedTree> sealed;
                QStringList markers;
                for (const QString &value : values) {
                    const auto open = with(*tree, base.loaded, place, value);
                    markers.append(world.marker(value));
                    const auto closed = with(*tree, base.loaded, place, markers.last());
                    if (!open || !closed)
                        break;
                    clear.append(world.emitted(*open));
                    if (!isSound(clear.last()))
                        break; // it cannot have this value here
                    sealed.append(world.emitted(*closed));
                }
                if (sealed.size() < 2 || firstDifference(told(clear[0].emission, {}), told(clear[1].emission, {})).isEmpty())
                    continue; // it has no say in what is generated
                const auto refused = [](const Diagnostic &one) { return one.id == "secrets.early"_L1 || one.id == "secrets.naming"_L1; };
                done.insert(key);
                if (std::ranges::any_of(sealed[0].loaded.diagnostics, refused))
                    continue;
                const auto fault = [&](const QString &what, const QString &where) {
                    if (!where.isEmpty())
                        faults.append(u"%1 %2: %3: %4"_s.arg(example, key, what, where));
                };
                for (qsizetype i = 0; i < 2; ++i) {
                    fault(u"not sound"_s, isSound(sealed[i]) ? QString() : formatDiagnostic(sealed[i].loaded.diagnostics.value(0)));
                    fault(u"shown"_s, shown(sealed[i].emission, place, values[i]));
                    if (place.key != "primary_disk_size"_L1) // it is written only until the instance is launched
                        fault(u"later"_s, changedLater(world, *with(*tree, base.loaded, place, markers[i]), sealed[i]));
                    for (const EmittedFile &file : sealed[i].emission.files) { // these are run as they stand
                        if (file.path.contains("/run-"_L1) && file.bytes.contains(markers[i].toLatin1()))
                            fault(u"in a command"_s, file.path);
                    }
                    QMap<QString, QByteArray> want;
                    QMap<QString, QByteArray> have;
                    for (const EmittedFile &file : clear[i].emission.files)
                        want.insert(file.path, withoutQuotes(world.revealed(file))); // the tree has other secrets
                    for (const EmittedFile &file : sealed[i].emission.files)
                        have.insert(file.path, withoutQuotes(world.revealed(file)));
                    fault(u"opened"_s, firstDifference(want, have));
                }
                // Where the value is but written, two values look alike.
                if (told(clear[0].emission, values[0]) == told(clear[1].emission, values[1]))
                    fault(u"told apart"_s, firstDifference(told(sealed[0].emission, markers[0]), told(sealed[1].emission, markers[1])));
            }
        }
        qInfo("%lld keys have a say: %s", qlonglong(done.size()), qPrintable(QStringList(done.cbegin(), done.cend()).join(u"; "_s)));
        QVERIFY2(faults.isEmpty(), qPrintable(u'\n' + faults.join(u'\n')));
        QVERIFY(done.size() > 20);
    }
};

CSIS_TEST_MAIN(TestSealing)
#include "tst_sealing.moc"
