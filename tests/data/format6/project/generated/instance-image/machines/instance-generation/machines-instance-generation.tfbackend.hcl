# Backend 'shared-state' (s3) partial configuration for workspace machines
bucket = "lab-123456789012-us-east-2-state"
key = "lab/machines.tfstate"
region = "us-east-2"
encrypt = true
use_lockfile = true
