// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/leftover.h"
#include "core/config/configuration.h"
#include "core/gate/guards.h"
#include "core/lifecycle/emission.h"
#include "core/meta/records.h"

#include <memory>

namespace csis::lifecycle {

/// The lifecycles, in the order they always run.
enum class Lifecycle { Identity, Storage, BaseImage, InstanceImage, Release, Retention };

QString lifecycleName(Lifecycle lifecycle);
/// By name or alias, any case; Error "lifecycle.unknown" with the exact text of the command line.
Result<Lifecycle> lifecycleByName(const QString &name);
QList<Lifecycle> allLifecycles();

enum class ApplyOutcome { NotAttempted, NoScript, StaleScriptSkipped, Skipped, DryRun, Failed, Executed };
QString outcomeName(ApplyOutcome outcome); ///< as the summary and the journal have it

struct RunOptions {
    QList<Lifecycle> lifecycles;
    QString runId;
    bool dryRun = true;
    bool commit = false;
    QStringList only;         ///< bake surface; "none" bakes nothing
    QString onlyRuntime;
    QString applyRuntime;
    QStringList overlays;     ///< resolved, carried by runner scripts
    QStringList undeclared;
    QStringList migrateState; ///< roots whose state this run moves
    QList<gate::GuardSanction> allowedChanges; ///< --allow-change
    QMap<QString, QString> aliases; ///< drawn from the pool for machines that this run launches, by instance
    QStringList givenUp;      ///< ephemeral machines that are torn down without being verified again
    QMap<QString, QString> stoppedTypes; ///< see aws::Scope
    bool noMove = false;      ///< --no-move
    int allowRemovals = 0;    ///< --allow-removals
    bool redeploy = false;    ///< --redeploy
    QStringList restoredUsers; ///< --restore-access
    QMap<model::ItemRef, aws::Leftover> leftovers;
    /// What proveRemovals() found. A run always sets it. A preview reads no history, and assumes that there is proof.
    std::optional<QMap<model::ItemRef, QString>> proofs;
    QStringList onlyBuilders = {}; ///< --only-builder, by their own names

    /// Whether some runtimes or builders are left out.
    bool isScoped() const { return !onlyRuntime.isEmpty() || !applyRuntime.isEmpty() || !onlyBuilders.isEmpty(); }
};

/// One lifecycle of the emission.
struct LifecycleEmission {
    Lifecycle lifecycle = Lifecycle::Storage;
    QString folder;        ///< "generated/storage"
    QString runnerScript;  ///< path of run-<lifecycle>.sh relative to the root, empty when nothing was deferred
    int deferredCommands = 0;
    QString error;         ///< why it failed, empty when it was generated
};

using DeclaredLaunches = QMap<QString, meta::LaunchParameters>; ///< by instance

/// All that a run would write, and the commands it would run. A value: the same input gives the same bytes.
struct Emission {
    QList<EmittedFile> files; ///< generated/ and the records that generation itself writes, sorted by path
    QStringList ownedFolders; ///< folders below generated/ that this emission replaces whole
    QList<LifecycleEmission> lifecycles;
    QList<Root> roots; ///< in the order they run
    QList<Diagnostic> diagnostics; ///< notes and refusals of generation
    QStringList notes;
    /// Instance launch parameters as declared now.
    DeclaredLaunches launchParams;
    /// Pins that a real run binds at generation.
    QMap<QString, QString> firstBinds;

    const EmittedFile *file(const QString &path) const;
};

/// Generates again and again: text whose reasons did not change is taken from memory, and shared. Not to be used by two
/// threads at once.
class Emitter
{
public:
    Emitter();
    ~Emitter();
    Emitter(const Emitter &) = delete;
    Emitter &operator=(const Emitter &) = delete;

    /// The same as emitTree gives, byte for byte.
    Emission emit(const config::Configuration &configuration, const meta::MetaState &meta, const RunOptions &options);

private:
    std::unique_ptr<class ItemCache> m_memory;
};

/// The one generator: preview, generate and run all call it.
Emission emitTree(const config::Configuration &configuration, const meta::MetaState &meta, const RunOptions &options);

/// run-summary.json: pretty JSON, two spaces, sorted keys, final newline.
struct Summary {
    QString runId;
    QStringList requested;
    bool dryRun = true;
    bool ok = false;
    QStringList validationErrors;
    struct Part {
        QString lifecycle;
        QString status; ///< generated, failed, skipped, not-run
        QString runnerScript; ///< absolute, empty is null
        int deferredCommands = 0;
        QString error;
    };
    QList<Part> lifecycles;
    QMap<QString, ApplyOutcome> apply; ///< by lifecycle
    QString metaStateCommit;
    QString error;
    QStringList overlays;
    QStringList undeclared;
    QMap<QString, int> state; ///< of the state query: missing, foreign, changed, stale, unavailable, hard; empty: not asked
    QMap<QString, QString> bakePlan; ///< <series>@<runtime> -> what is to be done about its build
    QStringList waiting; ///< roots that read a root not yet applied
};
QByteArray encodeSummary(const Summary &summary);

} // namespace csis::lifecycle
