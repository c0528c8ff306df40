# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Types that the provider lists itself, against the emulator (simulated)."""

from estate import PROVIDER, EstateTest, main
from test_types import DATA, RESOURCE


class ListedByProvider(EstateTest):
    target = "sandbox"

    def test_resources_are_found_and_removed(self):
        self.aws("client('glue').create_job(Name='theirs', Role='jobs', Command={'Name': 'glueetl'})")
        fixtures = (DATA / "listed/main.tf").read_text()
        addresses = [".".join(labels) for labels in RESOURCE.findall(fixtures)]
        self.write(PROVIDER + fixtures)
        self.assertEqual(self.changes("apply", "--yes"), dict.fromkeys(addresses, "create"))
        self.assert_converged()
        self.write(PROVIDER)
        removed = self.changes("apply", "--yes", "--all-services", *(f"--allow-destroy={address}" for address in addresses))
        self.assertEqual(removed, dict.fromkeys(addresses, "destroy"))
        self.assertEqual(self.aws("client('glue').list_jobs()['JobNames']"), ["theirs"])


if __name__ == "__main__":
    main()
