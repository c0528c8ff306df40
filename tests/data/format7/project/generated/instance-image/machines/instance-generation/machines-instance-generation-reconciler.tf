# New instances fetch reconciler.py from these parameters, and check its digest.
locals {
  reconciler      = replace(file("${path.module}/reconciler.py.gz.base64"), "/\\s/", "")
  reconciler_part = ceil(length(local.reconciler) / 9)
}
resource "aws_ssm_parameter" "csis_reconciler" {
  provider = aws.machines
  for_each = {
    "0" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/0"
    "1" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/1"
    "2" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/2"
    "3" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/3"
    "4" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/4"
    "5" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/5"
    "6" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/6"
    "7" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/7"
    "8" = "/csis/csis-machine-learning-course--us-east-2/accounts/reconciler/machine_learning_course_2026-machines/8"
  }
  name      = each.value
  type      = "String"
  value     = "9 ${sha256(local.reconciler)} ${substr(local.reconciler, basename(each.key) * local.reconciler_part, local.reconciler_part)}"
  overwrite = true
  tags      = { "csis_config" = "machine-learning-course-2026" }
  lifecycle {
    ignore_changes = [overwrite]
  }
}
