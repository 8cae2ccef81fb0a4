// What the ledger says of an organisation, as far as whoever asks may read it.

import type { Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject, Subject } from "../../api_types.ts";
import { historyOf } from "../../ledger/history.ts";
import { relatedTo } from "../../ledger/related.ts";
import { type KnownTitle, knownTitle, readTitle, stateOf } from "../../ledger/titles.ts";

type RightLetter = "H" | "U" | "O";

/** A title, and how much of each right to it is the organisation's. */
export interface Holding {
  readonly title: KnownTitle;
  readonly state: string;
  readonly ppm: Readonly<Partial<Record<RightLetter, number>>>;
}

/** A product of its own, and where it is on sale; for an exchange also what others sell there. */
export interface Offer {
  readonly product: KnownTitle;
  readonly state: string;
  readonly listing?: Required<Shape<"ListingState">> & { readonly id: string };
}

export type Contract = RelatedSubject<Shape<"ContractState">>;
export type Decision = RelatedSubject<Shape<"DecisionState"> | Shape<"ResolutionState">>;

/** The newest version that it is a party to. */
export interface Agreement {
  readonly id: string;
  readonly version: number;
  readonly product: string;
  readonly fromMs: number;
  /** 0: without end. */
  readonly toMs: number;
}

export interface OrganisationRecord {
  readonly oid: string;
  readonly subject: Subject<Shape<"OrgState">>;
  readonly sinceMs: number;
  /** Of the last change between active, suspended and left. */
  readonly change?: { readonly ms: number; readonly reason: string } | undefined;
  readonly nowMs: number;
  readonly rights: readonly RelatedSubject<Shape<"RightState">>[];
  readonly holdings: readonly Holding[];
  readonly offers: readonly Offer[];
  readonly contracts: readonly Contract[];
  readonly agreements: readonly Agreement[];
  readonly decisions: readonly Decision[];
}

interface StatusEvent {
  readonly status?: string;
  readonly reason?: string;
}

const statusChanged = 103;

export async function readOrganisation(oid: string, signal: AbortSignal): Promise<OrganisationRecord> {
  const subject = await ask<Subject<Shape<"OrgState">>>(`/v1/subjects/org/${oid}`, { signal });
  const related = <Fields>(...kinds: string[]) => relatedTo<Fields>(`org/${oid}`, kinds, signal);
  const [history, clock, rights, products, listings, contracts, versions, decisions] = await Promise.all([
    historyOf<StatusEvent>(`org/${oid}`, signal),
    ask<{ ledger_time_ms: string }>("/v1/clock", { signal }),
    related<Shape<"RightState">>("right"),
    related<Shape<"ProductState">>("product"),
    related<Required<Shape<"ListingState">>>("listing"),
    related<Shape<"ContractState">>("contract"),
    related<object>("agreement", "terms"),
    related<Shape<"DecisionState"> | Shape<"ResolutionState">>("decision", "resolution"),
  ]);
  const nowMs = Number(clock.ledger_time_ms);
  const changed = history?.rows.findLast(({ type }) => type === statusChanged);
  const own = products.filter(({ fields }) => fields.maker === oid && !fields.retired);
  const held = rights.filter(({ fields }) => partOf(fields, oid) > 0);
  const [holdings, offers, agreements] = await Promise.all([
    holdingsOf(held, oid, nowMs, signal),
    offersOf(own, listings, nowMs, signal),
    agreementsOf(versions, signal),
  ]);
  return {
    oid,
    subject,
    sinceMs: Number(history?.rows[0]?.time_ms ?? subject.last.time_ms),
    change: changed && { ms: Number(changed.time_ms), reason: changed.fields.reason ?? "" },
    nowMs,
    rights: held,
    holdings,
    offers,
    contracts,
    agreements,
    decisions,
  };
}

const partOf = ({ holders }: Shape<"RightState">, oid: string) =>
  holders.find((holder) => holder.oid === oid)?.ppm ?? 0;

async function holdingsOf(
  rights: OrganisationRecord["rights"],
  oid: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<Holding[]> {
  const shares = new Map<string, Partial<Record<RightLetter, number>>>();
  for (const { id, fields } of rights) {
    const [title = "", letter] = id.split("/");
    shares.set(title, { ...shares.get(title), [letter as RightLetter]: partOf(fields, oid) });
  }
  const holdings = await Promise.all(
    [...shares].map(async ([id, ppm]) => {
      const title = await readTitle(id, signal);
      return { title, state: stateOf(title, nowMs), ppm };
    }),
  );
  // What has ended comes last.
  const isOver = ({ state }: Holding) => Number(state !== "certified");
  return holdings.sort((a, b) => isOver(a) - isOver(b));
}

async function offersOf(
  products: readonly RelatedSubject<Shape<"ProductState">>[],
  listedThere: readonly RelatedSubject<Required<Shape<"ListingState">>>[],
  nowMs: number,
  signal: AbortSignal,
): Promise<Offer[]> {
  const isLive = ({ fields }: (typeof listedThere)[number]) => fields.status === "listed";
  const offer = (product: KnownTitle) => ({ product, state: stateOf(product, nowMs) });
  const own = products.map(async ({ id, fields }): Promise<Offer[]> => {
    const made = offer(knownTitle(id, fields));
    if (fields.live_listings === 0) return [made];
    const listings = await relatedTo<Required<Shape<"ListingState">>>(`product/${id}`, ["listing"], signal);
    return listings.filter(isLive).map(({ id, fields }) => ({ ...made, listing: { ...fields, id } }));
  });
  const others = listedThere.filter(isLive).map(async ({ id, fields }): Promise<Offer[]> => {
    return [{ ...offer(await readTitle(fields.product, signal)), listing: { ...fields, id } }];
  });
  return (await Promise.all([...own, ...others])).flat();
}

async function agreementsOf(
  versions: readonly RelatedSubject<object>[],
  signal: AbortSignal,
): Promise<Agreement[]> {
  const newest = new Map<string, number>();
  for (const { id } of versions) {
    const [agreement = "", version = "0"] = id.split("/");
    newest.set(agreement, Math.max(Number(version), newest.get(agreement) ?? 0));
  }
  return Promise.all(
    [...newest].map(async ([id, version]) => {
      const path = `/v1/subjects/agreement/${id}`;
      const { fields } = await ask<Subject<Shape<"AgreementState">>>(path, { signal });
      const { from_s = "0", to_s = "0" } = fields.versions[version - 1] ?? {};
      return {
        id,
        version,
        product: fields.product,
        fromMs: Number(from_s) * 1000,
        toMs: Number(to_s) * 1000,
      };
    }),
  );
}
