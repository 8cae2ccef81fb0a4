// Hazards are results of a valid record that its signer almost certainly does not intend (docs/reference/hazards.md).
import { originInProcess } from "../values/connector_origin.ts";
import type { DryRun, Shape } from "./answers.ts";
import { request } from "./node.ts";

export type Hazard = Shape<"Hazard">;

/** The connector may have to hash the file again. */
const connectorTimeoutMs = 70_000;

/** The hazards in one record's dry run, without those that a connector disproves. */
export async function hazardsOf({ hazards = [] }: DryRun["records"][number]): Promise<Hazard[]> {
  const areServed = await Promise.all(hazards.map(isServed));
  return hazards.filter((_, at) => !areServed[at]);
}

async function isServed({ unless_served: question }: Hazard): Promise<boolean> {
  const url = originInProcess(question?.process);
  if (!url || !question?.path.startsWith("/v1/served/")) return false;
  return request({ url, signal: AbortSignal.timeout(connectorTimeoutMs) }, question.path).then(
    ({ status }) => status === 204,
    () => false,
  );
}
