// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What must hold of a tree before anything else can be said of it.
#include "core/config/loadstate.h"

#include "core/base/names.h"
#include "core/base/suggest.h"
#include "core/config/runtimes.h"
#include "core/config/say.h"
#include "core/model/internalports.h"
#include "core/model/registry.h"
#include "core/schema/binder.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

const QStringList &aliasesOf(const model::Item &item)
{
    return item.aliases;
}
template<class T> const QStringList &aliasesOf(const std::shared_ptr<T> &item)
{
    return item->aliases;
}

/// Within a list every alias and name stands for one entry.
template<class Items> void checkAliases(LoadState &state, const QString &key, Items &items)
{
    const auto itemOf = [](auto &entry) -> model::Item * {
        if constexpr (requires { entry->name; })
            return entry.get();
        else
            return &entry;
    };
    if (std::ranges::all_of(std::as_const(items), [&](const auto &entry) { return aliasesOf(entry).isEmpty(); }))
        return;
    QHash<QString, const model::Item *> taken;
    for (auto &entry : items)
        taken.insert(itemOf(entry)->name, itemOf(entry));
    for (auto &entry : items) {
        model::Item *const item = itemOf(entry);
        if (item->aliases.isEmpty())
            continue;
        QStringList kept;
        for (const QString &alias : std::as_const(item->aliases)) {
            const QString name = safeName(alias);
            if (name == item->name || name.isEmpty())
                continue;
            if (const model::Item *other = taken.value(name); other && other != item) {
                yaml::Node at;
                const QList<yaml::Node> aliases = item->node.find(u"aliases").items();
                for (const yaml::Node &candidate : aliases) {
                    if (candidate.text() == alias)
                        at = candidate;
                }
                state.report(u"names.alias-taken"_s, Severity::Error,
                             Say::tr("Instance Alias Collision: '%1' is already in use for %2_model! It refers to '%3', so choose another alias.")
                                 .arg(alias, model::className(key), other->name),
                             at.isMissing() ? Location{item->file, namePlace(item->node)} : item->placeOf(at),
                             {{{other->file, namePlace(other->node)}, Say::tr("in use by '%1'").arg(other->name)}});
                continue;
            }
            taken.insert(name, item);
            kept.append(name);
        }
        item->aliases = kept;
    }
}

void checkRootGroup(LoadState &state)
{
    QList<const model::Group *> roots;
    for (const model::Group &group : state.configuration.groups) {
        if (group.isRoot)
            roots.append(&group);
    }
    if (roots.size() == 1 || state.cfgFiles.isEmpty())
        return;
    const auto place = [](const model::Group &group) -> Location {
        const yaml::Entry *entry = group.node.entry(u"is_root");
        return entry ? group.placeOf(*entry) : Location{group.file, namePlace(group.node)};
    };
    const QString message = Say::tr("Expected exactly one root group (is_root: true), found %1").arg(roots.size());
    if (roots.isEmpty()) {
        const auto &groups = state.configuration.groups;
        const Location where = groups.isEmpty() ? state.cfgPlace() : Location{groups.first().file, namePlace(groups.first().node)};
        state.error(u"group.root-count"_s, message, where);
        return;
    }
    QList<Related> others;
    for (qsizetype i = 0; i + 1 < roots.size(); ++i)
        others.append({place(*roots[i]), Say::tr("'%1' is a root group too").arg(roots[i]->name)});
    state.report(u"group.root-count"_s, Severity::Error, message, place(*roots.last()), others);
}

void checkNetworking(LoadState &state, const model::AwsRuntime &runtime)
{
    if (!runtime.networking) {
        state.report(u"runtime.networking"_s, Severity::Warning,
                     Say::tr("runtime '%1' has no `networking`: nothing is known of its subnets and security groups").arg(runtime.name),
                     {runtime.file, namePlace(runtime.node)});
        return;
    }
    const model::AwsNetworking &net = *runtime.networking;
    const yaml::Node node = runtime.node.find(u"networking");
    const yaml::Entry *key = runtime.node.entry(u"networking");
    const Location where{runtime.file, key ? key->key.range() : namePlace(runtime.node)};
    const auto placeOf = [&](QStringView name) -> Location {
        const yaml::Entry *entry = node.entry(name);
        return entry ? Location{runtime.file, entry->key.range()} : where;
    };
    if (net.subnets.isEmpty()) {
        state.error(u"runtime.no-subnets"_s,
                    Say::tr("RuntimeNetworkingModel for network %1  has no subnets defined. Add one under `subnets`.").arg(net.network),
                    placeOf(u"subnets"));
    } else if (!net.defaultSubnet()) {
        state.error(u"runtime.no-default-subnet"_s, Say::tr("No default subnet defined for network %1.").arg(net.network), placeOf(u"subnets"));
    }
    for (const model::AwsSubnet &subnet : net.subnets) {
        const QString zone = net.defaultAvailabilityZone();
        if (subnet.subnetId == "default"_L1
            && (&subnet != net.defaultSubnet() || !isReservedWord(net.network) || subnet.availabilityZone.isEmpty()
                || (!zone.isEmpty() && zone != subnet.availabilityZone))) {
            state.error(u"runtime.default-subnet"_s,
                        Say::tr("runtime '%1': `subnet_id: default` selects a zone's subnet in the default VPC. Specify a subnet ID, or use it with "
                                "`network: default`, `is_default: true` and the default `availability_zone`.").arg(runtime.name),
                        runtime.placeOf(node.find(u"network").isMissing() ? node : node.find(u"network")));
            if (state.isSingleFile && !isReservedWord(net.network))
                state.diagnostics.last().message = Say::tr("`network` needs the `subnet_id` of a subnet in that VPC. Add it, or remove `network`.");
        }
    }
    if (net.additionalSecurityGroups.size() > 5) {
        state.error(u"runtime.security-groups"_s,
                    Say::tr("runtime '%1' names %2 additional security groups; at most five are allowed")
                        .arg(runtime.name)
                        .arg(net.additionalSecurityGroups.size()),
                    state.isSingleFile ? runtime.placeOf(node.find(u"addl_security_groups")) : placeOf(u"addl_security_groups"));
        if (state.isSingleFile)
            state.diagnostics.last().message = Say::tr("`security_groups` can have five entries at most.");
    }
    if (net.internalPorts.size() > model::mostInternalPorts) {
        state.error(u"schema.value"_s,
                    Say::tr("`internal_ports` can have %1 entries at most. Write neighboring ports as a range, such as 8000-8010.").arg(model::mostInternalPorts),
                    runtime.placeOf(node.find(model::internalPortsKey.toString())));
    }
}

/// Follows source images; a circle never reaches a base image.
void checkImageChains(LoadState &state)
{
    const Configuration &c = state.configuration;
    for (const model::Image &image : c.images) {
        QStringList chain{image.name};
        const model::Image *at = &image;
        while (const model::Image *next = at->sourceImage.isEmpty() ? nullptr : c.image(at->sourceImage)) {
            const bool closed = chain.contains(next->name);
            chain.append(next->name);
            if (closed)
                break;
            at = next;
        }
        if (chain.size() > 1 && chain.last() == image.name && !(chain.size() == 2 && c.builder(BuilderClass::Os, image.name))) {
            state.error(u"image.cycle"_s,
                        Say::tr("image '%1' does not chain to a base image (source_image='%2')").arg(image.name, image.sourceImage)
                            + Say::tr(": the images form a cycle, %1").arg(chain.join(u" → "_s)),
                        image.placeOf(image.node.find(u"source_image")));
        }
        if (c.builder(BuilderClass::Os, image.name))
            state.report(u"image.named-like-os"_s, Severity::Warning,
                         Say::tr("image '%1' has the name of an OS builder; references mean the image").arg(image.name),
                         {image.file, namePlace(image.node)});
    }
}

void checkRuntimes(LoadState &state, const model::Item &item, const QList<model::ImageRuntime> &runtimes)
{
    const yaml::Entry *entry = item.node.entry(u"runtimes");
    if (runtimes.isEmpty() && entry && entry->value.isSequence())
        state.error(u"image.no-runtime"_s, Say::tr("'%1' has no runtime; `runtimes` needs at least one entry").arg(item.name),
                    {item.placeOf(*entry).file, entry->key.range()});
}

} // namespace

void checkAllAliases(LoadState &state)
{
    Configuration &c = state.configuration;
    for (auto list = state.builders.begin(); list != state.builders.end(); ++list)
        checkAliases(state, list.key(), list.value());
    checkAliases(state, u"executables"_s, c.executables);
    checkAliases(state, u"groups"_s, c.groups);
    checkAliases(state, u"storages"_s, c.storages);
    checkAliases(state, u"images"_s, c.images);
    checkAliases(state, u"instances"_s, c.instances);
}

void checkConfiguration(LoadState &state)
{
    const Configuration &c = state.configuration;
    checkRootGroup(state);
    for (const model::AwsRuntime *runtime : awsRuntimes(c))
        checkNetworking(state, *runtime);
    for (const BuilderPtr &builder : c.builders.value(BuilderClass::Os)) {
        if (const auto *os = dynamic_cast<const model::OsBuilder *>(builder.get()))
            checkRuntimes(state, *os, os->runtimes);
    }
    for (const model::Image &image : c.images)
        checkRuntimes(state, image, image.runtimes);
    checkImageChains(state);
}

QList<Diagnostic> strayKeys(const CachedFile &file)
{
    QList<Diagnostic> found;
    const schema::Kind *kind = file.folder.isEmpty() || file.folder == "cfg"_L1 ? nullptr : model::documentKind(file.folder);
    if (!kind)
        return found;
    for (const yaml::Entry &entry : file.document.root.entries()) {
        const QString &key = entry.key.text();
        if (kind->field(key))
            continue;
        const QStringList near = kind->keysLike(key);
        QList<Fix> fixes;
        QString message = Say::tr("`%1` is not read in %2/").arg(key, file.folder);
        if (!near.isEmpty()) {
            message += didYouMeanText(near);
            fixes.append(schema::replaceFix(Say::tr("Rename to '%1'").arg(near.first()), file.path, entry.key.range(), near.first()));
        } else if (model::itemKeys().contains(key)) {
            message += Say::tr("; such a list belongs in %1/").arg(model::itemFolder(key));
        }
        found.append({u"items.stray-key"_s, Severity::Warning, message, {file.path, entry.key.range()}, {}, std::move(fixes)});
    }
    return found;
}

} // namespace csis::config
