room_ami_id = "ami-b4fe6a8fc4948625b"
