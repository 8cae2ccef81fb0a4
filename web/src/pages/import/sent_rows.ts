// The products that an exchange has sent to their owner through its portal. The owner's task ends once it has signed what
// it can. From then on, a saved sale gives it a task for each product whenever it must continue.
import { toHex } from "circula";
import { isOrganisationCode } from "circula/internal";
import { download } from "../../documents/transfer.ts";
import { pendingRequests } from "../../draft/requests.ts";
import { askPortal, noPortal, portals } from "../../portal/client.ts";
import { askAbout } from "../../selling/portal_copy.ts";
import type { PlannedRow } from "./plan.ts";
import { type InputRow, scalarCell } from "./rows.ts";

/** The code in a row's cell, which may also contain a name. */
export const ownerOf = ({ cells: { owner } }: InputRow) =>
  scalarCell(owner)
    .text.normalize("NFKC")
    .toUpperCase()
    .split(/[^0-9A-Z]/)
    .flatMap((word) => [word, `lei:${word}`])
    .find(isOrganisationCode);

export async function fetchRows(digest: string): Promise<File> {
  let failure: unknown = noPortal();
  for (const portal of await portals()) {
    try {
      return await download({ digest, status: "stored", name: "products.jsonl" }, { portal });
    } catch (fault) {
      failure = fault;
    }
  }
  throw failure;
}

export const endTask = async (digest: string) =>
  Promise.all(
    (await portals()).map((portal) => askPortal(portal, "/v1/dismissals", { json: { import: digest } })),
  );

/** In hex. */
export const requestedBodies = async (oid: string, signal: AbortSignal) =>
  new Set((await pendingRequests(oid, signal)).map(({ record }) => toHex(record.fields.body)));

/** Whether each product has a saved sale, as far as this page has arranged it. */
export type Tracked = Map<string, boolean>;

/** An application that the owner has saved itself is left alone. */
export async function trackProducts(
  rows: readonly PlannedRow[],
  digest: string,
  isRequested: (row: PlannedRow) => boolean,
  tracked: Tracked,
): Promise<void> {
  const own = JSON.stringify({ entries: {}, imported: digest });
  for (const row of rows) {
    const id = row.subject?.split("/").at(-1);
    const isOver =
      row.status === "done" || row.waiting === "ended" || (row.step?.stage === "list" && isRequested(row));
    if (!id || tracked.get(id) === !isOver) continue;
    const saved = await askAbout(id, {});
    if (!saved && !isOver) await askAbout(id, { body: new Blob([own]) });
    if (saved === own && isOver) await askAbout(id, { method: "DELETE" });
    tracked.set(id, !isOver);
  }
}
