import { dependsOn } from "../../draft/created.ts";
import type { SignatureRequest } from "../../draft/requests.ts";

type Item = Pick<SignatureRequest, "id" | "record" | "requester" | "signers">;

/** A buyer adds its hold to a contract that the seller has drafted. */
const funds = (hold: Item, contract: Item) =>
  hold.record.name === "HOLD" &&
  dependsOn(hold.record, contract.record) &&
  contract.signers.includes(hold.requester);

/** The requests that are reviewed and signed together, in the order of submission. Ids are hashes, so there is no cycle. */
export function linked<One extends Item>(one: One, pending: readonly One[]): One[] {
  const first = pending.find((other) => funds(one, other)) ?? one;
  // Otherwise any member could attach a record to somebody else's request.
  const others = pending.filter(({ id, requester }) => id !== first.id && requester === first.requester);
  const group = new Set([first]);
  for (const { record } of group) {
    for (const other of others)
      if (dependsOn(record, other.record) || dependsOn(other.record, record)) group.add(other);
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
