import { isProduct, loadApplications, loadRights, loadTitles, titleIds } from "../../ledger/holdings.ts";
import { loadProgress, loadSeller } from "./progress.ts";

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
