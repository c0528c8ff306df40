// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"
#include "core/live/account.h"
#include "core/meta/records.h"
#include "core/rules/silence.h"
#include "workers/runs/targetkind.h"

#include <QProcessEnvironment>

namespace csis::runs {

/// A tree as the commands need it: read from disk, loaded, its records beside it.
struct LoadedTree {
    config::ConfigurationPtr configuration;
    meta::MetaState meta;
    QList<Diagnostic> diagnostics; ///< of loading and of the records
    bool loads = false;
    QByteArray stateReport; ///< as the last state query left it
    /// The parsed documents by file, as they are written.
    QHash<QString, yaml::Document> documents;
    QMap<QString, QByteArray> texts; ///< the files of the tree
    std::shared_ptr<const config::RenderedTexts> rendered; ///< what templates made
    Target target = Target::Cloud; ///< whose meta-state `meta` is

    /// As the loader gave it, without its findings.
    config::Loaded loaded() const { return {configuration, {}, loads, documents, rendered, {}, {}}; }
};

struct TreeOptions {
    QString root;
    QStringList overlays;
    QStringList undeclare;
    Target target = defaultTarget();
    QMap<QString, QByteArray> edited = {}; ///< contents that take the place of those on disk
};

/// Where the project's modules are, if they are local.
QString moduleDirectory(const config::Configuration &configuration);

/// Reads and loads a tree. Errors: those of config::readTree.
Result<LoadedTree> loadTree(const TreeOptions &options, Clock::Instant started);
/// The same with the inactive overlays among its texts and documents, for commands that check or edit references.
Result<LoadedTree> loadWholeProject(const TreeOptions &options, Clock::Instant started);
/// The problems of those overlays.
QList<Diagnostic> validateInactiveOverlays(const TreeOptions &options, Clock::Instant started);
/// As loadTree(), for files that have been read already.
LoadedTree loadFiles(const config::SourceTree &source, const TreeOptions &options, Clock::Instant started);

struct Validated {
    QList<Diagnostic> found;    ///< sorted by file and place
    QList<rules::Silenced> silenced; ///< by comments of the tree; no errors
};

/// Every finding of a tree: of loading, of the rules and of the executables. `migrating`: the roots whose state the run
/// at hand moves. `account`: what the account answered, where it was asked.
Validated validateTree(const LoadedTree &tree, bool dryRun, const QProcessEnvironment &environment, const QStringList &migrating = {},
                       const live::AccountLook *account = nullptr);

/// The records as they stand on disk now. The findings are those of meta::read, and that of the disk for each file and
/// folder that is there and cannot be read. `configuration`: what it opened is read as its value here too.
meta::Read readRecords(const QString &root, const config::ConfigurationPtr &configuration = nullptr, Target target = defaultTarget());

} // namespace csis::runs
