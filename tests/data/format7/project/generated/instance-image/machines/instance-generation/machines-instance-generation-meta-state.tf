# Holds this root module's meta-state for all clones. cs-image-system writes it after each apply.
resource "terraform_data" "csis_meta_state" {
  lifecycle {
    ignore_changes = all
  }
}
