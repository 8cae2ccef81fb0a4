// The SDK's calls that take a node and a trust policy.
import * as sdk from "circula";
import { vi } from "vitest";
import { jsonAnswer } from "./answer.ts";
import type { Client } from "./trial.ts";
import type { World } from "./world.ts";

type Call = (node: sdk.LedgerNode, world: World) => Promise<unknown>;

const hexOf = (asset: string) => sdk.toHex(sdk.objectId("asset", asset));
const year = ({ today }: World) => Number(today.slice(0, 4));

const calls: Readonly<
  Record<string, readonly [member: string, call: Call, Pick<Client, "proves" | "isUndated" | "mayOmit">]>
> = {
  assetReport: [
    "provider",
    (node, world) => sdk.assetReport(node, world.policy, world.market.oid("provider"), year(world)),
    { proves: ["246800"], mayOmit: /reports\/assets/ },
  ],
  operationReport: [
    "department",
    (node, world) => sdk.operationReport(node, world.policy, world.operation, year(world)),
    { proves: ["Permits"] },
  ],
  proveSubject: [
    "buyer",
    async (node, { policy, asset }) =>
      (await sdk.proveSubject(node, policy, `right/${hexOf(asset)}/O`, { ask: "history" })).facts,
    { proves: ["merchant"] },
  ],
  fetchProof: [
    "buyer",
    async (node, { policy, asset }) =>
      (await sdk.fetchProof(node, policy, `/v1/proofs/title/${hexOf(asset)}`)).found,
    { proves: ["provider"] },
  ],
  recomputeIncome: [
    "vendor-b",
    async (node, { policy, market }) => {
      const subject = `income/${market.oid("vendor-b")}/CNY`;
      const { facts } = await sdk.proveSubject(node, policy, subject, { ask: "history" });
      return { block: facts.block, lines: await sdk.recomputeIncome(node, facts, policy) };
    },
    { proves: ["lines = 3"] },
  ],
  findConnector: [
    "buyer",
    async (node, world) => ({ origin: await sdk.findConnector(node, world.policy, world.contract) }),
    { proves: ["seller.invalid"], isUndated: true },
  ],
  fetchRevision: [
    "broker",
    async (node, { policy, market, connector: url, folderDeal: subject }) => {
      const client = { url, subject, chainId: market.chainId, key: (await market.signer("broker")).seed };
      const { folder } = await sdk.fetchAccess(client);
      return folder && sdk.fetchRevision(node, policy, client, folder);
    },
    { proves: ["north.csv", "isRecorded = true"], isUndated: true },
  ],
};

export const sdkClients = Object.entries(calls).map(
  ([name, [member, call, options]]): Client => ({
    name,
    kind: "SDK",
    family: name,
    ...options,
    async open(world) {
      const { seed } = await world.market.signer(member);
      const items = new Map<string, string>();
      const memory = { getItem: items.get.bind(items), setItem: items.set.bind(items) };
      const node = await sdk.openSession({ url: world.proxy.url, memory }, seed, world.market.chainId);
      return async (laterMs) => {
        vi.setSystemTime(Date.now() + laterMs);
        try {
          return jsonAnswer(await call(node, world));
        } catch (fault) {
          if (fault instanceof sdk.LedgerError) return { failed: fault.message };
          throw fault;
        } finally {
          vi.useRealTimers();
        }
      };
    },
  }),
);

export const callsNotRun: Readonly<Record<string, string>> = {
  acceptRestart: "sends no request",
  publishRevision: "changes a host's store, and proves keys with the function that fetchRevision uses",
};
