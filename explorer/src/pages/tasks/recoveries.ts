import { ask } from "../../api.ts";
import type { Status, Who } from "../../api_types.ts";
import type { Task } from "./task.ts";

/** The node reports pending recovery keys as findings. Each is a task for its institution and for every regulator. */
export async function recoveryTasks({ oid, kinds }: Who, signal: AbortSignal): Promise<Task[]> {
  const { findings } = await ask<Status>("/v1/status", { signal });
  return findings.flatMap(({ recovery, until_ms }) => {
    if (!recovery || (recovery.institution !== oid && !kinds.includes("regulator"))) return [];
    return {
      id: recovery.public_key,
      next: { act: "review_recovery", who: [oid], untilMs: Number(until_ms), otherwise: "key_valid" },
      about: { kind: "recovery", fields: recovery },
      party: recovery.exchange,
    };
  });
}
