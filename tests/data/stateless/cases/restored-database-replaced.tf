# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_dynamodb_table" "restored" {
  name                   = "restored"
  restore_source_name    = "source"
  restore_to_latest_time = true
  billing_mode           = "PAY_PER_REQUEST"
}

resource "aws_db_instance" "restored" {
  identifier          = "restored"
  instance_class      = "db.t3.micro"
  skip_final_snapshot = true
  restore_to_point_in_time {
    source_db_instance_identifier = "source"
    use_latest_restorable_time    = true
  }
}
