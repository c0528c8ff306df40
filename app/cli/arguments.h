// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"
#include "app/cli/completewords.h"

#include <QString>
#include <QStringList>

#include <expected>

namespace csis::cli {

enum class Verb {
    Validate,
    Generate,
    Run,
    BuildAll,
    Plan,
    Apply,
    GatePlan,
    ApplyCheck,
    Materialize,
    Encrypt,
    Decrypt,
    Reencrypt,
    Mask,
    PublicSafe,
    Sandbox,
    StateMigration,
    Stateless,
    Schema,
    Rules,
    Explain,
    ConfigDrift,
    Completion,
    CompleteWords,
    Preflight,
    Unmount,
    Verify,
    Forget,
    State,
    Upgrade,
    Release,
    Dispose,
};

/// The command line as values. Commands read what is theirs.
struct Arguments {
    Verb verb = Verb::Validate;
    std::shared_ptr<Command> command; ///< set instead of `verb` for a command that declares its own options

    // global
    QString rootDir;
    bool verbose = false;
    bool dryRun = true;
    bool dryRunRequested = false; ///< --dry-run was given, and is not just the default
    bool json = false;
    QStringList overlays;
    QStringList undeclare;
    bool locked = false;
    bool baseOnly = false;

    // run, generate
    QStringList lifecycles;
    bool all = false;
    bool apply = true;
    bool commit = false;
    bool stateQuery = true;
    bool ask = false;
    bool noTool = false;
    QStringList only;
    QString onlyRuntime;
    QString applyRuntime;
    QStringList forceBake;
    bool allowUnscopedBakes = false;
    QStringList migrateState;
    QStringList allowChange;
    QString events;
    QString until;
    QString target = QStringLiteral("cloud");
    bool move = false;
    bool noMove = false;
    int allowRemovals = 0;
    bool upgradeProviders = false;

    // gate-plan
    QString planJson;
    QString planFile;
    QString tool = QStringLiteral("tofu");
    QStringList allowDestroy;
    QStringList allowDestroyFrom;
    QStringList requireUnmounted;
    QString report;
    QString savePlanJson;
    QString guards;
    bool explain = false;

    // apply-check
    QString lifecycle;
    QString configRoot;
    QString root;
    QStringList rootAliases;

    // materialize SOURCE DEST
    QString source;
    QString destination;

    // encrypt, decrypt, reencrypt, mask
    QString value;
    bool hasValue = false;
    QStringList files;
    QStringList fields;
    bool showOnly = false;
    int shortest = 8;

    // public-safe
    bool staged = false;
    QString tree;
    QString configFile;

    // state-migration ACTION
    QString workspace;
    QString run;
    QString backendConfig;
    QString location;

    // stateless ACTION
    QStringList operands; ///< ROOT; of mv OLD NEW [ROOT]; of import-state STATE [ROOT]
    QString estate;
    QString approvalOut;
    QString approved;
    QString outputs;
    bool detailedExit = false;
    bool yes = false;
    QString undeclared = QStringLiteral("delete");
    QStringList adopt;
    QStringList variables;
    QStringList variableFiles;

    // schema [KIND], rules [ID], explain ITEM[.key], completion SHELL; validate --format
    QString schemaKind;
    QString format;
    QString rule;
    QString item;
    QString shell;

    // complete-words: asked by the scripts of `completion`
    Wish wish;

    // validate, preflight
    bool account = false;
    bool refresh = false;
    bool strict = false;

    // unmount WHAT, verify WHAT NAME, forget WHAT NAME, upgrade KIND NAME, release NAME
    QString what;
    QString name;
    QString storage;
    QString mountPoint;
    QString workdir;
    bool confirm = false;
    QString expectBuild;
    bool recordOnly = false;
    int sessionTimeout = 0; ///< seconds; 0: the command's own
    QString to;
    QString runtime;
    QStringList builds;
    bool retention = false;
    QString build;
    QString model;
    QString note;

    // state ACTION
    bool images = true;
    bool storages = true;

    // sandbox, state-migration, state
    QString action;
    int timeout = 60;
};

/// What to print and the exit code when the command line asked for help or was wrong.
struct EarlyExit {
    int code = 0;
    QString out;
    QString err;
};

std::expected<Arguments, EarlyExit> parseArguments(int argc, char **argv);

} // namespace csis::cli
