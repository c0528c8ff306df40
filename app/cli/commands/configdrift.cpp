// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Whether what lies under generated/ is what the configuration makes now. Writes nothing and starts nothing.
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "core/base/linediff.h"
#include "core/lifecycle/ondisk.h"
#include "core/rules/rules.h"
#include "core/secrets/identities.h"
#include "workers/files/storedfiles.h"
#include "workers/files/system.h"
#include "workers/process/hints.h"
#include "workers/runs/events.h"
#include "workers/runs/target.h"
#include "workers/runs/tree.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

using lifecycle::ComparedFile;
using lifecycle::FileState;

constexpr int behindCode = 1;
constexpr int unknownCode = 2;

// As a run calls it.
QString stateWord(FileState state)
{
    switch (state) {
    case FileState::Same: return u"same"_s;
    case FileState::New: return u"new"_s;
    case FileState::Changed: return u"changed"_s;
    case FileState::Gone: return u"removed"_s;
    case FileState::Unknown: return u"unknown"_s;
    }
    return {};
}

QStringList linesOf(const QByteArray &bytes)
{
    if (bytes.isEmpty())
        return {};
    return QString::fromUtf8(bytes.endsWith('\n') ? bytes.chopped(1) : bytes).split(u'\n');
}

// What `generate` would do to a file, as `patch` reads it.
QString patchOf(const ComparedFile &file)
{
    const QString nothing = u"/dev/null"_s;
    return u"--- %1\n+++ %2\n"_s.arg(file.state == FileState::New ? nothing : u"a/"_s + file.path,
                                     file.state == FileState::Gone ? nothing : u"b/"_s + file.path)
        + unifiedDiff(linesOf(file.disk), linesOf(file.bytes));
}

int cannotTell(const GlobalOptions &global, const QStringList &reasons)
{
    if (global.json)
        printJson(QJsonObject{{u"verdict"_s, u"unknown"_s}, {u"errors"_s, QJsonArray::fromStringList(reasons)}});
    for (const QString &reason : reasons)
        complain(u"config-drift: "_s + reason);
    return unknownCode;
}

// Encrypted values are written as they stand, so no identity is needed to tell what would be written.
QStringList blocking(const QList<Diagnostic> &found)
{
    QStringList lines;
    for (const Diagnostic &one : found) {
        if (one.severity == Severity::Error && !secrets::isAboutIdentities(one.id))
            lines.append(formatDiagnostic(one));
    }
    return lines;
}

class ConfigDriftCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"config-drift", "Check that the generated files are up to date", CommandGroup::Scripts, DryRun::readOnly(),
                {Globals::Project | Globals::Json}};
    }

    int execute(const GlobalOptions &global) override
    {
        const QString root = treeRoot(global);
        const Result<runs::LoadedTree> tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (!tree)
            return cannotTell(global, {tree.error().message});
        if (!tree->configuration)
            return cannotTell(global, blocking(tree->diagnostics) + QStringList{tr("cannot read the project")});
        const config::Configuration &configuration = *tree->configuration;
        QStringList faults = blocking(tree->diagnostics);
        if (faults.isEmpty())
            faults = blocking(rules::validate({configuration, tree->meta, true, tree->stateReport, {}}));
        if (!faults.isEmpty())
            return cannotTell(global, faults + QStringList{tr("the configuration has errors; run `%1`").arg(mention(Remedies::validate()))});

        lifecycle::RunOptions options;
        options.lifecycles = lifecycle::allLifecycles();
        options.overlays = overlayPaths(global);
        options.undeclared = global.undeclare;
        const config::ConfigurationPtr emitted = runs::configurationForTarget(*tree);
        const lifecycle::Emission emission = lifecycle::emitTree(*emitted, tree->meta, options);
        faults = blocking(emission.diagnostics);
        for (const lifecycle::LifecycleEmission &one : emission.lifecycles) {
            if (!one.error.isEmpty())
                faults.append(one.error);
        }
        if (!faults.isEmpty())
            return cannotTell(global, faults);

        const QString folder = emitted->settings.generationDirectory;
        const lifecycle::OnDisk stored = files::storedFiles(root, {folder});
        if (!stored.unreadable.isEmpty())
            return cannotTell(global, stored.unreadable.values());
        if (stored.files.isEmpty())
            return cannotTell(global, {tr("%1/ is empty; run `%2`").arg(folder, process::hints().command({u"generate"_s}))});
        const QList<ComparedFile> behind = lifecycle::driftBelow(folder, emission, stored.files);
        if (global.json) {
            QJsonArray list;
            for (const ComparedFile &file : behind)
                list.append(QJsonObject{{u"path"_s, file.path}, {u"state"_s, stateWord(file.state)}, {u"diff"_s, patchOf(file)}});
            printJson(QJsonObject{{u"verdict"_s, behind.isEmpty() ? u"current"_s : u"behind"_s}, {u"folder"_s, folder}, {u"files"_s, list}});
        } else if (behind.isEmpty()) {
            printLine(tr("%1/ is up to date.").arg(folder));
        } else {
            for (const ComparedFile &file : behind)
                print(patchOf(file));
        }
        if (behind.isEmpty())
            return 0;
        for (const ComparedFile &file : behind)
            complain(u"config-drift: %1 %2"_s.arg(stateWord(file.state), file.path));
        complain(u"config-drift: "_s + tr("%1 file(s) under %2/ are out of date; run `%3`")
                                        .arg(QString::number(behind.size()), folder, process::hints().command({u"generate"_s})));
        return behindCode;
    }
};

const RegisterCommand<ConfigDriftCommand> registerConfigDrift;

} // namespace
} // namespace csis::cli
