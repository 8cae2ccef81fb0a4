// Hazards are results of a valid record that its signer almost certainly does not intend (docs/reference/hazards.md).
import { toHex } from "../crypto/bytes.ts";
import { originInProcess } from "../values/connector_origin.ts";
import type { DryRun, Shape } from "./answers.ts";
import { request } from "./node.ts";

export type Hazard = Shape<"Hazard">;

/** The connector may have to hash the file again. */
const connectorTimeoutMs = 70_000;

/** The hazards in one record's dry run, without those that a connector disproves. */
export async function hazardsOf(
  { hazards = [] }: DryRun["records"][number],
  chainId: Uint8Array,
): Promise<Hazard[]> {
  const areServed = await Promise.all(hazards.map((hazard) => isServed(hazard, chainId)));
  return hazards.filter((_, at) => !areServed[at]);
}

async function isServed({ unless_served: question }: Hazard, chainId: Uint8Array): Promise<boolean> {
  const url = originInProcess(question?.process);
  if (!url || !question?.path.startsWith("/v1/served/")) return false;
  // A connector requires the header from a page of another origin.
  const fetchOptions = { headers: { "Circula-Chain": toHex(chainId) } };
  return request({ url, fetchOptions, signal: AbortSignal.timeout(connectorTimeoutMs) }, question.path).then(
    ({ status }) => status === 204,
    () => false,
  );
}
