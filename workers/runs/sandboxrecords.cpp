// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/sandboxrecords.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/meta/applied.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Only a state with the lineage that the sandbox run recorded is the sandbox's.
QStringList localSandboxStates(const QDir &project, const meta::MetaState &meta, const QStringList &roots)
{
    QStringList paths;
    for (const QString &root : roots) {
        const QString location = meta.stateLocations[u"workspaces"_s][root][u"location"_s].text();
        const QString path = project.filePath(location.section(u"local://"_s, 1));
        const Result<lifecycle::RootState> state = lifecycle::readRootState(contentsOf(path));
        if (state && !state->lineage.isEmpty() &&
            state->lineage == meta::appliedRoots(meta).value(root).lineage)
            paths.append(path);
    }
    return paths;
}

} // namespace

operations::SplitRecords findSandboxRecords(const QString &root)
{
    QSet<QString> runs;
    const QDir folder(root + u"/.csis/runs"_s);
    for (const QString &run : folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QFile events(folder.filePath(run + u"/events.jsonl"_s));
        if (events.open(QIODevice::ReadOnly) &&
            QJsonDocument::fromJson(events.readLine())["target"_L1]["kind"_L1].toString() == "sandbox"_L1)
            runs.insert(run);
    }
    return runs.isEmpty()
               ? operations::SplitRecords()
               : operations::splitSandboxRecords(readRecords(root, nullptr, Target::Cloud).state, runs);
}

CommandAnswer moveSandboxRecords(const QString &root)
{
    const Result<RecordStore> store = RecordStore::take(root, Target::Cloud);
    if (!store)
        return refusal(store.error());
    const meta::Read records = store->read();
    if (hasErrors(records.diagnostics))
        return refusal(records.diagnostics.first().message);
    const operations::SplitRecords split = findSandboxRecords(root);
    if (split.sandbox.isEmpty())
        return {0, {tr("meta-state has no records from sandbox runs.")}, {}};

    const QDir project(root);
    const QString backup = project.filePath(u".csis/moved-records/"_s + runId(files::SystemClock().now()));
    const bool sandboxIsUnused =
        meta::appliedRoots(readRecords(root, nullptr, Target::Sandbox).state).isEmpty();
    QMap<QString, QByteArray> copies;
    const auto keep = [&](const QString &path, const QByteArray &original, const QByteArray &forSandbox) {
        copies.insert(backup + u'/' + path, original);
        if (sandboxIsUnused)
            copies.insert(project.filePath(targetPath(Target::Sandbox, path)), forSandbox);
    };
    for (const auto &[name, bytes] : split.sandbox.asKeyValueRange())
        keep(u"meta-state/"_s + name, contentsOf(project.filePath(u"meta-state/"_s + name)), bytes);
    const QStringList states = localSandboxStates(project, records.state, split.roots);
    for (const QString &path : states)
        keep(u"state/"_s + QFileInfo(path).fileName(), contentsOf(path), contentsOf(path));

    for (const auto &[path, bytes] : copies.asKeyValueRange()) {
        if (const Result<void> written = files::replaceFile(path, bytes, {.mode = 0600}); !written)
            return refusal(written.error());
    }
    for (const QString &path : states) {
        if (!QFile::remove(path))
            return refusal(tr("Cannot move %1. Check the permissions of its directory.").arg(path));
    }
    for (const auto &[name, bytes] : split.real.asKeyValueRange()) {
        if (const RecordStore::Written written = store->write(name, bytes); !written.refused.isEmpty())
            return refusal(written.refused);
    }
    CommandAnswer answer{0,
                         {tr("Moved the sandbox's records out of %1. The original files are in %2.")
                              .arg(split.real.keys().join(u", "_s), backup)},
                         {}};
    if (states.size() < split.roots.size())
        answer.out.append(tr("States outside a local backend were not moved. Check them for sandbox "
                             "resources before a real run, and run `%1`.")
                              .arg(mention(Remedies::resetSandbox())));
    return answer;
}

} // namespace csis::runs
