// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagemodule.h"

#include "core/aws/settingstable.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QString groupsComment(const StorageView &storage)
{
    const bool byReference = std::ranges::any_of(storage.groups, &identity::GroupIdentity::byReference);
    return u"allowed groups: %1 (%2); public_read=%3; requested state: %4"_s.arg(
        storage.allowedGroups.join(u", "_s),
        byReference ? u"gids read from the identity root's state"_s : u"gids as declared"_s,
        storage.publicRead ? u"true"_s : u"false"_s, storage.state);
}

} // namespace

terraform::EmittedFile storageFile(const StorageRootView &root, const StorageView &storage)
{
    const QString path = root.place.path(u"-storage-%1.tf"_s.arg(storage.label));
    terraform::Sources sources;
    hcl::Body file;
    const int self = sources.of(storage.ref(), u"name"_s);
    const int type = sources.of(storage.ref(), u"type"_s);
    const int state = sources.of(storage.ref(), u"state"_s);
    if (!isLive(root, storage)) {
        file.comment(u"Storage %1 is %2: its call is gone from %3, and the record remembers it."_s.arg(
                         storage.name, storage.state, root.builder.name),
                     {self, type, state});
        return terraform::emittedFile(path, hcl::write(file), sources);
    }
    file.comment(u"Module call for storage %1, by cs-image-system (%2)"_s.arg(storage.name, root.builder.name),
                 {self, type, state});
    if (!storage.allowedGroups.isEmpty()) {
        file.comment(groupsComment(storage), sources.of({storage.key(u"groups"_s), storage.key(u"public_read"_s),
                                                         storage.key(u"state"_s), storage.key(u"type"_s)}));
    }
    hcl::Body &module = file.block("module", {u"storage_"_s + storage.label}, {self, type, state});
    module.attribute("source", root.moduleSource,
                     sources.of({{terraform::settingsRef(), u"module_source_base"_s}, {root.builder, u"type"_s}}));
    module.attribute("providers",
                     hcl::Value::map({{u"aws"_s, hcl::Expression("aws." + root.alias.toUtf8()), true}},
                                     hcl::Layout::OneLine),
                     sources.of(terraform::SourceList{{root.builder, u"name"_s}}));
    writeArguments(storageSettings(root.kind), {root, storage}, module, sources);
    hcl::Body &output = file.block("output", {u"storage_"_s + storage.label}, {self, type, state});
    output.attribute("value", hcl::Expression("module.storage_" + storage.label.toUtf8()));
    output.attribute("description", u"Outputs of storage %1 for remote-state consumers"_s.arg(storage.name));
    return terraform::emittedFile(path, hcl::write(file), sources);
}

} // namespace csis::aws
