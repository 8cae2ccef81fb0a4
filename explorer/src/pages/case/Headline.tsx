import { Organisation } from "../../ledger/NameLinks.tsx";
import { words as restrictionWords } from "../../ledger/restriction/words.ts";
import { day } from "../../time.ts";
import type { CaseRecord } from "./load.ts";
import { words } from "./words.ts";

/** What waits for somebody comes first: an order that stands, then an objection with its deadline. */
export function Headline({ of: { titles, made, deals, objections, orders, nowMs } }: { of: CaseRecord }) {
  const say = words();
  const [order] = orders.filter(({ fields }) => fields.lifted_at_s === "0");
  const [objection] = objections.filter(({ fields }) => fields.status === "open");
  const inForce = titles.filter(({ standing }) => standing.state === "in_force");
  const buyers = new Set(deals.map(({ fields }) => fields.buyer));
  const decideMs = Number(objection?.fields.decide_by_s ?? 0) * 1000;
  const objected = decideMs < nowMs ? say.overdue : say.objected;
  const inherited = titles.find(({ register }) => register.inherited)?.register.inherited;
  return (
    <>
      {inherited && restrictionWords().headline(inherited.freeze !== undefined)}
      {order &&
        say.stopped(<Organisation oid={order.fields.regulator} />, day(Number(order.fields.from_s) * 1000))}
      {objection && objected(<Organisation oid={objection.fields.objector} />, day(decideMs - 1))}
      {say.covered(inForce.length, made.length, buyers.size)}
    </>
  );
}
