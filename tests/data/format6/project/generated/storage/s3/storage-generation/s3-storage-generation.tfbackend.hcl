# Backend 'shared-state' (s3) partial configuration for workspace s3
bucket = "lab-123456789012-us-east-2-state"
key = "lab/s3.tfstate"
region = "us-east-2"
encrypt = true
use_lockfile = true
