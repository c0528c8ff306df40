// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/guardsfile.h"

#include "core/aws/addresses.h"
#include "core/aws/transitions.h"
#include "core/meta/applied.h"

using namespace Qt::StringLiterals;

namespace csis::lifecycle {

void Standing::add(const aws::StorageRootView &root, const aws::StorageView &storage)
{
    sources << storage.key(u"type"_s) << storage.key(u"name"_s) << storage.key(u"state"_s);
    if (storage.current == u"active"_s && !storage.recorded.retained && !storage.isRestoredInPlace && aws::isLive(root, storage))
        addresses.append(u"module.storage_"_s + storage.label + u'.' + aws::dataAddress(root.capability));
}

void Standing::add(const aws::InstanceView &instance, const meta::MetaState &meta)
{
    sources << instance.key(u"type"_s) << instance.key(u"name"_s) << instance.key(u"ephemeral"_s);
    const auto recorded = meta.launchParams.constFind(instance.name);
    if (recorded != meta.launchParams.constEnd() && recorded->launched && !recorded->ephemeral && !instance.ephemeral)
        addresses.append(instance.module() + u".aws_instance.this"_s);
}

EmittedFile guardsFile(const terraform::RootResult &result, const meta::MetaState &meta, const Standing &standing, const RunOptions &options,
                       const IntentReview &intent)
{
    const Root &root = result.root;
    gate::Guards guards;
    const meta::AppliedRoot applied = meta::appliedRoots(meta).value(root.name);
    guards.account = applied.account;
    // A copy of a state at a remote place begins a line of its own: the run that moves it asks for a clean plan instead.
    if (!options.migrateState.contains(root.name)) {
        guards.lineage = applied.lineage;
        guards.serial = applied.serial;
    }
    guards.revision = applied.revision;
    guards.unseen = applied.unseen;
    // A runner script has no other check.
    for (const Block &block : intent.blocks) {
        for (const model::ItemRef &item : block.id == "revoked"_L1 ? block.items : QList<model::ItemRef>())
            guards.unseen.insert(aws::moduleAddress(item), u"access was revoked which it gives back (`plan` names it)"_s);
    }
    guards.addresses = applied.addresses;
    guards.standing = standing.addresses;
    guards.standing.sort();
    guards.unmounts = result.unmounts;
    for (auto sanction = root.sanctions.begin(); sanction != root.sanctions.end(); ++sanction)
        guards.sanctions.append({sanction.key(), u"destroy"_s, sanction.value()});
    for (const terraform::AllowedRule &allowed : result.allowed)
        guards.sanctions.append({allowed.address, allowed.rule, allowed.reason});
    // AWS may have dropped what it had not finished creating. That held no data.
    for (const terraform::Sanction &unfinished : aws::unfinishedResources(meta, root.name)) {
        guards.sanctions.append({unfinished.address, u"recreate"_s, unfinished.reason});
        // A security group gets its rules after its creation, so the plan only completes that.
        if (unfinished.address.contains("aws_security_group."_L1)) {
            guards.sanctions.append({unfinished.address, u"ingress"_s, unfinished.reason});
            guards.sanctions.append({unfinished.address, u"egress"_s, unfinished.reason});
        }
    }
    guards.sanctions += options.allowedChanges;
    EmittedFile file{root.folder + u'/' + terraform::guardsFile(), gate::encodeGuards(guards), 0644, {}};
    terraform::coverFile(file, result.sources + standing.sources + result.guardSources
                                   + terraform::SourceList{{terraform::settingsRef(), u"gate_guards"_s}});
    return file;
}

} // namespace csis::lifecycle
