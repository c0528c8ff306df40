# Module call for storage files, by cs-image-system (s3)
# allowed groups: team (gids as declared); public_read=false; requested state: active
module "storage_files" {
  source         = "../../../../tfmodules/aws_storage_s3"
  providers      = { aws = aws.s3 }
  bucket_name    = "machine-learning-course-123456789012-us-east-2-filesf18c9e"
  group_prefixes = ["team"]
  tags           = { "csis_config" = "machine-learning-course-2026" }
}
output "storage_files" {
  value       = module.storage_files
  description = "Outputs of storage files for remote-state consumers"
}
