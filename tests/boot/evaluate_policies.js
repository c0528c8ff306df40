// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Reads {policies, buckets, checks} from standard input, and prints the decision of iam-simulate for each check.
const { runSimulation } = require("@cloud-copilot/iam-simulate");

const account = "123456789012";
// A key's default policy, which leaves the decision to IAM.
const keyPolicy = {
  Version: "2012-10-17",
  Statement: [{ Effect: "Allow", Principal: { AWS: `arn:aws:iam::${account}:root` }, Action: "kms:*", Resource: "*" }],
};

async function decide(policies, buckets, [action, resource, contextVariables]) {
  const [, instance] = contextVariables["aws:userid"].split(":");
  const role = contextVariables["aws:PrincipalArn"]?.split("/").at(-1);
  const response = await runSimulation(
    {
      identityPolicies: policies.map((policy, index) => ({ name: `part${index + 1}`, policy })),
      serviceControlPolicies: [],
      resourceControlPolicies: [],
      resourcePolicy: action.startsWith("kms:") ? keyPolicy : buckets[resource.split(":::")[1]?.split("/")[0]],
      request: {
        principal: instance ? `arn:aws:sts::${account}:assumed-role/${role}/${instance}` : `arn:aws:iam::${account}:user/test`,
        action,
        resource: { resource, accountId: account },
        contextVariables,
      },
    },
    {},
  );
  if (response.resultType === "error") return `cannot evaluate ${action} on ${resource}: ${JSON.stringify(response.errors)}`;
  // For `*`, the library is satisfied if any one resource is allowed.
  const isPartial = response.results?.every((one) => one.resourcePattern !== resource || one.analysis.result !== "Allowed");
  return response.overallResult === "Allowed" && isPartial ? "ImplicitlyDenied" : response.overallResult;
}

async function main() {
  const { policies, buckets, checks } = JSON.parse(require("node:fs").readFileSync(0, "utf8"));
  const decisions = [];
  for (const check of checks) decisions.push(await decide(policies, buckets, check));
  console.log(JSON.stringify(decisions));
}

main();
