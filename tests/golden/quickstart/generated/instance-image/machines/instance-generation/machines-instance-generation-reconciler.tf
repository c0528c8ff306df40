# New instances fetch reconciler.py from these parameters, and check its digest.
locals {
  reconciler      = replace(file("${path.module}/reconciler.py.gz.base64"), "/\\s/", "")
  reconciler_part = ceil(length(local.reconciler) / 11)
}
resource "aws_ssm_parameter" "csis_reconciler" {
  provider = aws.machines
  for_each = {
    "0"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/0"
    "1"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/1"
    "2"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/2"
    "3"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/3"
    "4"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/4"
    "5"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/5"
    "6"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/6"
    "7"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/7"
    "8"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/8"
    "9"  = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/9"
    "10" = "/csis/QuickstartSession/accounts/reconciler/quickstart-machines/10"
  }
  name      = each.value
  type      = "String"
  value     = "11 ${sha256(local.reconciler)} ${substr(local.reconciler, basename(each.key) * local.reconciler_part, local.reconciler_part)}"
  overwrite = true
  tags      = { "csis_config" = "quickstart" }
  lifecycle {
    ignore_changes = [overwrite]
  }
}
