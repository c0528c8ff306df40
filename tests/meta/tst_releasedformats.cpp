// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The meta-state that each release wrote survives reading and writing, byte for byte.
#include "core/meta/applied.h"
#include "core/meta/fields.h"
#include "core/meta/resources.h"
#include "tests/support/program.h"

#include <QDirIterator>

using namespace csis;
using namespace Qt::StringLiterals;

class ReleasedFormatsTest : public QObject
{
    Q_OBJECT

    // Each entry is written from its typed fields alone, so that a missing field shows.
    static QByteArray resourcesFromFields(const meta::MetaState &state)
    {
        const meta::Resources stored(state);
        meta::Resources written{meta::MetaState()};
        for (const auto &[kind, entries] : stored.record().map()) {
            for (const auto &[name, entry] : entries.map())
                written.set(kind, name, stored.find(kind, name));
        }
        return written.encode();
    }

    // The upgrade only adds facts.
    static bool isWithin(const yaml::Record &stored, const yaml::Record &upgraded)
    {
        return stored.map().empty() ? stored == upgraded
                                    : std::ranges::all_of(stored.map(), [&](const auto &entry) {
                                          return isWithin(entry.second, upgraded[entry.first]);
                                      });
    }

private Q_SLOTS:
    void roundTrip_data()
    {
        QTest::addColumn<int>("format");
        for (const int format : {1, 2, 3, 4, 5, 6, 7})
            QTest::addRow("format %d", format) << format;
    }
    void roundTrip()
    {
        QFETCH(int, format);
        int compared = 0;
        for (QDirIterator folders(test::sourceDir() + u"/tests/data/format%1"_s.arg(format),
                                  {u"meta-state"_s}, QDir::Dirs, QDirIterator::Subdirectories);
             folders.hasNext();) {
            QMap<QString, QByteArray> files;
            for (const QFileInfo &file : QDir(folders.next()).entryInfoList(QDir::Files))
                files.insert(u"meta-state/"_s + file.fileName(), test::fileBytes(file.filePath()));
            const auto [state, problems] = meta::read(files);
            QVERIFY(problems.isEmpty());
            const QMap<QString, QByteArray> written{
                {meta::file::storageState, meta::encodeStorageState(state.storageState)},
                {meta::file::launchParams, meta::encodeLaunchParams(state.launchParams)},
                {meta::file::pins, meta::encodePins(state.pins)},
                {meta::file::instanceState, meta::encodeInstanceState(state.instanceState)},
                {meta::file::applied,
                 meta::encodeApplied(meta::appliedRoots(state), state.files[meta::file::applied])},
                {meta::file::resources, resourcesFromFields(state)}};
            for (const auto &[name, bytes] : written.asKeyValueRange()) {
                if (!state.files.contains(name))
                    continue;
                ++compared;
                const QByteArray &stored = files[u"meta-state/"_s + name];
                if (format < 5 && (name == meta::file::resources || name == meta::file::applied))
                    QVERIFY2(isWithin(state.files[name], yaml::readRecord(bytes).value()), bytes.constData());
                else
                    QCOMPARE(bytes.split('\n'), stored.split('\n'));
            }
            QVERIFY(state.lineage.isEmpty() ||
                    meta::encode(state.lineage) == state.files[meta::file::lineage][u"builds"_s]);
        }
        QCOMPARE_GE(compared, 4);
    }
};

CSIS_TEST_MAIN(ReleasedFormatsTest)
#include "tst_releasedformats.moc"
