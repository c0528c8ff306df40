# Backend 'shared-state' (s3) partial configuration for workspace disks
bucket = "machine-learning-course-123456789012-us-east-2-state5e7d5e"
key = "machine-learning-course-/disks.tfstate"
region = "us-east-2"
encrypt = true
use_lockfile = true
