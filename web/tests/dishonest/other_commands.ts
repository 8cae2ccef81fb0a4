// The commands that are not clients under test. A command that is in neither list fails the test.

/** These ask a node and must not claim a proof. The test runs each as the regulator. */
export const unverifiedReads = [
  "clock",
  "find Buses",
  "tasks $asset",
  "show $asset",
  "show $asset --right O --json",
  "market",
  "overdue",
  "report sharing",
  "export catalogue -o out.json",
  "decide list",
  "decide show $decision",
  "voter list",
  "rules",
  "status",
  "page",
];

/** By reason. A name includes its subcommands. The test checks that their help claims no proof. */
export const notRun: Readonly<Record<string, string>> = {
  "asks no node":
    "digest, revenue, org, key, context, genesis, config, explain, manual, completion, version, draft merge, " +
    "export chain, policy witness",
  "manages the caller's own nodes or files":
    "demo, up, down, deploy, node, rejections, evidence, backup, restore, recover, bench",
  "changes the ledger, with the review of `sign` and the receipt of `submit`":
    "clock advance, sell, buy, import, approval, usage, bill-run, decide, voter, rules",
  "runs or manages a service, which acts on proofs but presents no answer as verified": "connector, portal",
};
