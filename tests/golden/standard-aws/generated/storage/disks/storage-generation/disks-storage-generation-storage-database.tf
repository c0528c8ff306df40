# Module call for storage database, by cs-image-system (disks)
# allowed groups: operators (gids as declared); public_read=false; requested state: active
module "storage_database" {
  source      = "../../../../../../tfmodules/aws_storage_ebs"
  providers   = { aws = aws.disks }
  volume_type = "gp3"
  encrypted   = true
  name        = "database"
  size        = 50
  subnet_id   = "subnet-0d1d1d1d1d1d00021"
  backup = {
    "every_hours" = 24
    "keep_days"   = 14
    "role"        = "csis-standard-aws-us-east-1-backups"
  }
  tags = { "csis_config" = "standard-aws" }
}
output "storage_database" {
  value       = module.storage_database
  description = "Outputs of storage database for remote-state consumers"
}
