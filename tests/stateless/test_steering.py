# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the differences that the catalog accepts, in the emulator (simulated).

Stateless mode plans nothing for a change of a `steering` argument. That is right only if OpenTofu, with a state, leaves
the resources as they are too.
"""

import base64
import json

import test_differential
from estate import main
from test_types import CATALOG, create_prerequisites, type_of

# The emulator cannot update a workgroup, and a validation only accepts the certificate's own record names.
UNCHECKED = ("aws_athena_workgroup", "aws_acm_certificate_validation")
# These follow the clock, or change when the provider sends the same settings again.
VOLATILE = ("latest_restorable_time", "etag", "last_modified_time")


class Steering(test_differential.Differential):
    fixtures = test_differential.Full.fixtures

    def accepted_edits(self, address):
        row = CATALOG[type_of(address)]
        # A plan compares the content that the `evidence` arguments name.
        accepted = set(row.get("steering", [])) - set(row.get("evidence", {})) - set(row.get("unrecorded", {}))
        return {path: value for path, value in self.changes_of(address).items() if path in accepted and type_of(address) not in UNCHECKED}

    def live_attributes(self, addresses):
        read = self.refresh({address: (address, {}) for address in addresses})
        self.assertCountEqual(read, addresses)
        return {(address, name): value for address in read for name, value in read[address].items() if name not in VOLATILE}

    def test_only_the_state_changes(self):
        create_prerequisites(self)
        self.create("".join(path.read_text() for path in sorted(self.fixtures)))
        edits = {address: self.accepted_edits(address) for address in self.base}
        planned = self.make_valid(edits, self.state)
        replaced = {address: planned[address][2] for address, own in edits.items() if own and planned[address][0] == "replace"}
        with self.subTest("no replacement"):
            self.assertEqual(replaced, {})
        edited = [address for address, own in edits.items() if own and planned[address][0] == "update"]
        self.assertTrue(edited)
        self.say(f"editing {sorted({(type_of(address), path) for address in edited for path in edits[address]})}")
        before = self.live_attributes(edited)

        self.write_state(self.state)
        self.configure(edits)
        journal = self.folder / "emulator/journal.jsonl"
        seen = len(journal.read_text().splitlines())
        targets = [f"-target={address}" for address in edited]
        messages = self.tofu("apply", "-auto-approve", "-refresh=false", "-parallelism=200", *targets, seconds=600)
        for entry in map(json.loads, journal.read_text().splitlines()[seen:]):
            self.say(f"sent {base64.b64decode(entry['body'])[:200]}")
        after = self.live_attributes(edited)
        self.assertEqual({key: (before[key], value) for key, value in after.items() if value != before[key]}, {})
        self.assertEqual(self.errors(messages), [])
        self.assertCountEqual(self.hooked(messages, "apply_complete"), edited)


class ServiceSteering(Steering):
    fixtures = test_differential.Services.fixtures


if __name__ == "__main__":
    main()
