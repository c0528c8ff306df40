# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares the plans of stateless mode with those of OpenTofu with a state, in the emulator (simulated).

OpenTofu applies the fixtures once, with ownership tags. Each round then edits every resource at once, plans both ways and
compares the plans argument by argument. References are replaced by their values, so that one edit cannot affect another
resource. Every difference must be one that the catalog rejects without a record store.

With ./test --update, `Full` and its subclasses write their results to the catalog's differential*.json instead.
"""

import collections
import json
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Set

import mutations
from estate import SOURCE, EstateTest, main
from test_types import CATALOG, DATA, DEFAULTS, RESOURCE, create_prerequisites, type_of, write_function

RESULTS = SOURCE / "core/stateless/catalog"
PROVIDER = 'provider "aws" {\nmax_retries = 1\n}\n'
# Keeps the last plan that stateless mode reads, so that both plans are compared in the same form.
RECORDER = '#!/bin/sh\nif [ "$1" = show ]; then tofu "$@" | tee %s; else exec tofu "$@"; fi\n'
REFRESH_SECONDS = 60
UPDATE_SECONDS = 100  # the provider waits much longer for a value that the emulator ignores


def arguments_tag(kind, values):
    """The tag that an apply in stateless mode leaves, for a type with remembered arguments."""
    defaults = CATALOG[kind].get("remembered", {})
    given = {name: values.get(name) for name in sorted(defaults) if values.get(name) not in (None, "", defaults[name])}
    if "delete_automated_backups" in defaults:
        given = dict(sorted(({"delete_automated_backups": True} | given).items()))
    given = {name: value for name, value in given.items() if not isinstance(value, list)}  # no round applies a block
    entries = [f"{name}={value if isinstance(value, str) else json.dumps(value)}" for name, value in given.items()]
    return {"tofu-arguments": " ".join(entries) or "defaults"} if defaults else {}


def with_arguments_tag(kind, values):
    tag = arguments_tag(kind, values)
    if not tag:
        return values
    if CATALOG[kind].get("tagBlocks"):
        return values | {"tag": [one | {"value": tag.get(one["key"], one["value"])} for one in values.get("tag") or []]}
    return values | {"tags": (values.get("tags") or {}) | tag}


class Differential(EstateTest):
    target = "sandbox"
    options: tuple[str, ...] = ()
    supporting: Set[str] = frozenset()  # types that exist but are not edited

    def tofu(self, *arguments, seconds=None):
        """Runs OpenTofu with its state. Returns its messages."""
        command = ["tofu", f"-chdir={self.stock}", arguments[0], "-json", *arguments[1:]]
        with subprocess.Popen(command, env=self.environment, stdout=subprocess.PIPE, text=True, start_new_session=True) as process:
            for patience, stop in ((seconds, signal.SIGINT), (15, signal.SIGKILL), (None, None)):
                try:
                    output = process.communicate(timeout=patience)[0]
                    break
                except subprocess.TimeoutExpired:
                    os.killpg(process.pid, stop)
        if arguments[0] in ("show", "validate"):
            return json.loads(output)
        return [json.loads(line) for line in output.splitlines() if line.startswith("{")]

    def errors(self, messages):
        return [one["diagnostic"] for one in messages if one.get("diagnostic", {}).get("severity") == "error"]

    def hooked(self, messages, kind):
        return {one["hook"]["resource"]["addr"] for one in messages if one["type"] == kind}

    def schema(self, address):
        return self.schemas[type_of(address)]["block"]

    def say(self, text):
        print(f"{time.strftime('%T')} {text}", file=sys.stderr, flush=True)

    # ---- The configuration and the state

    def with_tags(self, match):
        row = CATALOG[match[1]]
        if row.get("generated") == "description":
            return match[0][:-2] + f'description = "terraform-{"0" * 26}"\n}}\n'
        if row["found"] not in ("tags", "name"):
            return match[0]
        index = "_${count.index}" if re.search(r"^  count ", match[0], re.M) else ""
        tags = {"tofu-estate": self.estate, "tofu-address": f"{match[1]}.{match[2]}{index}"}
        written = dict(re.findall(r"^  (\w+) += (.+)$", match[0], re.M))
        tags |= arguments_tag(match[1], {name: json.loads(written[name]) for name in row.get("remembered", {}) if name in written})
        if f"aws_s3_bucket_acl.{match[2]}" in DEFAULTS and match[1] == "aws_s3_bucket":
            tags["tofu-settings"] = "aws_s3_bucket_acl:declared"
        blocks = "".join(f'tag {{\nkey = "{key}"\nvalue = "{value}"\npropagate_at_launch = false\n}}\n' for key, value in tags.items())
        return match[0][:-2] + "\n" + (blocks if row.get("tagBlocks") else f"tags = {json.dumps(tags)}\n") + "}\n"

    def create(self, fixtures):
        self.stock = self.folder / "stock"
        self.stock.mkdir(exist_ok=True)
        write_function(self.stock)
        write_function(self.root)
        (self.stock / "main.tf").write_text(PROVIDER + 'variable "revision" { default = 1 }\n' + RESOURCE.sub(self.with_tags, fixtures))
        self.execute("tofu", f"-chdir={self.stock}", "init", "-plugin-dir=" + os.environ["CSIS_PROVIDER_MIRROR"])
        providers = json.loads(self.execute("tofu", f"-chdir={self.stock}", "providers", "schema", "-json").stdout)["provider_schemas"]
        self.schemas = next(iter(providers.values()))["resource_schemas"]
        self.assertEqual(self.errors(self.tofu("plan", "-out=plan")), [])
        plan = self.tofu("show", "plan")
        self.assertEqual(self.errors(self.tofu("apply", "-parallelism=80", "plan")), [])
        self.flatten(plan, json.loads((self.stock / "terraform.tfstate").read_text()))

    def flatten(self, plan, state):
        """Gives each instance a block of its own, with literal values."""
        expressions = {one["address"]: one.get("expressions", {}) for one in plan["configuration"]["root_module"]["resources"]}
        planned = {(one["type"], one["name"], one.get("index")): one["change"]["after"] for one in plan["resource_changes"]}
        self.header, self.state, self.base = state | {"resources": []}, {}, {}
        for resource in state["resources"]:
            for instance in resource["instances"]:
                block, index = f"{resource['type']}.{resource['name']}", instance.pop("index_key", None)
                address = block if index is None else f"{block}_{index}"
                instance.pop("dependencies", None)
                self.state[address] = resource | {"instances": [instance]}
                after, applied = planned[resource["type"], resource["name"], index], instance["attributes"]
                values = mutations.literal(self.schema(address), expressions[block], after, applied)
                if "tag" in values:
                    values["tag"] = applied["tag"]
                if name := CATALOG[resource["type"]].get("generated", "").removesuffix("_prefix"):
                    values |= {name: applied[name], name + "_prefix": None}
                self.base[address] = values

    def attributes(self, address):
        return self.state[address]["instances"][0]["attributes"]

    def write_state(self, state):
        resources = [one | {"name": address.split(".")[1]} for address, one in state.items()]
        (self.stock / "terraform.tfstate").write_text(json.dumps(self.header | {"resources": resources}))

    def read_state(self):
        return {f"{one['type']}.{one['name']}": one for one in json.loads((self.stock / "terraform.tfstate").read_text())["resources"]}

    def configure(self, edits, without=()):
        """Writes both root modules. Returns the address and path of each line."""
        lines = [(None, None, line) for line in ("", *PROVIDER.splitlines())]
        for address, values in self.base.items():
            if address not in without:
                tagged = with_arguments_tag(type_of(address), mutations.edited(values, edits.get(address, {})))
                body = mutations.render(self.schema(address), tagged)
                header = 'resource "{}" "{}" {{'.format(*address.split("."))
                lines += [(address, path, line) for path, line in (("", header), *body, ("", "}"))]
        for folder in (self.stock, self.root):
            (folder / "main.tf").write_text("".join(line + "\n" for _, _, line in lines[1:]))
        return [line[:2] for line in lines]

    # ---- Edits

    def identifying(self, address):
        row = CATALOG[type_of(address)]
        return set(row.get("seeds", [])) | {row.get("generated", "").removesuffix("_prefix")} if row["found"] == "parent" else set()

    def editable(self, address):
        """The arguments that can be edited together. Stateless mode rejects the others, or finds the resource by them."""
        if type_of(address) in self.supporting:
            return []
        row = CATALOG[type_of(address)]
        skipped = self.identifying(address) | set(row.get("needsRecords", {})) | {"source_code_hash", "package_type"}
        skipped |= {name + "_prefix" for name in self.identifying(address)}
        return [(path, member) for path, member in mutations.paths(self.schema(address), self.base[address]) if path not in skipped]

    def current(self, address, path):
        written = mutations.get(self.base[address], path)
        return mutations.get(self.attributes(address), path) if written is None else written

    def changes_of(self, address):
        attributes = [(path, member) for path, member in self.editable(address) if "block" not in member and not member.get("write_only")]
        return {path: mutations.other_value(path, member, self.current(address, path)) for path, member in attributes}

    def additions_of(self, address):
        absent = [
            (path, member) for path, member in self.editable(address) if "block" in member and not mutations.get(self.base[address], path)
        ]
        return {path: mutations.other_value(path, member, None) for path, member in absent}

    def removals_of(self, address):
        optional = [path for path, member in self.editable(address) if not member.get("required") and not member.get("min_items")]
        return {path: None for path in optional if mutations.get(self.base[address], path) is not None}

    def shortenings_of(self, address):
        values = {path: mutations.get(self.base[address], path) for path, _ in mutations.paths(self.schema(address), self.base[address])}
        return {path: value[:-1] for path, value in values.items() if isinstance(value, list) and len(value) > 1 and path != "tag"}

    def renaming_of(self, address):
        row = CATALOG[type_of(address)]
        names = self.identifying(address) - {row.get("parent", {}).get("argument"), row.get("peer")} if "parent" in row else ()
        members = mutations.members(self.schema(address))
        written = [name for name in sorted(names) if self.base[address].get(name) is not None]
        values = {name: mutations.other_value(name, members[name], self.base[address][name]) for name in written[:1]}
        if row.get("generated") == "description":
            return {"description": "terraform-" + "1" * 26}
        return {name: value + address.split(".")[1] if value == "probe" else value for name, value in values.items()}

    def reject(self, edits, address, path, message):
        """Corrects or drops the edit that an error is about."""
        own = edits.get(address, {})
        holder = next((one for one in own if path == one or path.startswith(one + ".")), None)
        if holder is None:
            named = [one for one in own if re.search(rf"\b{one.split('.')[-1]}\b", message)]
            for one in named[-1:] or [one for one in own if path and one.startswith(path + ".")] or list(own)[len(own) // 2 :]:
                del own[one]
            return
        inner = {holder.split(".")[-1]: own[holder]}
        relative = holder.split(".")[-1] + path.removeprefix(holder)
        better = mutations.corrected(mutations.get(inner, relative), self.current(address, path), message)
        self.attempts[address, path] += 1
        if better is None or self.attempts[address, path] > 2:
            del own[holder]
        else:
            (own[holder],) = mutations.edited(inner, {relative: better}).values()

    def make_valid(self, edits, state):
        """Corrects or drops edits until OpenTofu can plan them. Returns that plan."""
        self.attempts = collections.Counter()
        self.write_state(state)
        for _ in range(40):
            lines = self.configure(edits)
            errors = self.errors(self.tofu("plan", "-refresh=false", "-out=plan"))
            if not errors:
                return self.summaries(self.tofu("show", "plan"))
            self.say(f"{len(errors)} invalid edits")
            seen = set()
            for error in errors:
                self.assertIn("range", error, error)
                address, path = lines[error["range"]["start"]["line"]]
                message = error["summary"] + " " + error["detail"]
                # Two arguments that exclude each other are both reported, and one may stay.
                other = re.search(r"conflicts with (\w+)", message)
                if (address, path) not in seen and not (other and (address, other[1]) in seen):
                    self.reject(edits, address, path, message)
                    seen.add((address, path))
        return self.fail(errors)

    # ---- Plans

    def summaries(self, plan):
        return {one["address"]: mutations.summary(self.schema(one["address"]), one["change"]) for one in plan["resource_changes"]}

    def stock_plan(self, state):
        self.write_state(state)
        self.assertEqual(self.errors(self.tofu("plan", "-parallelism=30", "-out=plan")), [])
        return self.summaries(self.tofu("show", "plan"))

    def stateless_plan(self):
        recorder, plan = self.folder / "recorder", self.folder / "stateless.json"
        recorder.write_text(RECORDER % plan)
        recorder.chmod(0o755)
        command = self.command("plan", "--allow-unrecorded", *self.options, f"--tofu={recorder}")
        done = subprocess.run(command, cwd=self.root, env=self.environment, capture_output=True, text=True, check=False, timeout=600)
        self.assertIn(done.returncode, (0, 3), done.stderr)
        return self.summaries(json.loads(plan.read_text()))

    def compare(self, name, edits, stock, stateless, only=None):
        """Records the differences of one round, by type and path. The empty path means the whole resource."""
        swept = collections.Counter(type_of(one) for one, (action, _, _) in stateless.items() if one not in stock and action == "delete")
        explained = set()  # one rule with several sources is destroyed source by source
        for address in stock if only is None else only:
            expected, found = stock[address], stateless.get(address, ("no-op", set(), set()))
            own = set(edits.get(address, {}))
            self.counts["comparisons"] += 1
            self.compared |= {(type_of(address), path) for path in own}
            # An untagged resource that is no longer declared is destroyed under another address.
            pairs = [("delete", "no-op"), ("replace", "create"), ("replace", "no-op")]
            # Without --allow-unrecorded, this plan is rejected.
            pairs += [("update", "create")] if CATALOG[type_of(address)].get("renamedInPlace") else []
            if swept[type_of(address)] and (expected[0], found[0]) in pairs:
                swept[type_of(address)] -= 1
                explained.add(type_of(address))
                continue
            for path in mutations.differences(expected, found, own):
                # Only an apply can change these. Here it was made with another state, and its tag is more recent.
                if name == "changed from outside" and path in CATALOG[type_of(address)].get("remembered", {}):
                    continue
                self.differences.setdefault((type_of(address), path), name)
                self.say(f"  {address} {path}: {expected[0]} with a state, {found[0]} without")
        # The ownership policy destroys the rules and attachments that an inline argument no longer declares.
        if only is None and name != "removed":
            self.differences |= {(kind, "unexpected destroy"): name for kind in set(+swept) - explained}
        self.say(f"compared: {name}")

    def round(self, name, edits_of):
        edits = {address: {} if type_of(address) in self.supporting else edits_of(address) for address in self.base}
        if any(edits.values()):
            self.make_valid(edits, self.state)
        self.configure(edits)
        stock = self.stock_plan(self.state)
        self.compare(name, edits, stock, self.stateless_plan())
        return edits, stock

    def remove_blocks(self):
        untagged = {address for address in self.base if CATALOG[type_of(address)]["found"] == "parent"}
        # Tagged resources go in the same plan, unless an untagged one is found through them.
        parents = {CATALOG[type_of(address)].get("parent", {}).get("type") for address in untagged}
        kept = {address for address in self.base if CATALOG[type_of(address)].get("like", type_of(address)) in parents} - untagged
        # A launch configuration cannot go before its group. test_agreement.py removes the settings that equal AWS's defaults.
        kept |= DEFAULTS | {address for address in untagged if type_of(address) == "aws_launch_configuration"}
        self.configure({}, without=set(self.base) - kept)
        self.compare("block removed", {}, self.stock_plan(self.state), self.stateless_plan())

    def update(self, edits, planned):
        """Applies the edits that need no replacement. For the first state, that is a change from outside."""

        # A renamed resource is another one to the first state, and the emulator cannot list a VPC after an IPv6 edit.
        # It also loses the tags of a user whose path changes, and stores updated numbers of API Gateway as strings.
        spoiled = ("aws_iam_user", "aws_api_gateway_rest_api", "aws_api_gateway_usage_plan")

        def is_applied(address, path):
            skipped = [*planned[address][2], *CATALOG[type_of(address)].get("seeds", []), "identifier", "cluster_identifier"]
            return path not in skipped and "ipv6" not in path and type_of(address) not in spoiled

        edits = {address: {path: value for path, value in own.items() if is_applied(address, path)} for address, own in edits.items()}
        planned = self.make_valid(edits, self.state)
        targets = [f"-target={address}" for address in self.base if planned[address][0] == "update"]
        messages = self.tofu("apply", "-auto-approve", "-refresh=false", "-parallelism=200", *targets, seconds=UPDATE_SECONDS)
        updated = self.hooked(messages, "apply_complete")
        after = self.state | {address: one for address, one in self.read_state().items() if address in updated}
        edits = {address: edits[address] for address in updated}
        self.counts["updated"] = len(updated)
        self.applied = {(type_of(address), path) for address in updated for path in edits[address]}
        self.configure(edits)
        self.compare("set and applied", edits, self.stock_plan(after), self.stateless_plan(), updated)
        self.configure({})
        stateless = self.stateless_plan()
        self.compare("applied and reverted", edits, self.stock_plan(after), stateless, updated)
        self.compare("changed from outside", edits, self.stock_plan(self.state), stateless, updated)

    # ---- Arguments that the provider does not read

    def refresh(self, probes):
        """Puts values into copies of the state's resources. Returns the attributes of those that the provider could read."""
        state = {}
        for name, (address, edits) in probes.items():
            instance = self.state[address]["instances"][0]
            state[name] = self.state[address] | {"instances": [instance | {"attributes": mutations.edited(instance["attributes"], edits)}]}
        self.configure({}, without=self.base)
        while True:
            self.write_state(state)
            messages = self.tofu("apply", "-refresh-only", "-auto-approve", "-parallelism=100", seconds=REFRESH_SECONDS)
            # The provider retries some requests that an invented value spoils.
            failed = self.hooked(messages, "refresh_start") - self.hooked(messages, "refresh_complete")
            failed |= {one.get("address") for one in self.errors(messages)} & set(state)
            if not failed:
                self.assertEqual(self.errors(messages), [])
                return {name: one["instances"][0]["attributes"] for name, one in self.read_state().items() if one["instances"]}
            self.say(f"cannot read {sorted(failed)}")
            state = {name: one for name, one in state.items() if name not in failed}

    def find_unread(self):
        """An invented value that survives a refresh shows an argument that only the state remembers."""
        probes = {}
        for address in self.base:
            unset = [(path, member) for path, member in self.editable(address) if mutations.get(self.base[address], path) is None]
            values = {
                path: mutations.other_value(path, member, None if "block" in member else self.current(address, path), complete=True)
                for path, member in unset
                if not member.get("write_only") and ("." not in path or mutations.get(self.attributes(address), path.rpartition(".")[0]))
            }
            probes[address] = (address, values)
        read = self.refresh(probes)
        # One of the values kept the provider from finding the resource, so each is tried alone.
        singles = {f"{one}_{i}": (one, dict([edit])) for one in probes if one not in read for i, edit in enumerate(probes[one][1].items())}
        read |= self.refresh(singles) if singles else {}
        survived = collections.defaultdict(list)
        for name, (address, values) in (probes | singles).items():
            for path, value in values.items() if name in read else ():
                survived[type_of(address), path].append(mutations.survives(value, mutations.get(read[name], path)))
        self.probed = set(survived)
        self.unread = {key for key, results in survived.items() if all(results)}
        self.say(f"probed {len(self.probed)} arguments, of which {len(self.unread)} are not read")

    # ---- Results

    def begin(self):
        self.counts, self.differences = collections.Counter(), {}
        self.compared, self.applied, self.probed, self.unread = set(), set(), set(), set()

    def findings(self):
        """The reason for each difference. An unread argument is one, unless plans agreed after it was applied."""
        written = {
            (type_of(one), path) for one in self.base for path, _ in self.editable(one) if mutations.get(self.base[one], path) is not None
        }
        proven = {(CATALOG[kind].get("like", kind), path) for kind, path in self.applied | written}
        unread = {(kind, path) for kind, path in self.unread if (CATALOG[kind].get("like", kind), path) not in proven}
        unread = {(kind, path) for kind, path in unread if path not in CATALOG[kind].get("remembered", {})}
        return dict.fromkeys(unread, "not read") | self.differences

    def assert_all_rejected(self):
        def is_covered(kind, path):
            row = CATALOG[kind]
            needs_records = row["found"] in ("parent", "record") and "parent" not in row
            return needs_records or any(f"{path}.".startswith(f"{one}.") for one in row.get("unrecorded", {}))

        self.assertEqual({key: reason for key, reason in self.findings().items() if not is_covered(*key)}, {})


class Sample(Differential):
    def test_plans_agree(self):
        self.create((DATA / "differential/sample.tf").read_text())
        self.begin()
        edits = {address: self.shortenings_of(address) for address in self.base}
        edits["aws_lambda_function.sample"] = {"publish": True, "memory_size": 256}
        edits["aws_iam_role.sample"] = {"force_detach_policies": True}
        self.configure(edits, without={"aws_iam_role_policy.sample"})
        self.compare("edited", edits, self.stock_plan(self.state), self.stateless_plan())
        self.assertEqual(set(self.differences), {("aws_lambda_function", "publish")})
        self.assert_all_rejected()


class Full(Differential):
    options = ("--all-services",)
    fixtures = (*DATA.glob("*.tf"), DATA / "differential/arguments.tf")
    results_file = "differential.json"

    def test_plans_agree(self):
        create_prerequisites(self)
        self.create("".join(path.read_text() for path in sorted(self.fixtures)))
        self.run_rounds()
        if os.environ.get("CSIS_UPDATE_GOLDEN"):
            (RESULTS / self.results_file).write_text(json.dumps(self.results(), indent=1) + "\n")
        else:
            self.assert_all_rejected()

    def run_rounds(self):
        self.begin()
        self.find_unread()
        self.round("unchanged", lambda address: {})
        changed = self.round("changed", self.changes_of)
        self.round("block added", self.additions_of)
        self.round("removed", self.removals_of)
        self.round("shortened or renamed", lambda address: self.shortenings_of(address) or self.renaming_of(address))
        self.remove_blocks()
        self.update(*changed)

    def results(self):
        tested = sorted({type_of(address) for address in self.base} - self.supporting)
        types = collections.defaultdict(dict)
        for (kind, path), reason in sorted(self.findings().items()):
            unset = [one for one in self.base if type_of(one) == kind and mutations.get(self.base[one], path) is None]
            default = mutations.get(self.attributes(unset[0]), path) if unset else None
            computed = dict(mutations.paths(self.schemas[kind]["block"])).get(path, {}).get("computed")
            types[kind][path] = {"found": reason} | (
                {"default": default} if default and not computed and isinstance(default, int | str) else {}
            )
        arguments = {(kind, path) for kind in tested for path, _ in mutations.paths(self.schemas[kind]["block"])}
        groups = {"arguments": arguments, "edited": self.compared, "applied": self.applied, "probed": self.probed}
        groups["reached"] = self.compared | self.probed
        # WAF statements contain each other, which gives tens of thousands of paths.
        counts = {name: sum(not path.startswith("rule.statement.") for _, path in group) for name, group in groups.items()}
        counts = {"resources": len(self.base)} | counts | self.counts
        return {"counts": counts, "tested": tested, "differences": {kind: types[kind] for kind in tested if kind in types}}


class Services(Full):
    fixtures = tuple(DATA / f"services/{name}.tf" for name in ("network", "gateways", "listed"))
    results_file = "differential-services.json"

    def create(self, fixtures):
        super().create(fixtures)
        # `Full` compares these. Here they are only parents.
        self.supporting = set(json.loads((RESULTS / Full.results_file).read_text())["tested"])


class Firewall(Services):
    """The schemas of WAF make every plan slow."""

    fixtures = (DATA / "services/network.tf", DATA / "services/firewall.tf")
    results_file = "differential-firewall.json"


if __name__ == "__main__":
    main()
