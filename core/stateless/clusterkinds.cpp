// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/clusterkinds.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {

// Each type needs a resource in tests/data/kubernetes.
const QList<ClusterKind> &clusterKinds()
{
    const auto kind = [](const QString &path, const QString &names, int schemaVersion = 0) {
        QStringList types = names.split(u' ');
        for (QString &type : types)
            type.prepend(u"kubernetes_"_s);
        return ClusterKind{path, types, schemaVersion};
    };
    // clang-format off
    static const QList<ClusterKind> kinds{
        kind(u"/api/v1/configmaps"_s, u"config_map_v1 config_map"_s),
        kind(u"/api/v1/limitranges"_s, u"limit_range_v1 limit_range"_s),
        kind(u"/api/v1/namespaces"_s, u"namespace_v1 namespace"_s),
        kind(u"/api/v1/persistentvolumeclaims"_s, u"persistent_volume_claim_v1 persistent_volume_claim"_s),
        kind(u"/api/v1/resourcequotas"_s, u"resource_quota_v1 resource_quota"_s),
        kind(u"/api/v1/secrets"_s, u"secret_v1 secret"_s),
        kind(u"/api/v1/serviceaccounts"_s, u"service_account_v1 service_account"_s),
        kind(u"/api/v1/services"_s, u"service_v1 service"_s, 1),
        kind(u"/apis/apps/v1/daemonsets"_s, u"daemon_set_v1"_s, 1),
        kind(u"/apis/apps/v1/deployments"_s, u"deployment_v1 deployment"_s, 1),
        kind(u"/apis/apps/v1/statefulsets"_s, u"stateful_set_v1 stateful_set"_s, 1),
        kind(u"/apis/autoscaling/v2/horizontalpodautoscalers"_s, u"horizontal_pod_autoscaler_v2"_s),
        kind(u"/apis/batch/v1/cronjobs"_s, u"cron_job_v1"_s),
        kind(u"/apis/networking.k8s.io/v1/ingresses"_s, u"ingress_v1"_s),
        kind(u"/apis/networking.k8s.io/v1/networkpolicies"_s, u"network_policy_v1 network_policy"_s),
        kind(u"/apis/policy/v1/poddisruptionbudgets"_s, u"pod_disruption_budget_v1"_s),
        kind(u"/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"_s, u"cluster_role_binding_v1 cluster_role_binding"_s),
        kind(u"/apis/rbac.authorization.k8s.io/v1/clusterroles"_s, u"cluster_role_v1 cluster_role"_s),
        kind(u"/apis/rbac.authorization.k8s.io/v1/rolebindings"_s, u"role_binding_v1 role_binding"_s),
        kind(u"/apis/rbac.authorization.k8s.io/v1/roles"_s, u"role_v1 role"_s),
        kind(u"/apis/scheduling.k8s.io/v1/priorityclasses"_s, u"priority_class_v1 priority_class"_s),
        kind(u"/apis/storage.k8s.io/v1/storageclasses"_s, u"storage_class_v1 storage_class"_s),
    };
    // clang-format on
    return kinds;
}

const ClusterKind *clusterKindOf(const QString &type)
{
    const auto found = std::ranges::find_if(
        clusterKinds(), [&type](const ClusterKind &kind) { return kind.types.contains(type); });
    return found == clusterKinds().end() ? nullptr : &*found;
}

} // namespace csis::stateless
