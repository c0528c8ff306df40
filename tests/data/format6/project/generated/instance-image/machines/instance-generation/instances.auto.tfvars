web_ami_id = "ami-872866248817afe5f"
gpu_ami_id = "ami-abc7df6da213b6faa"
