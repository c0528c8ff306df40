# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Stateless mode against a real API server and controller manager on the loopback interface."""

import json
import os
import re
import shutil
import socket
import ssl
import subprocess
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

from estate import SOURCE, RootTest, main

TOOLS = os.environ.get("CSIS_KUBERNETES_TOOLS")
TOKEN = "test-admin-token"
MAPS = "/api/v1/namespaces/default/configmaps"


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def config_map(name, value="1", more="", metadata=""):
    body = f'metadata {{\nname = "{name}"\n{metadata}\n}}\ndata = {{ key = "{value}" }}\n{more}'
    return f'resource "kubernetes_config_map_v1" "{name}" {{\n{body}\n}}\n'


@unittest.skipUnless(TOOLS and shutil.which("tofu"), "needs tofu and CSIS_KUBERNETES_TOOLS")
class Cluster(RootTest):
    @classmethod
    def start(cls, program, *arguments):
        log = cls.enterClassContext((cls.home / f"{program}.log").open("w"))
        process = cls.enterClassContext(subprocess.Popen([f"{TOOLS}/bin/{program}", *arguments], cwd=cls.home, stdout=log, stderr=log))
        cls.addClassCleanup(process.kill)

    @classmethod
    def api(cls, path, body=None, method=None):
        headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
        request = urllib.request.Request(cls.host + path, body and json.dumps(body).encode(), headers, method=method)
        https = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=cls.authority))
        with urllib.request.build_opener(urllib.request.ProxyHandler({}), https).open(request) as response:
            return json.load(response)

    @classmethod
    def wait_for(cls, path):
        deadline = time.monotonic() + 180
        while True:
            try:
                return cls.api(path)
            except OSError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.5)

    @classmethod
    def setUpClass(cls):
        cls.home = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        etcd, peer, port = f"http://127.0.0.1:{free_port()}", f"http://127.0.0.1:{free_port()}", free_port()
        cls.host, cls.authority = f"https://127.0.0.1:{port}", cls.home / "certs/apiserver.crt"
        subprocess.run(["openssl", "genrsa", "-out", cls.home / "sa.key", "2048"], check=True, capture_output=True)
        (cls.home / "tokens.csv").write_text(f"{TOKEN},admin,1,system:masters\nreader-token,reader,2\n")
        cls.start("etcd", "--listen-client-urls", etcd, "--advertise-client-urls", etcd, "--listen-peer-urls", peer)
        options = f"""--etcd-servers={etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port={port}
            --endpoint-reconciler-type=none --cert-dir=certs --token-auth-file=tokens.csv --authorization-mode=RBAC
            --service-account-key-file=sa.key --service-account-signing-key-file=sa.key
            --service-account-issuer=https://localhost --service-cluster-ip-range=10.0.0.0/24"""
        cls.start("kube-apiserver", *options.split())
        cls.wait_for("/api/v1/namespaces/default")
        cls.write_kubeconfig("admin", {"token": TOKEN})
        cls.start("kube-controller-manager", "--kubeconfig=admin", "--secure-port=0", "--leader-elect=false")
        cls.wait_for("/api/v1/namespaces/default/serviceaccounts/default")

    @classmethod
    def write_kubeconfig(cls, name, user):
        config = {"apiVersion": "v1", "kind": "Config", "current-context": "test", "users": [{"name": "me", "user": user}]}
        config["clusters"] = [{"name": "local", "cluster": {"server": cls.host, "certificate-authority": "certs/apiserver.crt"}}]
        config["contexts"] = [{"name": "test", "context": {"cluster": "local", "user": "me"}}]
        (cls.home / name).write_text(json.dumps(config))
        return f'provider "kubernetes" {{\nconfig_path = "{cls.home / name}"\n}}\n'

    def setUp(self):
        super().setUp()
        self.estate = self._testMethodName[5:40].replace("_", "-").rstrip("-")
        self.environment = {name: value for name, value in self.environment.items() if not name.startswith("KUBE")}
        self.environment |= {"CSIS_PROVIDER_MIRROR": f"{TOOLS}/plugins", "CSIS_TARGET": "cloud", "NO_PROXY": "127.0.0.1"}
        self.environment["no_proxy"] = "127.0.0.1"
        self.provider = self.provider_with(TOKEN)

    def provider_with(self, token):
        return f'provider "kubernetes" {{\nhost = "{self.host}"\ntoken = "{token}"\ncluster_ca_certificate = file("{self.authority}")\n}}\n'

    def apply(self, *arguments):
        return self.changes("apply", "--yes", *arguments)

    def names(self, path):
        return [item["metadata"]["name"] for item in self.api(path)["items"]]

    def test_an_object_is_created_changed_and_removed(self):
        service = 'resource "kubernetes_service_v1" "web" {\nmetadata { name = "web" }\nspec {\nselector = { app = "web" }\nport { port = 80 }\n}\n}\n'
        self.write(self.provider + config_map("app") + service)
        self.stateless("check", "--strict")
        done = self.stateless("apply", "--yes")
        self.assertNotIn(TOKEN, done.stdout + done.stderr)
        self.assertNotIn("csis_stateless_clusters", done.stdout + done.stderr)
        metadata = self.api(MAPS + "/app")["metadata"]
        self.assertEqual(metadata["labels"], {"tofu-estate": self.estate})
        self.assertEqual(metadata["annotations"], {"tofu-address": "kubernetes_config_map_v1.app"})

        # The controllers copy the Service's label. The config maps stand for other controllers.
        inherited = self.wait_for("/api/v1/namespaces/default/endpoints/web")["metadata"]["labels"]
        self.assertEqual(inherited["tofu-estate"], self.estate)
        marks = {"labels": metadata["labels"], "annotations": {"tofu-address": "kubernetes_config_map_v1.copy"}}
        namespace = self.api("/api/v1/namespaces/default")["metadata"]
        others = {
            "unlabelled": {"annotations": marks["annotations"]},
            "label-only": {"labels": marks["labels"]},
            "owned": marks | {"ownerReferences": [{"apiVersion": "v1", "kind": "Namespace", "name": "default", "uid": namespace["uid"]}]},
            "of-a-service": marks | {"annotations": {"tofu-address": "kubernetes_service_v1.web"}},
            "other-estate": marks | {"labels": {"tofu-estate": "other"}},
        }
        for name, given in others.items():
            self.api(MAPS, {"metadata": {"name": name} | given})
        self.assert_converged()

        self.write(self.provider + config_map("app", "2") + service)
        self.assertEqual(self.apply(), {"kubernetes_config_map_v1.app": "update"})
        self.assertEqual(self.api(MAPS + "/app")["data"], {"key": "2"})

        self.write(self.provider + service)
        self.stateless("apply", "--yes", code=3)
        self.assertEqual(self.changes("plan", "--undeclared", "keep"), {})
        self.assertEqual(self.apply("--allow-destroy", "kubernetes_config_map_v1.app"), {"kubernetes_config_map_v1.app": "destroy"})
        self.assertNotIn("app", self.names(MAPS))
        self.assertLessEqual(set(others), set(self.names(MAPS)))
        self.assertTrue(self.names(f"/apis/discovery.k8s.io/v1/endpointslices?labelSelector=tofu-estate%3D{self.estate}"))

    def test_every_type_is_found_again(self):
        table = (SOURCE / "core/stateless/clusterkinds.cpp").read_text()
        types = {"kubernetes_" + name for names in re.findall(r'"_s, u"([\w ]+)"_s', table) for name in names.split()}
        current = (SOURCE / "tests/data/kubernetes/kinds.tf").read_text()
        older = [
            block
            for block in current.replace("_v1", "").replace("-v1", "").split("\nresource ")
            if block.split('"')[1:2] and block.split('"')[1] in types - {"kubernetes_horizontal_pod_autoscaler_v2"}
        ]
        text = "\nresource ".join([current, *older])
        self.assertEqual(set(re.findall(r'resource "(\w+)"', text)), types)
        self.write(self.provider + text)
        self.assertEqual(len(self.apply()), len(types))
        self.assert_converged()

        edits = {
            "first-password": "second-password",
            '["get", "list"]': '["get"]',
            "web:1": "web:2",
            '  binary_data = { raw = "AAE=" }\n': "",
        }
        for before, after in edits.items():
            text = text.replace(before, after)
        self.write(self.provider + text)
        edited = {
            f"kubernetes_{name}{version}.one": "update"
            for name in ("secret", "role", "cluster_role", "deployment", "config_map")
            for version in ("", "_v1")
        }
        self.assertEqual(self.apply(), edited)
        self.assert_converged()

        self.write(self.provider)
        allowed = [word for name in types for word in ("--allow-destroy", f"{name}.one")]
        self.assertEqual(self.apply(*allowed), {f"{name}.one": "destroy" for name in types})
        self.assert_converged()
        self.assertNotIn("kinds", self.names("/api/v1/namespaces"))

    def test_a_kubeconfig_a_move_and_a_first_record_store(self):
        credential = json.dumps(
            {"apiVersion": "client.authentication.k8s.io/v1beta1", "kind": "ExecCredential", "status": {"token": TOKEN}}
        )
        provider = self.write_kubeconfig(
            "exec", {"exec": {"apiVersion": "client.authentication.k8s.io/v1beta1", "command": "echo", "args": [credential]}}
        )
        keyed = config_map("keyed", more='for_each = toset(["a.b"])')
        self.write(provider + keyed)
        self.apply()
        moved = "moved {\nfrom = kubernetes_config_map_v1.keyed\nto = kubernetes_config_map_v1.renamed\n}\n"
        renamed = keyed.replace('"keyed" {', '"renamed" {')
        self.write(provider + renamed + moved)
        self.assertEqual(self.apply(), {'kubernetes_config_map_v1.renamed["a.b"]': "update"})
        self.write(provider + renamed)
        self.assert_converged()

        records = ("--records", str(self.folder))
        self.assertIn("--init-records", self.stateless("plan", *records, code=1).stderr)
        self.assertEqual(self.apply(*records, "--init-records"), {})
        self.write(provider + renamed.replace('"1"', '"2"'))
        self.assertEqual(list(self.apply(*records).values()), ["update"])

    def test_a_missing_or_outdated_store_stops_the_run(self):
        records, file = f"--records={self.folder}", self.folder / self.estate / "records.json"
        self.write(self.provider + config_map("early"))
        self.apply(records)
        self.assertEqual(self.api(MAPS + "/early")["metadata"]["annotations"]["tofu-revision"], "1")
        self.assert_converged(records)
        self.assertIn("uses a record store", self.stateless("plan", code=1).stderr)
        self.assert_converged("--allow-unrecorded")
        first = file.read_bytes()
        self.write(self.provider + config_map("early") + config_map("late"))
        self.assertEqual(self.apply(records), {"kubernetes_config_map_v1.late": "create"})
        file.write_bytes(first)
        self.assertIn("is older than its resources", self.stateless("plan", records, code=1).stderr)
        self.assertEqual(self.apply(records, "--accept-outdated-records"), {})
        self.assert_converged(records)

    def test_a_change_between_plan_and_apply_stops_the_apply(self):
        # This program lets another object appear once the clusters have been listed, before the last plan ends.
        self.write(self.provider + config_map("planned"))
        tool, waiting, proceed = self.folder / "tofu", self.folder / "waiting", self.folder / "proceed"
        pause = f"touch {waiting}; while [ ! -e {proceed} ]; do sleep 0.1; done"
        tool.write_text(f'#!/bin/sh\nif [ "$1" = plan ] && [ ! -e csis_stateless_clusters.tf ]; then {pause}; fi\nexec tofu "$@"\n')
        tool.chmod(0o755)
        options = {"cwd": self.root, "env": self.environment, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
        with subprocess.Popen(self.command("apply", "--yes", f"--tofu={tool}"), **options) as run:
            try:
                while not waiting.exists() and run.poll() is None:
                    time.sleep(0.1)
                marks = {"labels": {"tofu-estate": self.estate}, "annotations": {"tofu-address": "kubernetes_config_map_v1.other"}}
                self.api(MAPS, {"metadata": {"name": "meanwhile"} | marks})
            finally:
                proceed.touch()
            self.assertIn("The estate changed after the plan", run.communicate()[0])
        self.assertNotIn("planned", self.names(MAPS))

    def test_what_could_give_a_wrong_plan_is_refused(self):
        internal = config_map("refused", metadata='labels = { "pod-security.kubernetes.io/enforce" = "baseline" }')
        ignored = (
            config_map("refused", metadata="")
            .replace("metadata {", 'dynamic "metadata" {\nfor_each = [1]\ncontent {')
            .replace("\ndata", "\n}\ndata")
        )
        cases = [
            (self.provider + internal, "only a record can show a later change"),
            (self.provider + ignored, "would not get its label and annotation"),
            (self.provider_with("reader-token") + config_map("refused"), "/api/v1/configmaps with HTTP 403"),
            (
                'terraform {\nrequired_providers {\nkubernetes = { source = "hashicorp/kubernetes" }\n}\n}\n',
                "until its objects are destroyed",
            ),
            (self.provider_with("wrong-token") + config_map("refused"), "HTTP 401"),
        ]
        for text, message in cases:
            with self.subTest(message):
                self.write(text)
                errors = self.stateless("apply", "--yes", code=1).stderr
                self.assertIn(message, errors)
                self.assertNotIn("-token", errors)
        self.write(self.provider + config_map("refused"))
        self.environment |= {"CSIS_TARGET": "sandbox", "AWS_ENDPOINT_URL": f"http://127.0.0.1:{free_port()}"}
        for options in ((), ("--records", str(self.folder))):
            self.assertIn("The sandbox has no Kubernetes cluster", self.stateless("apply", "--yes", *options, code=1).stderr)
        self.environment["CSIS_TARGET"] = "cloud"
        self.assertNotIn("refused", self.names(MAPS))

        self.write(self.provider + config_map("original"))
        self.apply()
        copy = {key: self.api(MAPS + "/original")["metadata"][key] for key in ("labels", "annotations")}
        self.api(MAPS, {"metadata": {"name": "duplicate"} | copy})
        self.assertIn("both annotated as kubernetes_config_map_v1.original", self.stateless("plan", code=1).stderr)


if __name__ == "__main__":
    main()
