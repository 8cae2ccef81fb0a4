// A revision belongs to one version of its product, and reaches only the buyers of that version.
import type { Shape } from "circula";
import { loadTasks } from "../ledger/deal/next.ts";
import { subjectFields } from "../ledger/queries.ts";
import { subjectKey } from "../ledger/subject_address.ts";

export interface Stranded {
  readonly newest: number;
  /** Paid contracts that await a delivery of an earlier version. */
  readonly contracts: readonly { readonly id: string; readonly version: number }[];
}

const deliveries = ["deliver", "deliver_again", "finish"];

export async function strandedBuyers(product: string, seller: string): Promise<Stranded> {
  const { signal } = new AbortController();
  const newest = (await subjectFields<Shape<"ProductState">>(subjectKey(product)))?.versions ?? 0;
  if (newest < 2) return { newest, contracts: [] };
  const awaiting = (await loadTasks({ for: seller, kind: "contract" }, signal)).filter(
    ({ fields, tasks }) =>
      fields.product === product &&
      tasks.some(({ action, blocked }) => !blocked && deliveries.includes(action)),
  );
  const licences = await Promise.all(
    awaiting.map(({ subject }) =>
      subjectFields<Shape<"LicenceState">>(subject.replace("contract/", "licence/")),
    ),
  );
  const contracts = awaiting.map(({ id }, at) => ({ id, version: licences[at]?.product_version ?? newest }));
  return { newest, contracts: contracts.filter(({ version }) => version < newest) };
}
