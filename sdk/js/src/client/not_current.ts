import { LedgerError } from "../values/problem.ts";
import { timeTextMs } from "../values/time.ts";

/** No node can prove the ledger's current state. */
export class NotCurrent extends LedgerError {
  override readonly name = "NotCurrent";
  /**
   * "stale" (E_UNAVAILABLE): no quorum confirmed the read, or the proof is too old.
   * "restarted" (E_TRUST): the log does not extend the remembered checkpoint, or has had a recovery since.
   */
  readonly reason: "stale" | "restarted";
  /** The time of the newest block that was proven, if any. */
  readonly provenMs: bigint | undefined;

  constructor(reason: NotCurrent["reason"], fault: string, provenMs: bigint | undefined) {
    const proven = provenMs === undefined ? "" : `; the ledger was last proven as of ${timeTextMs(provenMs)}`;
    super(reason === "stale" ? "E_UNAVAILABLE" : "E_TRUST", `${fault}${proven}; ${remedies[reason]}`);
    this.reason = reason;
    this.provenMs = provenMs;
  }
}

const remedies = {
  stale: "use another node, or set allowStale to read old state",
  restarted:
    "if the operators confirm a restart from a backup, call acceptRestart(); otherwise use another node",
};
