# New instances fetch reconciler.py from these parameters, and check its digest.
locals {
  reconciler      = replace(file("${path.module}/reconciler.py.gz.base64"), "/\\s/", "")
  reconciler_part = ceil(length(local.reconciler) / 11)
}
resource "aws_ssm_parameter" "csis_reconciler" {
  provider = aws.machines
  for_each = {
    "0"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/0"
    "1"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/1"
    "2"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/2"
    "3"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/3"
    "4"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/4"
    "5"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/5"
    "6"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/6"
    "7"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/7"
    "8"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/8"
    "9"  = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/9"
    "10" = "/csis/StandardSession/accounts/reconciler/standard_aws-machines/10"
  }
  name      = each.value
  type      = "String"
  value     = "11 ${sha256(local.reconciler)} ${substr(local.reconciler, basename(each.key) * local.reconciler_part, local.reconciler_part)}"
  overwrite = true
  tags      = { "csis_config" = "standard-aws" }
  lifecycle {
    ignore_changes = [overwrite]
  }
}
