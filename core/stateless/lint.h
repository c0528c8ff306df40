// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/hcl/evaluate.h"
#include "core/stateless/blockgraph.h"
#include "core/stateless/movedblock.h"
#include "core/stateless/origins.h"
#include "core/stateless/policy.h"

#include <QSet>
#include <QStringList>

#include <functional>

namespace csis::stateless {

/// What the configuration shows about one resource block.
struct BlockFacts
{
    QSet<QString> written;            ///< paths of the arguments and nested blocks that are set, or may be
    QList<Diagnostic> ifPlanned;      ///< errors if a plan contains an instance of the block
    QList<Origin> parentOrigins = {}; ///< of the argument that names an untagged resource's parent
    QList<Origin> peerOrigins = {};
    QSet<QString> nonEmpty = {}; ///< paths of the arguments that start with literal text, whatever follows
};

struct Inspection
{
    QList<Diagnostic> findings;
    QList<Diagnostic> undecided;       ///< only a plan can decide these
    QHash<QString, BlockFacts> blocks; ///< by Address::declaration
    QSet<QString> sets;                ///< declarations of `count` whose instances are interchangeable
    QSet<QString> types;               ///< that have instances, or may have
    QSet<QString> triggers = {};       ///< "type.name" of the resources in any `replace_triggered_by`
    QList<MovedBlock> movedBlocks = {};
    QSet<QString> numericKeys = {}; ///< in the `from` of the moved blocks; see numericKeysOf()
    BlockGraph graph = {};
    bool hasEphemeralVariables = false; ///< in the root module
};

struct LintOptions
{
    bool hasRecords = false;
    bool strict = false; ///< reject untested types, and types whose removal would go unnoticed
    bool allowsUnrecorded = false;
    RecordOnly recordOnly = {};
    bool isGenerated = false; ///< a builder's root module, whose run controls OpenTofu's settings
};

/// Returns the files of a called module, or none if it is not installed. `key` is as in modules.json:
/// "network.subnets".
using ModuleLoader =
    std::function<QList<hcl::Syntax>(const QString &key, const QString &callerFile, const QString &source)>;

/// Checks a root module and the modules it calls, using the values of variables, locals and module arguments.
Inspection inspect(const QList<hcl::Syntax> &root, const hcl::Constant &variables,
                   const LintOptions &options = {}, const ModuleLoader &load = {});

} // namespace csis::stateless
