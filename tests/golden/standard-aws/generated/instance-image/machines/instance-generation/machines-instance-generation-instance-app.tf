# Module call for instance app, by cs-image-system (machines)
# owning group: operators (by image server); launch parameters stay as launched
module "instance_app" {
  source                      = "../../../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "app"
  ami_id                      = data.aws_ssm_parameter.ami_app.insecure_value
  instance_type               = "t3.micro"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, "sg-0d1d1d1d1d1d00011"]
  subnet_id                   = "subnet-0d1d1d1d1d1d00021"
  iam_instance_profile        = "StandardSession"
  tags                        = { "Role" = "app", "csis_config" = "standard-aws" }
  user_data = sensitive(templatefile("${path.module}/user-data-app.sh.tftpl", {
    "ebs"                  = {}
    "efs"                  = {}
    "group_gid"            = 5001
    "program"              = replace(file("${path.module}/reconciler-loader.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
  accounts = [
    "accounts 1",
    "group operators 5001",
    "user owner 6001 operators sudo /bin/bash",
    "mounts 1",
    "owner operators 5001",
    "package amazon-ssm-agent amazon-ssm-agent",
    "package sudo sudo",
    "package aws awscli",
    "updates security",
    "guards 1",
  ]
}
data "aws_ssm_parameter" "ami_app" {
  provider = aws.machines
  name     = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}
