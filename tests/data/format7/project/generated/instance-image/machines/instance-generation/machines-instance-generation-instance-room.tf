# Module call for instance room, by cs-image-system (machines)
# owning group: team (by image linux); launch parameters stay as launched
module "instance_room" {
  source                      = "../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "room"
  ami_id                      = "ami-b4fe6a8fc4948625b"
  instance_type               = "t3.micro"
  associate_public_ip_address = true
  ssh_from                    = ["198.51.100.0/24"]
  vpc_id                      = data.aws_vpc.csis_instances.id
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, data.terraform_remote_state.efs.outputs.storage_shared.security_group_id]
  subnet_id                   = data.aws_subnet.csis_instances.id
  iam_instance_profile        = "csis-machine-learning-course--us-east-2"
  tags                        = { "csis_config" = "machine-learning-course-2026", "csis_internet" = "outbound", "csis_users_1" = ":27593:", "csis_users_3" = ":38627:" }
  user_data = sensitive(templatefile("${path.module}/user-data-room.sh.tftpl", {
    "ebs" = {
      "data" = {
        "device_name" = "/dev/xvdf"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_data.volume_id
      }
      "room-home" = {
        "device_name" = "/dev/xvdg"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_room_home.volume_id
      }
    }
    "efs" = {
      "shared" = {
        "access_point_id" = data.terraform_remote_state.efs.outputs.storage_shared.access_point_ids["team"]
        "file_system_id"  = data.terraform_remote_state.efs.outputs.storage_shared.file_system_id
      }
    }
    "group_gid"            = 5001
    "program"              = replace(file("${path.module}/reconciler-loader.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
  ebs_volumes = {
    "data" = {
      "device_name" = "/dev/xvdf"
      "volume_id"   = data.terraform_remote_state.disks.outputs.storage_data.volume_id
    }
    "room-home" = {
      "device_name" = "/dev/xvdg"
      "volume_id"   = data.terraform_remote_state.disks.outputs.storage_room_home.volume_id
    }
  }
  accounts = [
    "accounts 1",
    "group team 5001",
    "user member 38627 team - /bin/bash",
    "key member ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBBBBBBBBBBBBBBBBBBBtxDJHRPDui7bWMs6y1zeIJpG",
    "user owner 27593 team sudo /bin/bash",
    "key owner ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG",
    "mounts 1",
    "owner team 5001",
    "package amazon-ssm-agent amazon-ssm-agent",
    "package sudo sudo",
    "package chattr e2fsprogs",
    "package fuser psmisc",
    "package mkfs.xfs xfsprogs",
    "package mount.nfs4 nfs-utils",
    "package mount.efs amazon-efs-utils",
    "package aws awscli",
    "ssh keys",
    join(" ", ["mount ebs", data.terraform_remote_state.disks.outputs.storage_data.volume_id, "/dev/xvdf 2770 new /mnt/data"]),
    join(" ", ["mount efs", data.terraform_remote_state.efs.outputs.storage_shared.file_system_id, data.terraform_remote_state.efs.outputs.storage_shared.access_point_ids["team"], "- - /mnt/shared"]),
    join(" ", ["mount ebs", data.terraform_remote_state.disks.outputs.storage_room_home.volume_id, "/dev/xvdg 2770 new /home"]),
  ]
}
