# Module call for instance analysis, by cs-image-system (machines)
# owning group: research (by image workbench); launch parameters stay as launched
module "instance_analysis" {
  source                      = "../../../../tfmodules/aws_instance"
  providers                   = { aws = aws.machines }
  name                        = "analysis"
  ami_id                      = "ami-0a1b2c3d4e5f60031"
  instance_type               = "t3.medium"
  associate_public_ip_address = false
  vpc_security_group_ids      = [aws_security_group.csis_instances.id, "sg-0a1b2c3d4e5f60011"]
  subnet_id                   = "subnet-0a1b2c3d4e5f60021"
  iam_instance_profile        = "QuickstartSession"
  user_data = sensitive(templatefile("${path.module}/user-data-analysis.sh.tftpl", {
    "ebs"                  = {}
    "efs"                  = {}
    "group_gid"            = 5002
    "program"              = replace(file("${path.module}/reconciler-accounts-userdata.py.gz.base64"), "/\\s/", "")
    "sft_enrollment_token" = ""
  }))
}
