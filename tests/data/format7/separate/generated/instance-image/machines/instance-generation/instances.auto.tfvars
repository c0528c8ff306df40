analysis_ami_id = "ami-0a1b2c3d4e5f60031"
