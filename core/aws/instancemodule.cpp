// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/instancemodule.h"

#include "core/aws/launchscript.h"
#include "core/aws/settingstable.h"
#include "core/base/text.h"
#include "core/secrets/markers.h"
#include "core/secrets/references.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

terraform::EmittedFile moduleFile(const InstanceCall &call)
{
    const InstanceRootView &root = call.root;
    const InstanceView &instance = call.item;
    terraform::Sources sources;
    const hcl::Origins self = sources.of({instance.key(u"name"_s), instance.key(u"type"_s)});
    const hcl::Expression provider("aws." + root.alias.toUtf8());
    hcl::Body file;
    file.comment(u"Module call for instance %1, by cs-image-system (%2)"_s.arg(instance.name, root.builder.name), self);
    file.comment(u"owning group: %1 (by image %2); launch parameters stay as launched"_s.arg(
                     instance.group.isEmpty() ? u"none"_s : instance.group, instance.image),
                 sources.of(groupSources(instance)));
    hcl::Body &module = file.block("module", {u"instance_"_s + instance.label}, self);
    module.attribute("source", root.moduleSource,
                     sources.of({{terraform::settingsRef(), u"module_source_base"_s}, {root.builder, u"type"_s}}));
    module.attribute("providers", hcl::Value::map({{u"aws"_s, provider, true}}, hcl::Layout::OneLine),
                     {sources.of(root.builder, u"name"_s)});
    if (instance.ephemeral)
        module.attribute("count", hcl::Expression("var.ephemeral_present ? 1 : 0"), {sources.of(instance.ref(), u"ephemeral"_s)});
    writeArguments(instanceSettings(), call, module, sources);
    if (const StockImage *stock = instance.unresolvedStock(); stock && !stock->ssmParameter.isEmpty()) {
        hcl::Body &lookup = file.block("data", {u"aws_ssm_parameter"_s, u"ami_"_s + instance.label}, sources.of(stock->sources));
        lookup.attribute("provider", provider, self);
        lookup.attribute("name", stock->ssmParameter);
    }
    if (!instance.zone.isEmpty()) {
        hcl::Body &subnet = file.block("data", {u"aws_subnet"_s, u"zone_"_s + instance.label}, sources.of({root.runtime.key(u"networking"_s), instance.key(u"availability_zone"_s)}));
        subnet.attribute("provider", provider, self);
        subnet.attribute("default_for_az", true);
        subnet.attribute("availability_zone", instance.zone);
    }
    return terraform::emittedFile(root.place.path(u"-instance-%1.tf"_s.arg(instance.label)), hcl::write(file), sources);
}

} // namespace

InstanceFiles instanceFiles(const InstanceRootView &root, const InstanceView &instance)
{
    const LaunchScript script = LaunchScript::of(root, instance);
    const bool isTooLarge = instance.isKept() && script.needsCompression() && !(root.canCompress && script.fits());
    InstanceFiles files;
    files.userData = script.file;
    files.module = moduleFile({root, instance, !secrets::markersIn(QByteArrayView(files.userData.bytes)).isEmpty(), script.needsCompression() && !isTooLarge, script.program});
    files.program = script.program;
    // The digest is committed, so it must not confirm a guess at an encrypted value.
    files.userDataSha256 = sha256Hex(script.file.bytes);
    if (root.refersToSecrets) {
        files.secrets = secrets::replaceWithReferences(files.userData.bytes, "secrets");
        files.secrets.insert(secrets::replaceWithReferences(files.module.bytes, "local.sensitive"));
    }
    // A running instance never reads its script again, but the module would reject the size and block the whole root module.
    if (isTooLarge) {
        terraform::TextBuilder text;
        text.line(u"#!/bin/sh\necho 'csis-launch: FAILED: the launch script exceeds 16 KB' >&2\nexit 1"_s, {instance.key(u"userdata"_s)});
        files.userData = text.file(files.userData.path);
    }
    return files;
}

} // namespace csis::aws
