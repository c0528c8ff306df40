# New instances fetch reconciler.py from these parameters, and check its digest.
locals {
  reconciler      = replace(file("${path.module}/reconciler.py.gz.base64"), "/\\s/", "")
  reconciler_part = ceil(length(local.reconciler) / 8)
}
resource "aws_ssm_parameter" "csis_reconciler" {
  provider = aws.machines
  for_each = {
    "0" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/0"
    "1" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/1"
    "2" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/2"
    "3" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/3"
    "4" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/4"
    "5" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/5"
    "6" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/6"
    "7" = "/csis/csis-lab-us-east-2/accounts/reconciler/lab-machines/7"
  }
  name  = each.value
  type  = "String"
  value = "8 ${sha256(local.reconciler)} ${substr(local.reconciler, basename(each.key) * local.reconciler_part, local.reconciler_part)}"
  tags  = { "csis_config" = "lab" }
  lifecycle {
    ignore_changes = [overwrite]
  }
}
