# Module call for instance analysis, by cs-image-system (machines)
# owning group: analysts (by image desk); launch parameters stay as launched
module "instance_analysis" {
  source                      = "../../../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "analysis"
  ami_id                      = data.aws_ssm_parameter.ami_analysis.insecure_value
  instance_type               = "t3.small"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, "sg-0e2e2e2e2e2e00011", data.terraform_remote_state.shares.outputs.storage_homes.security_group_id, data.terraform_remote_state.shares.outputs.storage_datasets.security_group_id]
  subnet_id                   = "subnet-0e2e2e2e2e2e00021"
  iam_instance_profile        = "StandardSession"
  tags                        = { "Role" = "analysis", "csis_config" = "standard-aws-posix" }
  user_data = sensitive(templatefile("${path.module}/user-data-analysis.sh.tftpl", {
    "ebs" = {}
    "efs" = {
      "datasets" = {
        "access_point_id" = data.terraform_remote_state.shares.outputs.storage_datasets.access_point_ids["analysts"]
        "file_system_id"  = data.terraform_remote_state.shares.outputs.storage_datasets.file_system_id
      }
      "homes" = {
        "access_point_id" = data.terraform_remote_state.shares.outputs.storage_homes.access_point_ids["analysts"]
        "file_system_id"  = data.terraform_remote_state.shares.outputs.storage_homes.file_system_id
      }
    }
    "group_gid"            = 5003
    "program"              = replace(file("${path.module}/reconciler-loader.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
  accounts = [
    "accounts 1",
    "group analysts 5003",
    "user casey 6003 analysts sudo /bin/bash",
    "user drew 6004 analysts - /bin/bash",
    "user owner 6001 analysts sudo /bin/bash",
    "mounts 1",
    "owner analysts 5003",
    "package amazon-ssm-agent amazon-ssm-agent",
    "package sudo sudo",
    "package chattr e2fsprogs",
    "package fuser psmisc",
    "package mount.nfs4 nfs-utils",
    "package mount.efs amazon-efs-utils",
    "package nft nftables",
    "updates security",
    "guards 1",
    "filter nfs",
    "filter userdata",
    join(" ", ["mount efs", data.terraform_remote_state.shares.outputs.storage_homes.file_system_id, data.terraform_remote_state.shares.outputs.storage_homes.access_point_ids["analysts"], "2770 - /mnt/homes"]),
    join(" ", ["mount efs", data.terraform_remote_state.shares.outputs.storage_datasets.file_system_id, data.terraform_remote_state.shares.outputs.storage_datasets.access_point_ids["analysts"], "2775 - /mnt/datasets"]),
  ]
}
data "aws_ssm_parameter" "ami_analysis" {
  provider = aws.machines
  name     = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}
