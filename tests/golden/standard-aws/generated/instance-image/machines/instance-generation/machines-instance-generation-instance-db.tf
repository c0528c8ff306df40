# Module call for instance db, by cs-image-system (machines)
# owning group: operators (by image server); launch parameters stay as launched
module "instance_db" {
  source                      = "../../../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "db"
  ami_id                      = data.aws_ssm_parameter.ami_db.insecure_value
  instance_type               = "t3.small"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, "sg-0d1d1d1d1d1d00011"]
  subnet_id                   = "subnet-0d1d1d1d1d1d00021"
  iam_instance_profile        = "StandardSession"
  tags                        = { "Role" = "database", "csis_config" = "standard-aws" }
  user_data = sensitive(templatefile("${path.module}/user-data-db.sh.tftpl", {
    "ebs" = {
      "database" = {
        "device_name" = "/dev/xvdf"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_database.volume_id
      }
    }
    "efs"                  = {}
    "group_gid"            = 5001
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
    "group operators 5001",
    "user owner 6001 operators sudo /bin/bash",
    "mounts 1",
    "owner operators 5001",
    "package amazon-ssm-agent amazon-ssm-agent",
    "package sudo sudo",
    "package chattr e2fsprogs",
    "package fuser psmisc",
    "package mkfs.xfs xfsprogs",
    "updates security",
    "guards 1",
    join(" ", ["mount ebs", data.terraform_remote_state.disks.outputs.storage_database.volume_id, "/dev/xvdf 2770 new /var/lib/database"]),
  ]
}
data "aws_ssm_parameter" "ami_db" {
  provider = aws.machines
  name     = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}
