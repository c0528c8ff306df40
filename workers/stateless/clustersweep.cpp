// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/clustersweep.h"

#include "workers/stateless/clusterlogin.h"
#include "workers/stateless/pendingapply.h"
#include "workers/store/say.h"

#include <QDir>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr auto clustersFile = "csis_stateless_clusters.tf"_L1;

} // namespace

ClusterSweep::ClusterSweep(const EstateRequest &request, const Workspace &workspace, Source source)
    : m_request(request), m_workspace(workspace), m_source(source), m_usesLabels(source != Source::Records),
      m_objects(request.estate, request.policy, workspace.kubernetesProvider())
{
}

Result<void> ClusterSweep::start(const QList<hcl::Syntax> &root)
{
    const QByteArray output =
        m_workspace.kubernetesProvider().isEmpty() ? QByteArray() : clusterProvidersOutput(root);
    if (output.isEmpty() && m_source == Source::Labels && m_workspace.providerVersion().isEmpty())
        return failure(
            u"stateless.provider-place"_s,
            say("Discovery needs a provider \"kubernetes\" block in the root module, without for_each, "
                "until its objects are destroyed. Add one, or pass --records."));
    if (output.isEmpty() || (m_source != Source::Labels && !fitsInLabel(m_request.estate)))
        return {};
    if (!fitsInLabel(m_request.estate))
        return failure(
            u"stateless.estate"_s,
            say("A Kubernetes label cannot hold the name of this estate. Use at most 63 characters, "
                "without a hyphen at the end, or pass --records."));
    m_isEvaluating = true;
    return m_workspace.put(clustersFile, output);
}

Result<bool> ClusterSweep::learn(const PlanView &view, const gate::DetailedPlan &plan,
                                 const std::stop_token &stop)
{
    if (!std::exchange(m_isEvaluating, false))
        return m_usesLabels && m_objects.learn(view);
    if (!QDir(m_workspace.folder()).remove(clustersFile))
        return failure(u"stateless.copy"_s, say("Cannot remove %1 from the working copy").arg(clustersFile));
    m_providers = readClusterProviders(plan);
    for (const PlannedInstance &instance : view.instances) {
        if (const ClusterKind *kind = clusterKindOf(instance.address.type))
            m_declaredKinds.insert(kind->path);
    }
    for (const QString &alias : m_providers.keys()) {
        const Result<void> listed = sweep(alias, view, stop);
        if (listed)
            continue;
        const QString message =
            say("Cannot list the objects of provider %1: %2")
                .arg(alias.isEmpty() ? u"kubernetes"_s : u"kubernetes."_s + alias, listed.error().message);
        if (m_source == Source::Labels)
            return failure(listed.error().id, message);
        m_gaps.append(message);
    }
    if (m_usesLabels)
        m_objects.learn(view);
    return true;
}

Result<void> ClusterSweep::sweep(const QString &alias, const PlanView &view, const std::stop_token &stop)
{
    if (!m_providers.value(alias)) {
        // A cluster that does not exist yet has no objects.
        if (std::ranges::any_of(view.instances, [](const PlannedInstance &one) {
                return one.address.type == "aws_eks_cluster"_L1 && one.isNew();
            }))
            return {};
        return failure(
            u"stateless.provider-place"_s,
            say("its arguments are known only after an apply. Apply the cluster's changes first."));
    }
    return list(alias, m_objects, stop).transform([&](const Listed &listed) {
        m_listedAliases.append(alias);
        if (m_source == Source::Records)
            return;
        m_servers.append(listed.server);
        if (!listed.denied.isEmpty())
            m_gaps.append(
                say("Could not check for removed Kubernetes objects, because these may not be listed: %1")
                    .arg(listed.denied.join(u", "_s)));
    });
}

Result<ClusterSweep::Listed> ClusterSweep::list(const QString &alias, ClusterObjects &into,
                                                const std::stop_token &stop) const
{
    constexpr int timeoutMs = 120000;
    const Result<net::Request> login = clusterLogin(m_providers.value(alias).value_or(QJsonObject()),
                                                    m_request.environment, m_workspace.folder(), stop);
    if (!login)
        return std::unexpected(login.error());
    Listed listed{QUrl(login->url).toString(QUrl::RemoveUserInfo), {}};
    for (const ClusterKind &kind : clusterKinds()) {
        net::Request request = *login;
        request.url +=
            kind.path + u"?labelSelector="_s + QLatin1StringView(estateTag) + u"%3D"_s + m_request.estate;
        // Metadata only, so that no secret is read.
        request.headers.append("Accept: application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1");
        request.timeoutMs = timeoutMs;
        const Result<net::Response> response = net::transfer(request, stop);
        if (!response)
            return std::unexpected(response.error());
        if (response->status == 200) {
            if (Result<void> added = into.add(kind, response->body, alias); !added)
                return std::unexpected(added.error());
        } else if (response->status == 403 && !m_declaredKinds.contains(kind.path)) {
            listed.denied.append(kind.path.section(u'/', -1));
        } else if (response->status != 404 ||
                   kind.path.startsWith("/api/"_L1)) { // an older cluster lacks some groups
            return failure(u"stateless.discovery"_s,
                           say("the cluster responded to %1 with HTTP %2. The credentials must be allowed "
                               "to list it in all namespaces.")
                               .arg(kind.path)
                               .arg(response->status));
        }
    }
    return listed;
}

QList<Seed> ClusterSweep::seeds(const QList<Seed> &known) const
{
    QList<Seed> seeds = m_usesLabels ? m_objects.seeds() : QList<Seed>();
    seeds.removeIf([&known](const Seed &seed) {
        return std::ranges::any_of(known, [&seed](const Seed &other) {
            return other.address == seed.address || (other.address.type == seed.address.type &&
                                                     other.id == seed.id && other.provider == seed.provider);
        });
    });
    return seeds;
}

Result<void> ClusterSweep::checkUnchanged(const std::stop_token &stop) const
{
    ClusterObjects now(m_request.estate, m_request.policy, {});
    for (const QString &alias : m_listedAliases) {
        if (const Result<Listed> listed = list(alias, now, stop); !listed)
            return std::unexpected(listed.error());
    }
    // A listing that failed halfway has added objects that this one does not look for.
    const bool isWhole = m_listedAliases.size() == m_providers.size();
    const bool isSame =
        isWhole ? now.listed() == m_objects.listed() : m_objects.listed().contains(now.listed());
    if (!isSame || now.revision() > m_objects.revision())
        return std::unexpected(estateChanged());
    return {};
}

QList<Error> ClusterSweep::check(const PlanView &view) const
{
    return m_source == Source::Labels ? m_objects.check(view, m_providers) : QList<Error>();
}

void ClusterSweep::report(events::Estate &estate) const
{
    estate.kept += m_objects.kept();
    for (const QString &address : m_objects.kept())
        estate.notes.append(say("%1 is not in the configuration and is kept").arg(address));
    estate.notes += m_gaps;
    estate.complete = estate.complete && (m_gaps.isEmpty() || m_source == Source::Records);
}

} // namespace csis::stateless
