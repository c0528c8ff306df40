# Module call for instance db, by cs-image-system (machines)
# owning group: engineering (by image server); launch parameters stay as launched
module "instance_db" {
  source                      = "../../../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "db"
  ami_id                      = data.aws_ssm_parameter.ami_db.insecure_value
  instance_type               = "t3.small"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, "sg-0e2e2e2e2e2e00011", data.terraform_remote_state.shares.outputs.storage_homes.security_group_id]
  subnet_id                   = "subnet-0e2e2e2e2e2e00021"
  iam_instance_profile        = "StandardSession"
  tags                        = { "Role" = "database", "csis_config" = "standard-aws-posix" }
  user_data = sensitive(templatefile("${path.module}/user-data-db.sh.tftpl", {
    "ebs" = {
      "database" = {
        "device_name" = "/dev/xvdf"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_database.volume_id
      }
    }
    "efs" = {
      "homes" = {
        "access_point_id" = data.terraform_remote_state.shares.outputs.storage_homes.access_point_ids["engineering"]
        "file_system_id"  = data.terraform_remote_state.shares.outputs.storage_homes.file_system_id
      }
    }
    "group_gid"            = 5002
    "program"              = replace(file("${path.module}/reconciler-loader.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
  ebs_volumes = {
    "database" = {
      "device_name" = "/dev/xvdf"
      "volume_id"   = data.terraform_remote_state.disks.outputs.storage_database.volume_id
    }
  }
  accounts = [
    "accounts 1",
    "group engineering 5002",
    "user blake 6002 engineering sudo /bin/bash",
    "user casey 6003 engineering - /bin/bash",
    "user owner 6001 engineering sudo /bin/bash",
    "mounts 1",
    "owner engineering 5002",
    "package amazon-ssm-agent amazon-ssm-agent",
    "package sudo sudo",
    "package chattr e2fsprogs",
    "package fuser psmisc",
    "package mkfs.xfs xfsprogs",
    "package mount.nfs4 nfs-utils",
    "package mount.efs amazon-efs-utils",
    "package nft nftables",
    "updates security",
    "guards 1",
    "filter nfs",
    join(" ", ["mount ebs", data.terraform_remote_state.disks.outputs.storage_database.volume_id, "/dev/xvdf 2770 new /var/lib/database"]),
    join(" ", ["mount efs", data.terraform_remote_state.shares.outputs.storage_homes.file_system_id, data.terraform_remote_state.shares.outputs.storage_homes.access_point_ids["engineering"], "2770 - /mnt/homes"]),
  ]
}
data "aws_ssm_parameter" "ami_db" {
  provider = aws.machines
  name     = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}
