// What a client remembers of a chain between proofs. Other tabs or processes can share the storage, so every use reads it
// again, and no write follows its read across an `await`.
import { LedgerError } from "../values/problem.ts";
import type { LedgerNode, MemoryStorage } from "./node.ts";
import type { LogHead, ProvenBlock } from "./proof_position.ts";

export interface ChainMemory {
  /** The newest verified checkpoint. */
  readonly head?: LogHead;
  /** The newest verified block. */
  readonly block?: ProvenBlock;
  /** `outage_after_ms`, and the time of the block that proved it. */
  readonly ageLimit?: { readonly ms: number; readonly provenMs: number };
  readonly hasScriptedClock?: boolean;
}

const items = new Map<string, string>();
const inProcess: MemoryStorage = { getItem: (name) => items.get(name), setItem: items.set.bind(items) };

/** The chain id in hex. A policy that was written by hand may lack it. */
export const chainIdIn = (policy: string) => /^# chain ([0-9a-f]{64})$/m.exec(policy)?.[1];

/** Does not change when the policy is renewed or replaced. */
const memoryName = (policy: string) =>
  `circula-checkpoint-${chainIdIn(policy) ?? encodeURIComponent(/^\s*log\s+([^\s+]+)/m.exec(policy)?.[1] ?? "")}`;

export function recall({ memory = inProcess }: LedgerNode, policy: string): ChainMemory {
  const name = memoryName(policy);
  try {
    return { ...JSON.parse(memory.getItem(name) ?? "{}") };
  } catch (fault) {
    if (!(fault instanceof SyntaxError)) throw fault;
    throw new LedgerError("E_FORMAT", `the remembered checkpoint ${name} is damaged; restore or delete it`);
  }
}

export function remember(node: LedgerNode, policy: string, change: ChainMemory): void {
  (node.memory ?? inProcess).setItem(
    memoryName(policy),
    JSON.stringify({ ...recall(node, policy), ...change }),
  );
}

/**
 * Forgets the chain's checkpoint, so that proofs from after a restart from a backup are accepted. Call it only once a
 * person has confirmed that restart with the operators: records that were final have been lost.
 */
export function acceptRestart({ memory = inProcess }: LedgerNode, policy: string): void {
  memory.setItem(memoryName(policy), "{}");
}
