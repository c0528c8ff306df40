# Module call for storage data, by cs-image-system (disks)
# allowed groups: team (gids as declared); public_read=false; requested state: active
module "storage_data" {
  source            = "../../../../tfmodules/aws_storage_ebs"
  providers         = { aws = aws.disks }
  volume_type       = "gp3"
  encrypted         = true
  name              = "data"
  size              = 50
  availability_zone = "us-east-2a"
  backup = {
    "every_hours" = 24
    "keep_days"   = 14
    "role"        = "csis-machine-learning-course-2026-us-east-2-backups"
  }
  tags = { "csis_config" = "machine-learning-course-2026" }
}
output "storage_data" {
  value       = module.storage_data
  description = "Outputs of storage data for remote-state consumers"
}
