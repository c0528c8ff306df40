# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What `status --all` and `snapshot list` say about backups. AWS and the applied meta-state are simulated."""

import json

from support import IDENTITY, ProjectTest, main

ROLE, EXPIRY = "csis-quickstart-us-east-2-backups", "2030-01-08T03:00:00.000Z"
VOLUME = "<volumeSet><item><volumeId>vol-1</volumeId><status>available</status></item></volumeSet>"
SNAPSHOT = f"""<snapshotSet><item><snapshotId>snap-1</snapshotId><volumeId>vol-1</volumeId><status>completed</status>
<tagSet><item><key>aws:dlm:expirationTime</key><value>{EXPIRY}</value></item></tagSet></item></snapshotSet>"""


def fault(code):
    return f"<ErrorResponse><Error><Code>{code}</Code></Error></ErrorResponse>"


class Backups(ProjectTest):
    def setUp(self):
        super().setUp()
        self.write(
            "meta-state/storage-state.yaml", json.dumps({"storages": {"results": {"state": "active", "facts": {"builder": "disks"}}}})
        )
        record = {"root": "disks", "id": "vol-1", "tags": {"csis_backup": f"{ROLE}/results"}}
        self.write("meta-state/resources.yaml", json.dumps({"storages": {"results": record}}))
        self.answers = {
            "GetCallerIdentity": (200, IDENTITY),
            "DescribeVolumes": (200, f"<DescribeVolumesResponse>{VOLUME}</DescribeVolumesResponse>"),
            "DescribeSnapshots": (200, f"<DescribeSnapshotsResponse>{SNAPSHOT}</DescribeSnapshotsResponse>"),
            "GetRole": (200, "<GetRoleResponse/>"),
        }
        self.set_policies(results="ENABLED", unrelated="ERROR")
        self.env["AWS_ENDPOINT_URL"] = self.serve(lambda path, _, body: self.answers[body.partition("Action=")[2].split("&")[0] or path])

    def set_policies(self, **states):
        self.answers["/policies"] = 200, {"Policies": [{"PolicyId": f"policy-{name}", "State": state} for name, state in states.items()]}
        for name in states:
            details = {"TargetTags": [{"Key": "csis_backup", "Value": f"{ROLE}/{name}"}]}
            self.answers[f"/policies/policy-{name}"] = 200, {"Policy": {"StatusMessage": "no access", "PolicyDetails": details}}

    def problems(self):
        found = json.loads(self.cli("status", "--all", "--json", code=None).stdout)["problems"]
        return "\n".join(one for one in found if "backup" in one)

    def test_backups_that_do_not_run(self):
        self.assertEqual(self.problems(), "")
        self.set_policies(results="ERROR")
        self.assertIn("policy-results of storage 'results' is in error (no access)", self.problems())
        self.answers["GetRole"] = 404, fault("NoSuchEntity")
        self.assertIn(f"The role {ROLE} does not exist", self.problems())

    def test_a_denied_request_is_no_absence(self):
        self.answers["GetRole"] = 403, fault("AccessDenied")
        self.assertEqual(self.problems(), "")
        (warning,) = json.loads(self.cli("status", "--all", "--json", code=None).stdout)["warnings"]
        self.assertRegex(warning, r"\ACannot check the backups and schedules: GetRole: AccessDenied.*\Z")

    def test_snapshots_show_their_expiry(self):
        self.assertRegex(self.cli("snapshot", "list").stdout, f"EXPIRES\nresults +snap-1 .*{EXPIRY}\n")
        self.assertEqual(json.loads(self.cli("snapshot", "list", "--json").stdout)["snapshots"][0]["expires"], EXPIRY)


main()
