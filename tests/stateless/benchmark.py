# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares an unchanged stateless plan with an ordinary plan, in the emulator. Usage: benchmark.py [SIZE...]"""

import sys
import time

from estate import PROVIDER, EstateTest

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
    plans = {"stateless": estate.assert_converged, "with --records": lambda: estate.assert_converged(records)}

    def timed(name, plan):
        requests, start = estate.request_count(), time.monotonic()
        plan()
        print(f"{size} resources, {name}: {estate.request_count() - requests} requests, {time.monotonic() - start:.1f} s", flush=True)

    for name, plan in plans.items():
        timed(name, plan)
    estate.write('provider "aws" {\nignore_tags { key_prefixes = ["tofu-"] }\n}\n' + ROOT % (size // 5))
    estate.tofu_init()
    timed("tofu plan", lambda: estate.execute("tofu", "plan", "-detailed-exitcode"))


if __name__ == "__main__":
    for count in sys.argv[1:] or ["50", "500"]:
        fixture = EstateTest()
        try:
            fixture.setUp()
            measure(fixture, int(count))
        finally:
            fixture.doCleanups()
