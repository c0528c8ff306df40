# Module call for instance web, by cs-image-system (machines)
# owning group: team (by image linux); launch parameters stay as launched
module "instance_web" {
  source                      = "../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "web"
  ami_id                      = "ami-72cab188b518fb17e"
  instance_type               = "t3.micro"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id]
  subnet_id                   = data.aws_subnet.csis_instances.id
  iam_instance_profile        = "csis-project-us-east-1"
  tags                        = { "csis_config" = "project" }
  user_data = templatefile("${path.module}/user-data-web.sh.tftpl", {
    "ebs" = {
      "data" = {
        "device_name" = "/dev/xvdf"
        "volume_id"   = data.terraform_remote_state.disks.outputs.storage_data.volume_id
      }
    }
    "efs"                  = {}
    "group_gid"            = 5001
    "sft_enrollment_token" = ""
  })
  ebs_volumes = {
    "data" = {
      "device_name" = "/dev/xvdf"
      "volume_id"   = data.terraform_remote_state.disks.outputs.storage_data.volume_id
    }
  }
  accounts = [
    "accounts 1",
    "group team 5001",
    "user owner 27593 team sudo /bin/bash",
    "key owner ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIM7R3Bi0AK6iGIXqY/i7cgJ7oNBSsdDxXoRRHrMf/OyP",
  ]
}
