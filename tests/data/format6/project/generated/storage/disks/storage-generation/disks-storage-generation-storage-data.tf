# Module call for storage data, by cs-image-system (disks)
# allowed groups: team (gids as declared); public_read=false; requested state: active
module "storage_data" {
  source            = "../../../../tfmodules/aws_storage_ebs"
  providers         = { aws = aws.disks }
  volume_type       = "gp3"
  encrypted         = true
  name              = "data"
  size              = 600
  availability_zone = "us-east-2a"
  backup = {
    "every_hours" = 168
    "keep_days"   = 14
    "role"        = "csis-lab-us-east-2-backups"
  }
  backup_cron = "cron(0 3 ? * SUN *)"
  backup_tags = { "Department" = "physics" }
  tags        = { "Department" = "physics", "csis_config" = "lab" }
}
output "storage_data" {
  value       = module.storage_data
  description = "Outputs of storage data for remote-state consumers"
}
