# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Sets every key of the schema, one at a time. Each must change a generated file or a validation result, which includes
the "no effect" warnings. The exceptions are keys that the schema describes as informational, and ELSEWHERE.

Without CSIS_ALL_KEYS, only a fixed quarter of the keys is set."""

import copy
import json
import os
import re
import shutil
import zlib

import yaml
from support import KEY, ProjectTest, main

# Keys that only a command other than generation reads, or that other keys refer to.
ELSEWHERE = {
    r".*\.aliases|[a-z_]+\.name|groups\.is_default": "references",
    r".+\.config|dateformat": "templates",
    r"encryption\..*": "encrypt",
    r"public_safe\..*": "public-safe",
    r"config\.preflight\..*|executables\.type": "preflight",
    r"config\.require_.*|images\.release": "release",
    r"config\.monthly_budget": "cost, and runs that plan",
    r"config\.budget_email|runtime_builders\.permissions_boundary|groups\.access(\..*)?": "bootstrap",
    r"runtime_builders\.networking\.instance_zones": "an instance's availability_zone",
    r"config\.apply_(identity|release)": "apply-check",
    r"config\.known_types|other_builders": "builders of other types",
    r".*\.credentials\.aws_.*": "sign-in",
    r"runtime_builders\.(ephemeral|retention_keep)|images\.retention": "dispose",
    r".*\.(protect|on_remove|moved_from|final_snapshot|image_policy|parent_policy|teardown_after)": "runs with meta-state",
    r"uuid|former_ids|original_id|removed(\..*)?|config\.(explicit_removal|final_snapshots)": "runs with meta-state",
    r"images\.type|os_builders\.runtimes\.image_builder": "images baked elsewhere, or with an AMI per runtime",
    r"images\.tests\.post_bake": "verify",
    r"instances\.secrets": "the side effect grant-access",
    r"instance_defaults": "the instances, whose keys are checked themselves",
}
# Keys inside free-form mappings, which the schema does not list.
EXTRA = [
    (("storages", 2, "config", "file_system_id"), "fs-12345678"),
    (("storages", 0, "config", "file_system_id"), "fs-12345678"),
    *[(("storages", 2, "lifecycle", key), 90) for key in ["ia_days", "archive_days"]],
    *[
        (("storages", 3, "lifecycle", key), value)
        for key, value in {"transition_days": 60, "expire_days": 90, "prefix": "a", "storage_class": "GLACIER"}.items()
    ],
]
VALUES = {
    "public_keys": [KEY], "admin_public_keys": [KEY], "members": ["alice"], "admins": ["bob"], "groups": ["operators"], "group": "operators",
    "address": "https://localhost/b", "lock_address": "https://localhost/b", "unlock_address": "https://localhost/b", "version": ">= 5.1",
    "ami_id": "ami-12345678", "update_method": "PUT", "lock_method": "PUT", "unlock_method": "PUT", "lifecycle": {"ia_days": 7}, "every_hours": 12,
    "shell": "/bin/zsh", "internal_ports": [5432], "ssh_from": ["192.0.2.0/24"],
    "first_day": "2027-02-15", "last_day": "2027-05-28", "days_off": ["2027-05-06"],
    "session_mechanism": "", "account_id": "210987654321", "mount_point": "/other", "gid": 7001, "uid": 7001,
    "availability_zone": "us-east-2b", "architecture": "arm64", "home": "other", "idle_stop": "1h", "mount_root": "/mnt", "users": ["alice"],
}  # fmt: skip
STRIDE = 1 if os.environ.get("CSIS_ALL_KEYS") else 4
REJECTED = re.compile(r"schema\.(?!no-effect)|reference\.|yaml\.")


def alternatives(schema, definitions):
    yield schema
    if "$ref" in schema:
        yield from alternatives(definitions[schema["$ref"].split("/")[-1]], definitions)
    for one in schema.get("anyOf", []):
        yield from alternatives(one, definitions)


def candidates(key, forms):
    if key in VALUES:
        return [VALUES[key]]
    samples = {"boolean": [True, False], "integer": [7], "array": [["other"]], "object": [{"k": "v"}], "string": ["other"]}
    kind = next((form["type"] for form in forms if str(form.get("type")) in samples), "string")
    return [value for form in forms for value in form.get("enum", [])] or samples[kind]


class Keys(ProjectTest):
    def setUp(self):
        super().setUp()
        self.base = {}
        for path in self.project.glob("*/*.y*ml"):
            self.base |= json.loads(json.dumps(yaml.safe_load(path.read_text())))
            path.unlink()
        base = self.base
        base["storages"][3] |= {"lifecycle": {"transition_days": 30}, "bucket_name": None}
        base["groups"].reverse()
        base["users"].reverse()
        base["instances"][0]["ephemeral"] = True
        del base["instances"][0]["storages"][1]["mount_point"]
        del base["instances"][1]["machine_type"]
        base["mod_builders"] = [{"name": "shell", "type": "bash-remote", "is_default": True}]
        # Every reference can be changed to "other", and every type of backend is in use.
        other = {"name": "other", "is_default": False}
        for key, change in {"runtime_builders": {"region": "us-west-2"}, "state_backends": {"path": "else"}, "storage_builders": {}, "instance_builders": {},
                            "group_builders": {}, "user_builders": {"type": "okta-users"}, "image_builders": {"runtime": "other"}}.items():  # fmt: skip
            base[key].append(copy.deepcopy(base[key][0]) | other | change)
        base["instance_builders"][1] |= {"name": "second", "aliases": ["other"]}
        base["executables"].append({"name": "other", "type": "tofu", "binary": "true"})
        base["images"].append(base["images"][0] | {"name": "other", "stock_image": {"ami_id": "ami-87654321"}})
        base["storages"].append({"name": "other", "groups": ["research"]})
        backends = [
            {"type": "s3", "bucket": "abc", "key": "k"},
            {"type": "gcs", "bucket": "abc"},
            {"type": "http", "address": "https://localhost/a"},
        ]
        for builder, backend in zip(base["storage_builders"], backends, strict=False):
            builder["state_configuration"] = backend["type"]
            base["state_backends"].append(backend | {"name": backend["type"]})
        self.base = json.loads(json.dumps(base))
        self.baseline = self.observe(self.base)
        self.cli("validate")
        self.assertEqual(self.observe(self.base), self.baseline)
        self.assertGreater(len(self.baseline[1]), 20)
        self.checked, self.silent = 0, []

    def observe(self, project):
        """Returns the diagnostics and the generated files."""
        for directory in ["generated", "meta-state", ".csis", "other"]:
            shutil.rmtree(self.project / directory, ignore_errors=True)
        rest = dict(project)
        for key in ["groups", "users", "storages", "images", "instances"]:
            self.write(f"{key.replace('users', 'groups')}/{key}.yaml", json.dumps({key: rest.pop(key)}))
        self.write("cfg/_config.yml", json.dumps(rest))
        result = self.cli("run", "--all", "--no-apply", "--no-tool", "--no-state-query", "--events", "-", code=None)
        events = [json.loads(line) for line in result.stdout.splitlines() if line.startswith('{"')]
        diagnostics = {(event["id"], event["message"]) for event in events if "severity" in event}
        diagnostics |= {(rule, "") for rule in re.findall(r"\[([a-z]+\.[a-z-]+)\]", result.stderr)}
        paths = [*self.project.glob("generated/*/**/*"), *self.project.glob("meta-state/*")]
        return diagnostics, {path: re.sub(r"\d{4}_\d\d_\d\dt[\d_]+", "", path.read_text()) for path in paths if path.is_file()}

    def has_effect(self, project, path, value, before):
        changed = mapping = copy.deepcopy(project)
        for step in path[:-1]:
            mapping = mapping[step] if isinstance(step, int) else mapping.setdefault(step, {})
        if mapping.get(path[-1]) == value:
            return False
        mapping[path[-1]] = value
        after = self.observe(changed)
        rejected = path[-1] != "is_default" and any(REJECTED.match(rule) for rule, _ in after[0])
        return after != before and not rejected

    def walk(self, schema, definitions, path, mapping, before):
        for key, field in schema["properties"].items():
            name = ".".join(step for step in (*path, key) if isinstance(step, str))
            if field is False or "Informational" in field["description"] or re.fullmatch("|".join(ELSEWHERE), name):
                continue
            forms = list(alternatives(field, definitions))
            nested = next((form for form in forms if "properties" in form), None)
            items = [one for form in forms if "items" in form for one in alternatives(form["items"], definitions) if "properties" in one]
            if nested or items:
                self.descend(nested or items[0], definitions, (*path, key), mapping, bool(items), before)
                continue
            if zlib.crc32(repr((*path, key)).encode()) % STRIDE:
                continue
            self.checked += 1
            values = [500, "1 GiB"] if "limits" in path else candidates(key, forms)
            if not any(self.has_effect(self.base, (*path, key), value, before) for value in values):
                self.silent.append(f"{name} ({mapping.get('type')})")

    def descend(self, schema, definitions, path, mapping, is_list, before):
        key = path[-1]
        added = key not in mapping
        if added:
            entry = {name: VALUES.get(name, "first").replace("5.1", "5") for name in schema.get("required", [])}
            entry |= {
                "stock_image": {"ami_id": "ami-11111111", "preinstalled": ["efs"]},
                "schedule": {"start": "08:00", "stop": "19:00", "time_zone": "UTC"},
                "periods": {"start": "20:00", "stop": "21:00"},
                "availability_zones": {"name": "us-east-2a", "is_default": True},
            }.get(key, {})
            entry |= {"role_arn": "first"} if key.startswith("assume_role") else {}
            mapping[key] = [entry] if is_list else entry
            before = self.observe(self.base)
        seen = set()
        warned = any(rule.endswith("no-effect") for rule, _ in before[0])
        for index, entry in enumerate([] if warned else mapping[key] if is_list else [mapping[key]]):
            if entry.get("type") in seen or entry.get("name") == "other":
                continue
            seen.add(entry.get("type"))
            variants = [one["then"] for one in schema.get("allOf", []) if f'"{entry.get("type")}"' in json.dumps(one["if"])]
            selected = list(alternatives(variants[0], definitions))[1] if variants else schema
            self.walk(selected, definitions, (*path, index) if is_list else path, entry, before)
        if added:
            del mapping[key]

    def test_every_key(self):
        for folder in ["cfg", "groups", "storages", "images", "instances"]:
            schema = json.loads(self.cli("schema", folder).stdout)
            self.walk(schema, schema["$defs"], (), self.base, self.baseline)
        self.silent += [str(path) for path, value in EXTRA if not self.has_effect(self.base, path, value, self.baseline)]
        print(self.checked + len(EXTRA), "keys checked")
        self.assertFalse(self.silent, "neither an effect nor a warning")
        self.assertGreater(self.checked, 300 // STRIDE)


main()
