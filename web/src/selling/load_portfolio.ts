import { ask } from "../api.ts";
import {
  asHeld,
  type HeldTitle,
  isProduct,
  type ListedTitle,
  rightOf,
  type Title,
  titlesPath,
} from "../ledger/holdings.ts";
import { loadProgress, loadSeller, type Progress, type Seller } from "./progress.ts";
import { savedKey, savedKeys } from "./saved.ts";

/** To do looks at this many of the newest assets and products each. "My data" and "My products" show every next step. */
const promptedMax = 50;

const isPending = ({ status }: Title) => status === "applied" || status === "notice";
const awaitsListing = ({ id, status, fields }: Title) =>
  isProduct(id) && status === "certified" && !fields.retired && !fields.live_listings;

/** Whether the holder has the right that its next step needs. */
export const canAdvance = (title: HeldTitle) => Boolean(rightOf(title, isProduct(title.id) ? "O" : "U"));

/** Enough for the next step in a list. */
export const loadSteps = (seller: Seller, titles: readonly Title[], signal: AbortSignal) =>
  loadProgress(seller, titles, signal, { tasks: isPending, agreement: awaitsListing });

/** The applications that the seller can advance. Selling is not a duty, so the node reports no task for it. */
export async function loadDue(holder: string, signal: AbortSignal): Promise<Progress[]> {
  const keys = await savedKeys();
  const newest = (kind: string) =>
    ask<{ subjects: ListedTitle[] }>(`${titlesPath({ holder, kind })}&limit=${promptedMax}`, { signal });
  const pages = await Promise.all((keys.length > 0 ? ["asset", "product"] : ["product"]).map(newest));
  const held = pages.flatMap(({ subjects }) => subjects.map(asHeld)).filter(canAdvance);
  const unsold = held.filter((title) => !isProduct(title.id) || awaitsListing(title));
  if (unsold.length === 0) return [];
  const seller = await loadSeller(holder, signal);
  const begun = unsold.filter(
    ({ id, fields }) => isProduct(id) || keys.includes(savedKey(seller, fields.description)),
  );
  return (await loadSteps(seller, begun, signal)).filter(
    ({ turn }) => turn === "seller" || turn === "assessor",
  );
}
