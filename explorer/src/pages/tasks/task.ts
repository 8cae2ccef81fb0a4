import type { Shape } from "circula";
import type { Contract } from "../../ledger/deal/contract.ts";
import type { Next } from "../../ledger/deal/next.ts";
import { taskAddress } from "../../ledger/deal/task_address.ts";

/** The subject kinds that have a form. Tasks of other kinds are displayed without one. */
export type About =
  | { readonly kind: "order"; readonly fields: Shape<"OrderState"> }
  | { readonly kind: "contract"; readonly fields: Contract; readonly n: number }
  | {
      readonly kind: "payout";
      readonly fields: Shape<"PayoutState">;
      readonly frozenBy?: Shape<"FrozenBy"> | undefined;
    }
  | { readonly kind: "recovery"; readonly fields: Shape<"PendingRecovery"> }
  | { readonly kind: "title_request"; readonly fields: Shape<"TitleRequestState"> }
  | { readonly kind: "objection"; readonly fields: Shape<"ObjectionState"> }
  | { readonly kind: "approval"; readonly fields: { readonly draft: string } }
  | { readonly kind: "title"; readonly applicants: readonly string[]; readonly rights: readonly string[] }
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
  readonly amountMinor?: string | undefined;
  readonly currency?: string | undefined;
}

/** Two tasks can be about one part of a deal: to deliver, and to end it because somebody is late. */
export function addressOf({ id, next }: Task): string {
  return taskAddress(id, next.action, next.milestone);
}
