# Module call for storage web-home, by cs-image-system (disks)
# allowed groups: team (gids as declared); public_read=false; requested state: active
module "storage_web_home" {
  source            = "../../../../tfmodules/aws_storage_ebs"
  providers         = { aws = aws.disks }
  volume_type       = "gp3"
  encrypted         = true
  name              = "web-home"
  size              = 20
  availability_zone = "us-east-2a"
  backup = {
    "every_hours" = 24
    "keep_days"   = 14
    "role"        = "csis-lab-us-east-2-backups"
  }
  backup_tags = { "Department" = "physics" }
  tags        = { "Department" = "physics", "csis_config" = "lab" }
}
output "storage_web_home" {
  value       = module.storage_web_home
  description = "Outputs of storage web-home for remote-state consumers"
}
