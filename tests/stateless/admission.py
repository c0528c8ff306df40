# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts the public root modules that `stateless check` admits. Usage: CSIS_PROGRAM=PATH admission.py CORPUS

CORPUS holds one checkout per repository. Each directory that configures the AWS provider is a root module. A call of a
terraform-aws-modules module uses its checkout in CORPUS, whatever version it asks for; other remote modules stay unread.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from pathlib import Path

MODULE_CALL = re.compile(r'^module "([^"]+)" \{.*?^\s*source\s*=\s*"([^"]+)"', re.M | re.S)
REGISTRY_SOURCE = re.compile(r"terraform-aws-modules/([\w-]+)/aws(?://(.*))?")


def source_of(folder):
    return "\n".join(path.read_text() for path in sorted(folder.glob("*.tf")))


def installed_modules(corpus, folder, prefix=""):
    for name, source in MODULE_CALL.findall(source_of(folder)):
        remote = REGISTRY_SOURCE.fullmatch(source)
        module = corpus / f"terraform-aws-{remote[1]}" / (remote[2] or "") if remote else folder / source
        if module.is_dir():
            yield {"Key": prefix + name, "Dir": str(module)}
            yield from installed_modules(corpus, module, f"{prefix}{name}.")


def check(root, options):
    """Returns the outcome and its reasons."""
    command = [os.environ["CSIS_PROGRAM"], "stateless", "check", root, "--json", *options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    report = json.loads(done.stdout or "{}")
    if "sound" not in report:
        return "rejected", {done.stderr.strip()}
    if not report["sound"]:
        return "rejected", {one["message"] for one in report["findings"] if one["severity"] == "error"}
    return "undecided" if report["undecided"] else "admitted", {one["message"] for one in report["undecided"]}


def measure(corpus):
    folders = {path.parent for path in corpus.rglob("*.tf")}
    roots = sorted(folder for folder in folders if re.search(r'^provider "aws"', source_of(folder), re.M))
    for root in roots:
        manifest = root / ".terraform/modules/modules.json"
        manifest.parent.mkdir(parents=True, exist_ok=True)
        manifest.write_text(json.dumps({"Modules": list(installed_modules(corpus, root))}))
    for title, options in (("Without a record store", []), ("With --records", [f"--records={corpus}"])):
        outcomes, reasons = defaultdict(Counter), Counter()
        for root in roots:
            outcome, messages = check(root, options)
            outcomes["all"][outcome] += 1
            outcomes[root.relative_to(corpus).parts[0]][outcome] += 1
            reasons.update(f"{outcome}: {message}" for message in messages)
        print(f"{title}, {len(roots)} root modules")
        for name, counts in outcomes.items():
            print(f"  {name}:", ", ".join(f"{counts[one]} {one}" for one in ("admitted", "undecided", "rejected")))
        for reason, count in reasons.most_common():
            print(f"{count:6} {reason}")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as scratch:
        measure(shutil.copytree(sys.argv[1], Path(scratch) / "corpus", symlinks=True, ignore=shutil.ignore_patterns(".git")))
