# Module call for instance web, by cs-image-system (machines)
# owning group: team (by image ubuntu-24.04); launch parameters stay as launched
module "instance_web" {
  source                      = "../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "web"
  ami_id                      = "ami-872866248817afe5f"
  instance_type               = "t3.micro"
  associate_public_ip_address = true
  metadata_hop_limit          = 2
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, data.terraform_remote_state.efs.outputs.storage_shared.security_group_id]
  subnet_id                   = data.aws_subnet.csis_instances.id
  iam_instance_profile        = "csis-lab-us-east-2"
  tags                        = { "Department" = "physics", "csis_config" = "lab", "csis_internet" = "outbound", "csis_users_1" = ":27593:", "csis_users_3" = ":38627:" }
  user_data = sensitive(templatefile("${path.module}/user-data-web.sh.tftpl", {
    "ebs" = {
      "web-home" = {
        "device_name" = "/dev/xvdf"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_web_home.volume_id
      }
    }
    "efs" = {
      "shared" = {
        "file_system_id" = data.terraform_remote_state.efs.outputs.storage_shared.file_system_id
      }
    }
    "group_gid"            = 5001
    "program"              = replace(file("${path.module}/reconciler-loader.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
  ebs_volumes = {
    "web-home" = {
      "device_name" = "/dev/xvdf"
      "volume_id"   = data.terraform_remote_state.disks.outputs.storage_web_home.volume_id
    }
  }
  accounts = [
    "accounts 1",
    "group team 5001",
    "user member 38627 team - /bin/bash",
    "key member ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBBBBBBBBBBBBBBBBBBBtxDJHRPDui7bWMs6y1zeIJpG",
    "user owner 27593 team sudo /bin/zsh",
    "key owner ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG",
    "mounts 1",
    "owner team 5001",
    "package amazon-ssm-agent https://s3.us-east-2.amazonaws.com/amazon-ssm-us-east-2/latest/debian_{arch}/amazon-ssm-agent.deb",
    "package sudo sudo",
    "package chattr e2fsprogs",
    "package fuser psmisc",
    "package mkfs.xfs xfsprogs",
    "package mount.nfs4 nfs-common",
    "package dockerd docker.io",
    "package git -",
    "package zsh -",
    "docker 1",
    join(" ", ["mount efs", data.terraform_remote_state.efs.outputs.storage_shared.file_system_id, "/team 2770 efs.us-east-2.amazonaws.com /mnt/shared"]),
    join(" ", ["mount ebs", data.terraform_remote_state.disks.outputs.storage_web_home.volume_id, "/dev/xvdf 2770 new /home"]),
  ]
}
