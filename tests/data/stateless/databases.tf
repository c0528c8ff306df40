# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_db_option_group" "c" {
  engine_name          = "mysql"
  major_engine_version = "8.0"
}

resource "aws_rds_cluster" "c" {
  engine                      = "aurora-postgresql"
  master_username             = "lab"
  manage_master_user_password = true
  skip_final_snapshot         = true
}

resource "aws_rds_cluster_instance" "c" {
  cluster_identifier = aws_rds_cluster.c.id
  engine             = aws_rds_cluster.c.engine
  instance_class     = "db.t3.medium"
}

resource "aws_elasticache_subnet_group" "c" {
  name       = "c"
  subnet_ids = aws_subnet.c[*].id
}
