# Module call for storage files, by cs-image-system (s3)
# allowed groups: team (gids as declared); public_read=false; requested state: active
module "storage_files" {
  source         = "../../../../tfmodules/aws_storage_s3"
  providers      = { aws = aws.s3 }
  bucket_name    = "lab-123456789012-us-east-2-files"
  group_prefixes = ["team"]
  backup         = { "keep_days" = 14 }
  tags           = { "Department" = "physics", "csis_config" = "lab" }
}
output "storage_files" {
  value       = module.storage_files
  description = "Outputs of storage files for remote-state consumers"
}
