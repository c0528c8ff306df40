// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/aws/modulestate.h"
#include "core/aws/reconciler.h"
#include "core/aws/storageviews.h"
#include "core/base/settingchange.h"

namespace csis::aws {

/// What the module call of one instance or storage is generated from.
template<typename Root, typename Item> struct ModuleCall
{
    const Root &root;
    const Item &item;
    bool hasSecrets = false;   ///< the launch script has encrypted values
    bool isCompressed = false; ///< the launch script
    const ReconcilerProgram *program = nullptr;
};
using InstanceCall = ModuleCall<InstanceRootView, InstanceView>;
using StorageCall = ModuleCall<StorageRootView, StorageView>;

/// A setting that an apply records in meta-state, and that the list of pending changes compares with the
/// YAML.
template<typename Call> struct Tracked
{
    QString key = {}; ///< in the YAML and in meta-state; by default that of its row
    /// By default the row's argument. Empty if the configuration leaves the value open.
    std::function<QString(const Call &)> declared = {};
    /// Where states and plans have exactly this value: see ModuleState::at().
    QString attribute = {};
    /// Derives it from a state. With neither this nor `attribute`, a complete apply records the declared
    /// value.
    std::function<QString(const ModuleState &)> read = {};
    /// What else it changes in a plan, as prefixes of such paths. "tags.KEY" is that tag on any resource.
    QStringList plan = {};
    Consequence consequence = Consequence::InPlace;
    /// Limits the consequence to one direction. The other is in place.
    bool (*when)(const QString &before, const QString &after) = nullptr;
    /// Whether AWS keeps its value, because `declared` is only what a new resource would get.
    std::function<bool(const Call &)> isLeftAlone = {};
    bool checksDrift = false; ///< core/live reads it from AWS under the same key
    /// It is recorded only if it is set, so the records of versions that lacked it are complete.
    bool isOptional = false;
    /// Whether the state does not show the value, so that `read` is skipped.
    std::function<bool(const Call &)> isUnreadable = {};
};

/// One row of the table of settings.
template<typename Call> struct Setting
{
    QString key;                                   ///< the YAML key that asks for it
    QByteArray variable;                           ///< of the module; empty for a row that is only tracked
    std::function<hcl::Value(const Call &)> value; ///< a null value omits the argument
    /// The keys that decide the value, the most specific last. By default the item's own `key`.
    std::function<terraform::SourceList(const Call &)> sources = {};
    /// Launch parameters, tags and what is inside an instance have records of their own.
    QList<Tracked<Call>> tracked = {};
    QString moduleDefault = {}; ///< in effect if the argument is omitted
};

/// The rows of a module, in the order of the generated arguments.
const QList<Setting<InstanceCall>> &instanceSettings();
const QList<Setting<StorageCall>> &storageSettings(model::StorageKind kind);

/// The keys that decide a tracked setting, the most specific last.
template<typename Call>
terraform::SourceList sourcesOf(const Setting<Call> &row, const Tracked<Call> &tracked, const Call &call)
{
    return (row.sources ? row.sources(call) : terraform::SourceList()) << call.item.key(tracked.key);
}

template<typename Call>
void writeArguments(const QList<Setting<Call>> &rows, const Call &call, hcl::Body &module,
                    terraform::Sources &sources)
{
    for (const Setting<Call> &row : rows) {
        if (hcl::Value value = row.variable.isEmpty() ? hcl::Value() : row.value(call); !value.isNull())
            module.attribute(row.variable, std::move(value),
                             row.sources ? sources.of(row.sources(call))
                                         : hcl::Origins{sources.of(call.item.ref(), row.key)});
    }
}

} // namespace csis::aws
