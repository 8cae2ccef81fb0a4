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
import { portalFor } from "../portal/client.ts";
import { copyToPortal } from "./portal_copy.ts";
import { loadProgress, loadSeller, type Seller } from "./progress.ts";
import { keyOfTitle, loadSaved, savedKeys } from "./saved.ts";

const isPending = ({ status }: Title) => status === "applied" || status === "notice";
const awaitsListing = ({ id, status, fields }: Title) =>
  isProduct(id) && status === "certified" && !fields.retired && !fields.live_listings;

/** Whether the holder has the right that its next step needs. */
export const canAdvance = (title: HeldTitle) => Boolean(rightOf(title, isProduct(title.id) ? "O" : "U"));

/** Enough for the next step in a list. */
export const loadSteps = (seller: Seller, titles: readonly Title[], signal: AbortSignal) =>
  loadProgress(seller, titles, signal, { tasks: isPending, agreement: awaitsListing });

/**
 * Copies the applications that only this browser has: those of release 0.5.0, of an outage of the portal, or of a draft
 * that was submitted elsewhere. It looks at the 50 newest assets and products each. True if it has copied any.
 */
export async function copyRemaining(holder: string, signal: AbortSignal): Promise<boolean> {
  const keys: string[] = [];
  for (const key of (await savedKeys()).map(String))
    if (key.includes(`/${holder}/`) && !(await loadSaved(key))?.copy) keys.push(key);
  if (keys.length === 0 || !(await portalFor())) return false;
  const newest = (kind: string) =>
    ask<{ subjects: ListedTitle[] }>(`${titlesPath({ holder, kind })}&limit=50`, { signal });
  const [seller, ...pages] = await Promise.all([
    loadSeller(holder, signal),
    newest("asset"),
    newest("product"),
  ]);
  let hasCopied = false;
  for (const title of pages.flatMap(({ subjects }) => subjects.map(asHeld))) {
    if (!keys.some((key) => key.endsWith(`/${title.name}`))) continue;
    const key = await keyOfTitle(seller, title, signal);
    if (keys.includes(key) && (await copyToPortal(seller, key, title.id))) hasCopied = true;
  }
  return hasCopied;
}
