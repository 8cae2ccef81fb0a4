import { dependsOn } from "./created.ts";
import { batchOf, isBankRecord } from "./money_requests.ts";
import { bodyOf, offerIn, type SignatureRequest } from "./requests.ts";

type Item = Pick<SignatureRequest, "id" | "record" | "requester" | "signers">;

/** A buyer adds its hold to a contract that the seller has drafted. */
const funds = (hold: Item, contract: Item) =>
  hold.record.name === "HOLD" &&
  dependsOn(hold.record, contract.record) &&
  contract.signers.includes(hold.requester);

/** A seller's mandate for nothing but the deliveries of the product that it lists. */
function hosts(mandate: Item, listing: Item): boolean {
  const { record_types, products } = bodyOf(mandate, "Delegate")?.grant ?? {};
  // A record does not specify whether an id is that of an asset or a product.
  const isOnly = (id = "") => products?.length === 1 && products[0]?.slice(3) === id.slice(3);
  return record_types?.join() === "delivery" && isOnly(offerIn(listing)?.product);
}

const follows = (one: Item, other: Item) => dependsOn(one.record, other.record) || hosts(one, other);

/** The requests that are reviewed and signed together, in the order of submission. Ids are hashes, so there is no cycle. */
export function linked<One extends Item>(one: One, pending: readonly One[]): One[] {
  if (isBankRecord(one.record)) return batchOf(one, pending);
  const first = pending.find((other) => funds(one, other)) ?? one;
  // Otherwise any member could attach a record to somebody else's request.
  const others = pending.filter(({ id, requester }) => id !== first.id && requester === first.requester);
  const group = new Set([first]);
  for (const item of group) {
    for (const other of others) if (follows(item, other) || follows(other, item)) group.add(other);
  }
  const ordered = new Set<One>();
  const place = (item: One) => {
    for (const other of group) if (!ordered.has(other) && dependsOn(item.record, other.record)) place(other);
    ordered.add(item);
  };
  group.forEach(place);
  const holds = pending.filter((hold) => [...group].some((other) => funds(hold, other)));
  return [...[...ordered].filter((item) => !holds.includes(item)), ...holds];
}
