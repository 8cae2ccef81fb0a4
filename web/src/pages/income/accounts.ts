// A payee's accounts over one period, read from their proofs.
import type { Shape } from "circula";
import type { RelatedSubject } from "../../api_types.ts";
import { ownAccounts } from "../../funds/load.ts";
import { relatedSince } from "../../ledger/queries.ts";
import { momentsOf } from "../../statements/periods.ts";
import { periodProof, type Statement } from "./load.ts";

export type Payout = RelatedSubject<Shape<"PayoutState">> & Pick<Shape<"PayoutSubject">, "paid_to">;
export type PeriodAccounts = Awaited<ReturnType<typeof loadAccounts>>;

export async function loadAccounts({ oid, currency, period }: Statement, signal: AbortSignal) {
  const [own, payouts] = await Promise.all([
    ownAccounts(oid, signal),
    relatedSince<Payout["fields"]>(`org/${oid}`, ["payout"], Number(momentsOf(period).fromMs), signal),
  ]);
  const checked = await Promise.all(
    own
      .filter((account) => account.currency === currency)
      .map(async ({ kind, subject }) => ({ kind, ...(await periodProof(subject, period, signal)) })),
  );
  return {
    proofs: checked.map(({ proof }) => proof),
    accounts: checked
      .flatMap(({ kind, proven }) => (proven?.account ? { kind, ...proven.account } : []))
      .filter(({ openingMinor, moves }) => openingMinor !== 0n || moves.length > 0),
    /** By id, in hex. */
    payouts: new Map<string, Payout>(payouts.map((one) => [one.subject.replace("payout/", ""), one])),
  };
}
