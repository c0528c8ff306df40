# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""How AWS refuses requests that the emulator would accept. The messages are shortened, and each row names its source."""

import json
import typing

EC2_ERRORS = "EC2 API Reference, error codes"
CAPACITY = "terraform-provider-aws, issues 37730 and 49863"


class Refusal(typing.NamedTuple):
    action: str
    status: int
    code: str
    message: str
    source: str
    advice: str = ""  # what a run must say besides the code
    times: int = 0  # after so many it ends by itself, and the run must succeed

    def reply(self):
        if self.action.startswith("ssm:"):
            return self.status, {}, json.dumps({"__type": self.code, "message": self.message})
        error = f"<Error><Code>{self.code}</Code><Message>{self.message}</Message></Error>"
        return self.status, {}, f"<Response><Errors>{error}</Errors><RequestID>1</RequestID></Response>"


REFUSALS = {
    "launch capacity": Refusal(
        "ec2:RunInstances", 500, "InsufficientInstanceCapacity", "Insufficient capacity.", CAPACITY, "another `machine_type`"
    ),
    "start capacity": Refusal(
        "ec2:StartInstances", 500, "InsufficientInstanceCapacity", "Insufficient capacity.", CAPACITY, "another `machine_type`"
    ),
    "vCPU quota": Refusal("ec2:RunInstances", 400, "VcpuLimitExceeded", "More vCPUs than the limit.", EC2_ERRORS, "higher vCPU quota"),
    "volume quota": Refusal("ec2:CreateVolume", 400, "VolumeLimitExceeded", "Too much storage.", EC2_ERRORS, "higher EBS quota"),
    "volume change": Refusal(
        "ec2:ModifyVolume",
        400,
        "VolumeModificationRateExceeded",
        "Wait between changes.",
        "EBS User Guide, modifying a volume",
        "in a few hours",
    ),
    "attachment": Refusal("ec2:AttachVolume", 400, "AttachmentLimitExceeded", "Too many volumes.", EC2_ERRORS),
    "snapshot": Refusal("ec2:CreateSnapshot", 400, "SnapshotLimitExceeded", "Too many snapshots.", EC2_ERRORS),
    # The caller may not use the account's default KMS key. CreateVolume succeeds, and the volume disappears.
    "dropped volume": Refusal(
        "ec2:DescribeVolumes", 400, "InvalidVolume.NotFound", "No such volume.", "reported to terraform-provider-aws", "kms:CreateGrant"
    ),
    "no agent": Refusal("ssm:SendCommand", 400, "InvalidInstanceId", "Not in a valid state.", "Systems Manager API Reference, SendCommand"),
    "outage": Refusal("ssm:GetCommandInvocation", 503, "ServiceUnavailable", "", "Systems Manager API Reference, common errors", times=9),
    "early poll": Refusal("ssm:GetCommandInvocation", 400, "InvalidPluginName", "", "observed by grapl-security/grapl", times=1),
}
