// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/sandboxrecords.h"

#include "core/meta/applied.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {

SplitRecords splitSandboxRecords(const meta::MetaState &meta, const QSet<QString> &sandboxRuns)
{
    using yaml::Record;
    SplitRecords split;
    const auto divide = [&](QLatin1StringView name, const QString &section,
                            const std::function<bool(const QString &, const Record &)> &isSandbox) {
        Record file = meta.files.value(name);
        Record real = file[section].isList() ? Record(Record::List{}) : Record(Record::Map{});
        Record sandbox;
        for (const auto &[key, entry] : file[section].map())
            (isSandbox(key, entry) ? sandbox : real).set(key, entry);
        for (const Record &entry : file[section].list())
            (isSandbox({}, entry) ? sandbox : real).append(entry);
        if (sandbox.isNull())
            return;
        file.set(section, real);
        split.real.insert(name, yaml::writeRecord(file));
        split.sandbox.insert(name, yaml::writeRecord(Record::Map{{section, sandbox}}));
    };
    const auto byRun = [&](const QString &, const Record &entry) {
        return sandboxRuns.contains(entry[u"run"_s].text());
    };
    const auto byLaunch = [&](const QString &name, const Record &) {
        return sandboxRuns.contains(meta.launchParams.value(name).launchedRun);
    };

    QSet<QString> storageRoots;
    QSet<QString> realRoots;
    divide(meta::file::storageState, u"storages"_s, [&](const QString &, const Record &entry) {
        const Record::List &history = entry[u"history"_s].list();
        const bool isSandbox = !history.empty() && std::ranges::all_of(history, [&](const Record &step) {
            return byRun({}, step);
        });
        const QString root = entry[u"facts"_s][u"builder"_s].text();
        storageRoots.insert(root);
        if (!isSandbox)
            realRoots.insert(root);
        return isSandbox;
    });
    divide(meta::file::launchParams, u"instances"_s, byLaunch);
    divide(meta::file::instanceState, u"instances"_s, byLaunch);
    divide(meta::file::verifications, u"verifications"_s, byRun);
    divide(meta::file::imageTests, u"builds"_s, byRun);
    const bool hasRealInstances =
        std::ranges::any_of(meta.launchParams, [&](const meta::LaunchParameters &launch) {
            return launch.launched && !sandboxRuns.contains(launch.launchedRun);
        });
    divide(meta::file::applied, u"roots"_s, [&](const QString &root, const Record &entry) {
        const bool isSandbox = byRun(root, entry);
        if (isSandbox && (storageRoots.contains(root) ? !realRoots.contains(root) : !hasRealInstances))
            split.roots.append(root);
        return isSandbox;
    });
    return split;
}

} // namespace csis::operations
