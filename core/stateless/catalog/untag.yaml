# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The operation that removes tags in each service, unless a type has its own `untag`. Placeholders are the provider's
# attributes. The list element that holds {@key} is repeated for each tag key.
acm: {RemoveTagsFromCertificate: {CertificateArn: "{arn}", Tags: &pairs [{Key: "{@key}"}]}}
apigateway: {UntagResource: {resourceArn: "{arn}", tagKeys: ["{@key}"]}}
autoscaling: {DeleteTags: {Tags: [{ResourceType: auto-scaling-group, ResourceId: "{id}", Key: "{@key}"}]}}
cloudfront: {UntagResource: {Resource: "{arn}", TagKeys: {Items: &keys ["{@key}"]}}}
cloudwatch: {UntagResource: {ResourceARN: "{arn}", TagKeys: *keys}}
dlm: {UntagResource: {ResourceArn: "{arn}", TagKeys: *keys}}
dynamodb: {UntagResource: {ResourceArn: "{arn}", TagKeys: *keys}}
ec2: {DeleteTags: {Resources: ["{id}"], Tags: *pairs}}
ecr: {UntagResource: {resourceArn: "{arn}", tagKeys: *keys}}
ecs: {UntagResource: {resourceArn: "{id}", tagKeys: *keys}}
efs: {UntagResource: {ResourceId: "{id}", TagKeys: *keys}}
eks: {UntagResource: {resourceArn: "{arn}", tagKeys: *keys}}
elasticache: {RemoveTagsFromResource: {ResourceName: "{arn}", TagKeys: *keys}}
elb: {RemoveTags: {LoadBalancerNames: ["{id}"], Tags: *pairs}}
elbv2: {RemoveTags: {ResourceArns: ["{id}"], TagKeys: *keys}}
events: {UntagResource: {ResourceARN: "{arn}", TagKeys: *keys}}
kinesis: {RemoveTagsFromStream: {StreamName: "{name}", TagKeys: *keys}}
kms: {UntagResource: {KeyId: "{id}", TagKeys: *keys}}
lambda: {UntagResource: {Resource: "{arn}", TagKeys: *keys}}
logs: {UntagResource: {resourceArn: "{arn}", tagKeys: *keys}}
rds: {RemoveTagsFromResource: {ResourceName: "{arn}", TagKeys: *keys}}
redshift: {DeleteTags: {ResourceName: "{arn}", TagKeys: *keys}}
# S3 can only replace all tags of a bucket, so untag.cpp reads them and writes back the others.
s3: {GetBucketTagging: {Bucket: "{id}"}}
secretsmanager: {UntagResource: {SecretId: "{id}", TagKeys: *keys}}
sns: {UntagResource: {ResourceArn: "{id}", TagKeys: *keys}}
sqs: {UntagQueue: {QueueUrl: "{id}", TagKeys: *keys}}
ssm: {RemoveTagsFromResource: {ResourceType: Parameter, ResourceId: "{id}", TagKeys: *keys}}
stepfunctions: {UntagResource: {resourceArn: "{id}", tagKeys: *keys}}
wafv2: {UntagResource: {ResourceARN: "{arn}", TagKeys: *keys}}

# Services that are listed through Cloud Control
amp: {UntagResource: {resourceArn: "{arn}", tagKeys: *keys}}
apigatewayv2: {UntagResource: {ResourceArn: "{arn}", TagKeys: *keys}}
appconfig: {UntagResource: {ResourceArn: "{arn}", TagKeys: *keys}}
athena: {UntagResource: {ResourceARN: "{arn}", TagKeys: *keys}}
backup: {UntagResource: {ResourceArn: "{arn}", TagKeyList: *keys}}
codeartifact: {UntagResource: {resourceArn: "{arn}", tagKeys: *keys}}
scheduler: {UntagResource: {ResourceArn: "{arn}", TagKeys: *keys}}
xray: {UntagResource: {ResourceARN: "{arn}", TagKeys: *keys}}

# Services that the provider lists
glue: {UntagResource: {ResourceArn: "{arn}", TagsToRemove: *keys}}
route53resolver: {UntagResource: {ResourceArn: "{arn}", TagKeys: *keys}}
