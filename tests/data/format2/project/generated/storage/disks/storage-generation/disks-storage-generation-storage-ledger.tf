# Module call for storage ledger, by cs-image-system (disks)
# allowed groups: research (gids as declared); public_read=false; requested state: active
module "storage_ledger" {
  source      = "../../../../tfmodules/aws_storage_ebs"
  providers   = { aws = aws.disks }
  volume_type = "gp3"
  encrypted   = true
  name        = "ledger"
  size        = 20
  subnet_id   = "subnet-0a1b2c3d4e5f60021"
  tags        = { "Project" = "quickstart", "csis_config" = "quickstart" }
}
output "storage_ledger" {
  value       = module.storage_ledger
  description = "Outputs of storage ledger for remote-state consumers"
}
