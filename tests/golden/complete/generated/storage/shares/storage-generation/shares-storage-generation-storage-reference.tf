# Module call for storage reference, by cs-image-system (shares)
module "storage_reference" {
  source                  = "../../../../../../tfmodules/aws_storage_efs"
  providers               = { aws = aws.shares }
  performance_mode        = "generalPurpose"
  encrypted               = true
  name                    = "reference"
  existing_file_system_id = "fs-0c0c0c0c0c0c00041"
  public_read             = true
  tags                    = { "Owner" = "platform", "csis_config" = "complete" }
}
output "storage_reference" {
  value       = module.storage_reference
  description = "Outputs of storage reference for remote-state consumers"
}
