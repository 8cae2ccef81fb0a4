import { isProduct, loadApplications, loadRights, loadTitles, titleIds } from "../../ledger/holdings.ts";
import { loadProgress, loadSeller, type Progress } from "./progress.ts";
import { savedKey, savedKeys } from "./saved.ts";

/** The organisation's applications, and the titles in which it holds a share. */
export async function loadPortfolio(oid: string, kind: "asset" | "product", signal: AbortSignal) {
  const [seller, applied, rights] = await Promise.all([
    loadSeller(oid, signal),
    loadApplications(oid, kind, signal),
    loadRights(oid, signal),
  ]);
  const held = new Set(titleIds(rights).filter((id) => isProduct(id) === (kind === "product")));
  const own = applied.filter(({ id, certificate }) => !certificate || held.has(id));
  for (const { id } of own) held.delete(id);
  const titles = [...own, ...(await loadTitles([...held], signal))];
  return {
    seller,
    rows: await loadProgress(seller, titles, `org/${oid}`, signal),
    usable: new Set(titleIds(rights, kind === "asset" ? "U" : "O")),
  };
}

/** The applications that the seller can advance. Selling is not a duty, so the node reports no task for it. */
export async function loadDue(oid: string, signal: AbortSignal): Promise<Progress[]> {
  const keys = await savedKeys();
  const kinds = keys.length > 0 ? (["asset", "product"] as const) : (["product"] as const);
  const lists = await Promise.all(kinds.map((kind) => loadPortfolio(oid, kind, signal)));
  return lists.flatMap(({ seller, rows, usable }) =>
    rows.filter(
      ({ title: { id, fields }, turn }) =>
        (turn === "seller" || turn === "assessor") &&
        usable.has(id) &&
        (isProduct(id) || keys.includes(savedKey(seller, fields.description))),
    ),
  );
}
