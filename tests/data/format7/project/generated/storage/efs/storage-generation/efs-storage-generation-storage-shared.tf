# Module call for storage shared, by cs-image-system (efs)
# allowed groups: team (gids as declared); public_read=false; requested state: active
module "storage_shared" {
  source    = "../../../../tfmodules/aws_storage_efs"
  providers = { aws = aws.efs }
  encrypted = true
  name      = "shared"
  access_points = {
    "team" = {
      "gid"         = 5001
      "path"        = "/team"
      "permissions" = "2770"
    }
  }
  default_subnet_zone = "us-east-2a"
  admit_own_group     = true
  tags                = { "csis_config" = "machine-learning-course-2026" }
}
output "storage_shared" {
  value       = module.storage_shared
  description = "Outputs of storage shared for remote-state consumers"
}
