// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/clusterproviders.h"

#include "core/gate/attributes.h"
#include "core/stateless/blocks.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr auto clusterOutput = "csis_stateless_clusters"_L1;

QByteArray bodyAsObject(const hcl::Syntax &file, hcl::NodeId body)
{
    QByteArray text = "{\n";
    for (const hcl::NodeId item : file.children(body)) {
        if (file.node(item).kind == hcl::NodeKind::Attribute)
            text += file.nameOf(item).toByteArray() + " = (" +
                    file.textOf(file.child(item, 0)).toByteArray() + "\n)\n";
    }
    for (const Block &exec : blocksIn(file, body, "exec"))
        text += "exec = " + bodyAsObject(file, exec.body) + '\n';
    if (!blocksIn(file, body, "dynamic").isEmpty())
        text += "dynamic = true\n";
    return text + '}';
}

} // namespace

QByteArray clusterProvidersOutput(const QList<hcl::Syntax> &root)
{
    QByteArray members;
    bool hasEphemeral = false;
    for (const hcl::Syntax &file : root) {
        for (const Block &block : blocksIn(file, file.root())) {
            hasEphemeral = hasEphemeral || block.type == "ephemeral" ||
                           (block.type == "variable" && argumentOf(file, block.body, "ephemeral"));
            if (block.type != "provider" || block.labels != QStringList{u"kubernetes"_s} ||
                argumentOf(file, block.body, "for_each"))
                continue;
            const hcl::NodeId alias = argumentOf(file, block.body, "alias");
            members += (alias ? file.textOf(alias).toByteArray() : "\"\""_ba) + " = " +
                       bodyAsObject(file, block.body) + '\n';
        }
    }
    if (members.isEmpty())
        return {};
    // An output may not hold ephemeral values. Older versions of OpenTofu lack the function.
    return "output \"" + QByteArray(clusterOutput.data()) +
           "\" {\nsensitive = true\nvalue = " + (hasEphemeral ? "ephemeralasnull" : "") + "({\n" + members +
           "})\n}\n";
}

ClusterProviders readClusterProviders(const gate::DetailedPlan &plan)
{
    const QJsonValue change = plan.outputs[clusterOutput];
    const QJsonObject values = change["after"_L1].toObject();
    ClusterProviders providers;
    for (const QString &alias : values.keys())
        providers.insert(alias, gate::isMarked(change["after_unknown"_L1][alias])
                                    ? std::nullopt
                                    : std::optional(values[alias].toObject()));
    return providers;
}

} // namespace csis::stateless
