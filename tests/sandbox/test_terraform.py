# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""usage: test_terraform.py PROGRAM TOOL_VARIABLE MIRROR_VARIABLE TOOL_VERSION PROVIDER_VERSION

Applies a bucket with the given Terraform and provider, restarts the sandbox and expects an empty plan.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "modules"))
from harness import LAUNCHER, Skip, check, check_equal, find_python, main

PROGRAM, TOOL_VARIABLE, MIRROR_VARIABLE, TOOL_VERSION, PROVIDER_VERSION = sys.argv[1:]


def cli(*arguments):
    done = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)
    check(done.returncode == 0, f"{arguments} exited with {done.returncode}:\n{done.stdout[-4000:]}{done.stderr[-4000:]}")


def changes(events, *arguments):
    cli("run", "storage", "--no-dry-run", "--target", "sandbox", "--events", events, *arguments)
    by_kind = {event["event"]: event for event in map(json.loads, events.read_text().splitlines()) if event.get("root") == "buckets"}
    record = by_kind["gate"]["record"]
    check_equal(record["verdict"], "passed", "the gate result")
    check(record["toolVersion"].startswith(TOOL_VERSION + "."), f"planned with {record['toolVersion']}")
    return {action for action, count in by_kind["plan"]["counts"].items() if count}


def test():
    find_python()
    for name in (TOOL_VARIABLE, MIRROR_VARIABLE):
        if not os.environ.get(name):
            raise Skip(f"{name} is not set; ./test sets it when micromamba is installed")
    os.environ.update(CSIS_PROVIDER_MIRROR=os.environ[MIRROR_VARIABLE], CSIS_SANDBOX_LAUNCHER=str(LAUNCHER))
    os.environ["PATH"] = f"{Path(os.environ[TOOL_VARIABLE]).parent}:{os.environ['PATH']}"
    with tempfile.TemporaryDirectory(prefix="csis-terraform-") as folder:
        project = Path(folder, "project")
        cli("init-config", project, "--from", "quickstart")
        os.chdir(project)
        tools = Path("cfg/tools.yml")
        tools.write_text(tools.read_text().replace("binary: tofu", "binary: terraform"))
        Path("instances/instances.yaml").unlink()
        Path("storages/storages.yaml").write_text(
            "storages:\n  - {name: archive, type: buckets, bucket_name: dotted.name, groups: [research]}\n"
        )
        try:
            check_equal(changes(Path(folder, "first"), "--apply"), {"create"}, "the first plan")
            cli("sandbox", "stop")
            check_equal(changes(Path(folder, "second"), "--until", "gate"), {"unchanged"}, "the plan after a restart")
            locks = "".join(path.read_text() for path in project.rglob(".terraform.lock.hcl"))
            used = set(re.findall(r'terraform\.io/hashicorp/aws" \{\s+version\s+= "(\d+)', locks))
            check_equal(used, {PROVIDER_VERSION}, "the provider version")
        finally:
            cli("sandbox", "stop")


sys.exit(main(test))
