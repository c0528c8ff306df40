# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares an unchanged stateless plan with an ordinary plan, in the emulator. Usage: benchmark.py [SIZE...]"""

import statistics
import sys
import time

from estate import PROVIDER, EstateTest

MAX_CALLS, MAX_TIME = 1.15, 1
ROOT = """
resource "aws_iam_role" "a" {
  count              = %d
  name               = "role-${count.index}"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }] })
}
resource "aws_iam_role_policy" "a" {
  count  = length(aws_iam_role.a)
  name   = "read"
  role   = aws_iam_role.a[count.index].name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}
resource "aws_internet_gateway" "a" { count = 3 * length(aws_iam_role.a) }
"""


def measure(estate, size):
    estate.write(PROVIDER + ROOT % (size // 5))
    records = f"--records={estate.folder}"
    estate.stateless("apply", "--yes", "--parallelism=50", records)
    estate.stateless("export-state", "terraform.tfstate", records)
    plans = {"stateless": lambda: estate.assert_converged("--allow-unrecorded"), "with --records": lambda: estate.assert_converged(records)}

    def cost(plan):
        """The median number of requests and seconds."""
        runs = []
        for _ in range(3):
            requests, start = estate.request_count(), time.monotonic()
            plan()
            runs.append((estate.request_count() - requests, time.monotonic() - start))
        return [statistics.median(values) for values in zip(*runs, strict=True)]

    costs = {name: cost(plan) for name, plan in plans.items()}
    estate.write('provider "aws" {\nignore_tags { key_prefixes = ["tofu-"] }\n}\n' + ROOT % (size // 5))
    estate.tofu_init()
    stock = costs["tofu plan"] = cost(lambda: estate.execute("tofu", "plan", "-detailed-exitcode"))
    for name, (requests, seconds) in costs.items():
        ratios = f"{requests / stock[0]:.2f}x, {seconds / stock[1]:.2f}x"
        print(f"{size} resources, {name}: {requests} requests, {seconds:.1f} s ({ratios})", flush=True)
    if size < 500:  # the calls that every plan makes once weigh too much
        return True
    return all(requests <= MAX_CALLS * stock[0] and seconds <= MAX_TIME * stock[1] for requests, seconds in costs.values())


if __name__ == "__main__":
    met = []
    for count in sys.argv[1:] or ["50", "500"]:
        fixture = EstateTest()
        try:
            fixture.setUp()
            met.append(measure(fixture, int(count)))
        finally:
            fixture.doCleanups()
    if not all(met):
        sys.exit(f"A plan missed the target of {MAX_CALLS}x the requests and {MAX_TIME}x the time.")
