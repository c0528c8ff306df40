web_ami_id = "ami-72cab188b518fb17e"
