// The assets and products that an organisation can offer as sources of a new product. The review's dry run decides.

import type { Shape } from "circula";
import { hasPurchasedLicences } from "circula/internal";
import { loadHeld, loadTitles, rightOf, type Title } from "../../../ledger/holdings.ts";
import { titleSubject } from "../../../ledger/names.ts";
import { relatedTo } from "../../../ledger/queries.ts";
import { stateOf } from "../../../ledger/titles.ts";
import { wasCutShort } from "../../../loaded.ts";
import type { Seller } from "../../../selling/progress.ts";

interface Permission {
  readonly through: "right" | "grant" | "purchase";
  readonly royaltyPpm?: number;
  /** A purchased licence covers one version. */
  readonly version?: number;
}

export type Source = Title & Permission;

/** `begun` is the title whose sale continues. It is offered even if the seller has too many titles to list. */
export async function loadSources(
  { oid, nowMs, rules }: Seller,
  begun: Title | undefined,
  signal: AbortSignal,
): Promise<Source[]> {
  const [held, grants, purchases] = await Promise.all([
    loadHeld(oid, signal),
    relatedTo<Shape<"GrantState">>(`org/${oid}`, ["grant"], signal),
    !hasPurchasedLicences(rules) ? [] : relatedTo<Shape<"LicenceState">>(`org/${oid}`, ["licence"], signal),
  ]);
  const allowsDeriving = ({ licensee, terms = {} }: Shape<"GrantState"> | Shape<"LicenceState">) =>
    licensee === oid &&
    terms.acts?.includes("derive") &&
    Number(terms.from_s ?? 0) * 1000 <= nowMs &&
    nowMs < Number(terms.to_s) * 1000;

  // Later entries take precedence, as in the ledger.
  const permissions = new Map<string, Permission>();
  for (const { fields } of purchases.toReversed()) {
    const { product = "", product_version = 1, status } = fields;
    if (status === "active" && allowsDeriving(fields))
      permissions.set(product, { through: "purchase", version: product_version });
  }
  for (const { fields } of grants) {
    const { subject = "", royalty_ppm = 0, ended_at_s } = fields;
    const royaltyPpm = Math.min(royalty_ppm, permissions.get(subject)?.royaltyPpm ?? royalty_ppm);
    if (!Number(ended_at_s) && allowsDeriving(fields))
      permissions.set(subject, { through: "grant", royaltyPpm });
  }
  const usable: Title[] = held.filter((title) => rightOf(title, "U"));
  if (begun && wasCutShort(signal) && !held.some(({ id }) => id === begun.id)) usable.push(begun);
  for (const { id } of usable) permissions.delete(id);
  const licensed = await loadTitles([...permissions.keys()], signal);
  for (const { id } of usable) permissions.set(id, { through: "right" });

  return [...licensed, ...usable].flatMap((title) => {
    const permission = permissions.get(title.id);
    return permission && stateOf(title, nowMs) === "certified" && !title.fields.retired
      ? [{ ...title, ...permission }]
      : [];
  });
}

/** The organisation's products that already use a source. */
export async function loadDerived(oid: string, source: string, signal: AbortSignal): Promise<Title[]> {
  const versions = await relatedTo(titleSubject(source), ["product"], signal);
  const derived = await loadTitles(
    versions.map(({ id }) => id.split("/")[0] ?? ""),
    signal,
  );
  return derived.filter(({ fields }) => fields.maker === oid);
}
