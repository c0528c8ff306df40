# Module call for instance analysis, by cs-image-system (machines)
# owning group: research (by image workbench); launch parameters stay as launched
module "instance_analysis" {
  source                      = "../../../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "analysis"
  ami_id                      = "ami-0a1b2c3d4e5f60031"
  instance_type               = "t3.large"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, "sg-0a1b2c3d4e5f60011", data.terraform_remote_state.shares.outputs.storage_homes.security_group_id]
  subnet_id                   = "subnet-0a1b2c3d4e5f60021"
  iam_instance_profile        = "QuickstartSession"
  tags                        = { "Role" = "analysis", "csis_config" = "quickstart" }
  user_data = sensitive(templatefile("${path.module}/user-data-analysis.sh.tftpl", {
    "ebs" = {
      "results" = {
        "device_name" = "/dev/xvdf"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_results.volume_id
      }
    }
    "efs" = {
      "homes" = {
        "access_point_id" = data.terraform_remote_state.shares.outputs.storage_homes.access_point_ids["research"]
        "file_system_id"  = data.terraform_remote_state.shares.outputs.storage_homes.file_system_id
      }
    }
    "group_gid"            = 5002
    "program"              = replace(file("${path.module}/reconciler-loader.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
  ebs_volumes = {
    "results" = {
      "device_name" = "/dev/xvdf"
      "volume_id"   = data.terraform_remote_state.disks.outputs.storage_results.volume_id
    }
  }
  accounts = [
    "accounts 1",
    "group research 5002",
    "user csisadmin - users sudo /bin/bash",
    "key csisadmin ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEz5j7pF8Dx5H3Y0ILQGtxDJHRPDui7bWMs6y1zeIJpG admin@example.org",
    "user alice 6001 research sudo /bin/bash",
    "key alice ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAICrQrVOb0ZfQf2QKe+cuQ+SD9d7BeCx1iZyVNSv8x5EO alice@example.org",
    "user bob 6002 research - /bin/bash",
    "user carol 6003 research sudo /bin/bash",
    "key carol ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOJEDNPbbg+ABJfW0CmjuMpqECul+dpu7ceEUPkakqtV carol@example.org",
    "mounts 1",
    "owner research 5002",
    "package amazon-ssm-agent https://s3.us-east-2.amazonaws.com/amazon-ssm-us-east-2/latest/debian_{arch}/amazon-ssm-agent.deb",
    "package sudo sudo",
    "package chattr e2fsprogs",
    "package fuser psmisc",
    "package mkfs.xfs xfsprogs",
    "package mount.nfs4 nfs-common",
    "package mount.efs amazon-efs-utils",
    "package unattended-upgrade unattended-upgrades",
    "package nft nftables",
    "updates security",
    "guards 1",
    "filter nfs",
    join(" ", ["mount ebs", data.terraform_remote_state.disks.outputs.storage_results.volume_id, "/dev/xvdf 2770 new /mnt/results"]),
    join(" ", ["mount efs", data.terraform_remote_state.shares.outputs.storage_homes.file_system_id, data.terraform_remote_state.shares.outputs.storage_homes.access_point_ids["research"], "2770 - /mnt/homes"]),
  ]
}
