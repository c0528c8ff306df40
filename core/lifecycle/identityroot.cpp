// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/identityroot.h"

#include "core/base/text.h"
#include "core/identity/serverregistry.h"
#include "core/lifecycle/sandboxed.h"
#include "core/terraform/backendstateless.h"

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

// Depends on the name alone, so that adding a group changes no other GID.
int simulatedGid(const QString &group)
{
    constexpr int first = 100000;
    constexpr int hexDigits = 6;
    constexpr int hexadecimal = 16;
    return first + sha256Hex(group.toUtf8()).first(hexDigits).toInt(nullptr, hexadecimal);
}

void writeSimulatedGids(hcl::Body &file, const QStringList &groups, const hcl::Origins &origins)
{
    QList<hcl::MapEntry> gids;
    for (const QString &group : groups)
        gids.append({group, simulatedGid(group)});
    file.comment(u"Simulated GIDs: the sandbox does not contact Okta."_s, origins);
    file.block("output", {u"group_gids"_s}, origins)
        .attribute("value", hcl::Value::map(std::move(gids), hcl::Layout::Lines));
}

void writeGidLookup(hcl::Body &file, const model::Builder &builder, const QStringList &groups,
                    const hcl::Origins &origins)
{
    const yaml::Node registry = builder.node.find(u"server_registry");
    hcl::Body &lookup = file.block("data", {u"external"_s, u"group_gids"_s}, origins);
    lookup.attribute("program",
                     hcl::Value::texts({terraform::systemProgram(), u"identity"_s, u"export-gids"_s}));
    lookup.attribute("query", hcl::Value::map({{u"api_host"_s, registry.find(u"api_host").text(), true},
                                               {u"groups"_s, groups.join(u','), true},
                                               {u"identity_type"_s, u"okta"_s, true},
                                               {u"team"_s, registry.find(u"team").text(), true}},
                                              hcl::Layout::Lines));
    file.block("output", {u"group_gids"_s}, origins)
        .attribute(
            "value",
            hcl::Expression("{ for name, gid in data.external.group_gids.result : name => tonumber(gid) }"));
}

terraform::GatedRoot gatedRoot(const aws::Scope &scope, const model::Builder &builder,
                               const terraform::Workspace &head)
{
    terraform::GatedRoot gated;
    aws::setTool(gated, scope.configuration, builder);
    aws::setState(gated, scope, head);
    gated.mayApply = scope.configuration.settings.config.applyIdentity.allows(builder.name, {});
    gated.applySources = {{terraform::settingsRef(), u"apply_identity"_s}};
    gated.applyKey = u"identity"_s;
    gated.root = builder.name;
    gated.overlays = scope.overlays;
    gated.backendSources = head.binding().sources;
    return gated;
}

} // namespace

std::optional<terraform::RootResult> identityRoot(const aws::Scope &scope, const model::Builder &builder)
{
    // It belongs to no runtime, so a run of one runtime leaves it out.
    if (!identity::hasIdentityRoot(builder) || !scope.includes(builder, {}))
        return std::nullopt;
    const config::Configuration &configuration = scope.configuration;
    terraform::RootResult result;
    result.sources = {{builder.ref(), u"name"_s}, {builder.ref(), u"server_registry"_s}};
    QStringList groups;
    for (const model::Group &group : configuration.groups) {
        if (group.type == builder.name && !group.gid) {
            groups.append(group.name);
            result.sources += {{group.ref(), u"name"_s}, {group.ref(), u"type"_s}, {group.ref(), u"gid"_s}};
        }
    }
    groups.sort();
    const aws::Place place = aws::placeOf(configuration, u"identity"_s, builder.name, u"group-generation"_s);
    result.head = {builder.name, place.folder, configuration.settings.config.useStateBackends};
    result.head.bind(terraform::bindWorkspace(configuration, builder, nullptr));
    std::optional<terraform::EmittedFile> backend = result.head.backendFile(place.path(u".tfbackend.hcl"_s));
    // Validation reports a root module that reads GIDs from a builder without a state.
    if (groups.isEmpty() || !backend || !terraform::estateAt(result.head.location()).isEmpty())
        return std::nullopt;

    const bool isSandbox = place.folder.startsWith(sandboxFolder);
    if (!isSandbox)
        result.head.requireProvider({u"external"_s, u"hashicorp/external"_s, {}, result.sources, {}});
    terraform::Sources sources;
    hcl::Body file;
    const hcl::Origins origins = sources.of(result.sources);
    file.comment(u"GIDs of Okta groups, by cs-image-system (%1)"_s.arg(builder.name), origins);
    result.head.write(file, sources);
    if (isSandbox)
        writeSimulatedGids(file, groups, origins);
    else
        writeGidLookup(file, builder, groups, origins);
    result.files = {*backend, terraform::emittedFile(place.path(u".tf"_s), hcl::write(file), sources)};
    for (terraform::EmittedFile &one : result.files)
        terraform::coverFile(one, result.sources);

    terraform::GatedRoot gated = gatedRoot(scope, builder, result.head);
    gated.backendFile = place.stem() + u".tfbackend.hcl"_s;
    result.deferred = terraform::gatedSequence(gated);
    aws::finish(result, place, {}, gated, scope.dryRun);
    return result;
}

} // namespace csis::lifecycle
