import type { Shape } from "circula";
import type { Who } from "../../api_types.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import type { ForRegistrars } from "../../ledger/deal/for_registrars.ts";
import type { Next } from "../../ledger/deal/next.ts";
import { taskAddress } from "../../ledger/deal/task_address.ts";

/** With the fields of what it is about, by its kind. */
export type About =
  | { readonly kind: "order"; readonly fields: Shape<"OrderState"> }
  | { readonly kind: "contract"; readonly fields: Contract; readonly n: number }
  | {
      readonly kind: "payout";
      readonly fields: Shape<"PayoutState">;
      readonly frozenBy?: Shape<"FrozenBy"> | undefined;
    }
  | { readonly kind: "recovery"; readonly fields: Shape<"PendingRecovery"> }
  | ForRegistrars["about"]
  | { readonly kind: "decision" | "resolution"; readonly hex: string };

export interface Task {
  /** "ct-…", "po-…": what it is about. */
  readonly id: string;
  readonly next: Next;
  readonly about: About;
  /** The title that it is about, "as-…" or "pd-…". */
  readonly title?: string | undefined;
  /** The other side. */
  readonly party?: string | undefined;
  readonly amountMinor?: string;
  readonly currency?: string;
}

/** Two tasks can be about one part of a deal: to deliver, and to end it because somebody is late. */
export function addressOf({ id, next: { act }, about }: Task): string {
  return taskAddress(id, act, about.kind === "contract" ? about.n : undefined);
}

export interface Asker {
  readonly who: Who;
  readonly nowMs: number;
  readonly signal: AbortSignal;
}
