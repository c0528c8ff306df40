# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# One resource of each type in core/stateless/clusterkinds.cpp. The test repeats those that also have a type without `_v1`.
resource "kubernetes_namespace_v1" "one" {
  metadata {
    name = "kinds-v1"
  }
  wait_for_default_service_account = true
}

resource "kubernetes_config_map_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
    labels    = { "app.kubernetes.io/name" = "web" }
  }
  data        = { key = "value" }
  binary_data = { raw = "AAE=" }
}

resource "kubernetes_limit_range_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    limit {
      type = "PersistentVolumeClaim"
      max  = { storage = "5Gi" }
    }
  }
}

resource "kubernetes_persistent_volume_claim_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    access_modes = ["ReadWriteOnce"]
    resources {
      requests = { storage = "1Gi" }
    }
  }
  wait_until_bound = false
}

resource "kubernetes_resource_quota_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    hard = { pods = 10 }
  }
}

resource "kubernetes_secret_v1" "one" {
  metadata {
    generate_name = "one-"
    namespace     = kubernetes_namespace_v1.one.id
  }
  data = { password = "first-password" }
  timeouts {
    create = "2m"
  }
}

resource "kubernetes_service_account_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  image_pull_secret {
    name = "registry"
  }
}

resource "kubernetes_service_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    selector = { app = "web" }
    port {
      port = 80
    }
  }
}

resource "kubernetes_daemon_set_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    selector {
      match_labels = { app = "agent" }
    }
    template {
      metadata {
        labels = { app = "agent" }
      }
      spec {
        container {
          name  = "agent"
          image = "agent:1"
        }
      }
    }
  }
  wait_for_rollout = false
}

resource "kubernetes_deployment_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    replicas = 1
    selector {
      match_labels = { app = "web" }
    }
    template {
      metadata {
        labels = { app = "web" }
      }
      spec {
        container {
          name  = "web"
          image = "web:1"
          env {
            name  = "MODE"
            value = "test"
          }
        }
      }
    }
  }
  wait_for_rollout = false
}

resource "kubernetes_stateful_set_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    service_name = "one"
    selector {
      match_labels = { app = "store" }
    }
    template {
      metadata {
        labels = { app = "store" }
      }
      spec {
        container {
          name  = "store"
          image = "store:1"
        }
      }
    }
  }
  wait_for_rollout = false
}

resource "kubernetes_horizontal_pod_autoscaler_v2" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    max_replicas = 3
    scale_target_ref {
      api_version = "apps/v1"
      kind        = "Deployment"
      name        = "absent"
    }
  }
}

resource "kubernetes_cron_job_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    schedule = "0 0 1 1 *"
    job_template {
      metadata {}
      spec {
        template {
          metadata {}
          spec {
            container {
              name  = "report"
              image = "report:1"
            }
          }
        }
      }
    }
  }
}

resource "kubernetes_ingress_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    default_backend {
      service {
        name = "one"
        port {
          number = 80
        }
      }
    }
  }
}

resource "kubernetes_network_policy_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
    ingress {
      ports {
        port = 80
      }
    }
  }
}

resource "kubernetes_pod_disruption_budget_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  spec {
    max_unavailable = 1
    selector {
      match_labels = { app = "web" }
    }
  }
}

resource "kubernetes_cluster_role_v1" "one" {
  metadata {
    name = "kinds-v1"
  }
  rule {
    api_groups = [""]
    resources  = ["nodes"]
    verbs      = ["get", "list"]
  }
}

resource "kubernetes_cluster_role_binding_v1" "one" {
  metadata {
    name = "kinds-v1"
  }
  role_ref {
    api_group = "rbac.authorization.k8s.io"
    kind      = "ClusterRole"
    name      = kubernetes_cluster_role_v1.one.id
  }
  subject {
    kind = "Group"
    name = "readers"
  }
}

resource "kubernetes_role_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  rule {
    api_groups = [""]
    resources  = ["pods"]
    verbs      = ["get", "list"]
  }
}

resource "kubernetes_role_binding_v1" "one" {
  metadata {
    name      = "one"
    namespace = kubernetes_namespace_v1.one.id
  }
  role_ref {
    api_group = "rbac.authorization.k8s.io"
    kind      = "Role"
    name      = "one"
  }
  subject {
    kind = "Group"
    name = "readers"
  }
}

resource "kubernetes_priority_class_v1" "one" {
  metadata {
    name = "kinds-v1"
  }
  value = 100
}

resource "kubernetes_storage_class_v1" "one" {
  metadata {
    name = "kinds-v1"
  }
  storage_provisioner = "example.org/disks"
  parameters          = { type = "gp3" }
}
