// The dated events of a case, out of the histories of everything in it.

import type { words } from "../../oversight/case_words.ts";
import type { CaseRecord, CaseTitle } from "./load.ts";
import { paymentsOf } from "./totals.ts";

export type Happening = keyof ReturnType<typeof words>["events"];

export interface CaseEvent {
  readonly ms: number;
  readonly happening: Happening;
  /** The title or product that it is about; empty for an order on all titles to some data. */
  readonly about: string;
  readonly by: readonly string[];
}

/** Oldest first. */
export function eventsOf({
  titles,
  made,
  deals,
  objections,
  orders,
  seizures,
  pledges,
  money,
  recipients = [],
}: CaseRecord): CaseEvent[] {
  const events: CaseEvent[] = [
    ...titles.flatMap(titleEvents),
    ...made.map(({ id, maker, history }) => event(timeOf(history.rows[0]), "made", id, maker)),
    ...pledges.flatMap(pledgeEvents),
    ...deals.map(({ fields }) =>
      event(Number(fields.signed_at_s) * 1000, "bought", fields.product, fields.buyer),
    ),
    ...money.agreements.map(({ fields, history }) =>
      event(timeOf(history.rows[0]), "agreed", fields.product),
    ),
    ...paymentsOf(money).map(({ postedMs, kind, product, from, to }) =>
      event(postedMs, kind, product, from, to),
    ),
    ...objections.flatMap(({ fields, history }) => {
      const { subject, objector, decided_by, status } = fields;
      const opened = event(timeOf(history.rows[0]), "objected", subject, objector);
      if (status === "open" || status === "unspecified") return [opened];
      return [opened, event(timeOf(history.rows.at(-1)), status, subject, decided_by)];
    }),
    ...recipients.flatMap(({ duties, title, recipient }) =>
      // One erasure can fulfil several duties.
      Array.from(new Set(duties.flatMap(({ done_ms }) => done_ms ?? [])), (ms) =>
        event(Number(ms), "erased", title, recipient),
      ),
    ),
    ...orders.flatMap(({ fields, recall }) => {
      const { regulator, freeze, from_s, lifted_at_s, lifted_by } = fields;
      const about = freeze.subject ?? "";
      const given = event(Number(from_s) * 1000, recall ? "recalled" : "ordered", about, regulator);
      return lifted_at_s === "0"
        ? [given]
        : [given, event(Number(lifted_at_s) * 1000, recall ? "recallLifted" : "lifted", about, lifted_by)];
    }),
    ...seizures.flatMap(({ fields: { regulator, seize, notice_from_s, stopped_with }, last }) => {
      if (!notice_from_s) return [];
      const about = orders.find(({ id }) => id === seize.reg_order)?.fields.freeze.subject ?? "";
      const announced = event(Number(notice_from_s) * 1000, "seizureAnnounced", about, regulator);
      return stopped_with ? [announced, event(timeOf(last), "seizureStopped", about)] : [announced];
    }),
  ];
  return events.sort((a, b) => a.ms - b.ms);
}

/** The case has its own events for objections and regulatory orders, which can concern derived titles too. */
const happenings: Readonly<Record<string, Happening>> = {
  applied: "applied",
  refused: "refused",
  certified: "certified",
  revoked: "revoked",
  deregistered: "revoked",
  transferred: "moved",
  surrendered: "moved",
  enforced: "moved",
  seized: "seized",
  pledged: "pledged",
  pledge_released: "pledgeEnded",
  pledge_enforced: "pledgeEnded",
};

function titleEvents({ story }: CaseTitle): CaseEvent[] {
  const found = story.events.flatMap(({ entry, kind, id, timeMs, facts }) => {
    const { by = "", from = "", to = [], holder = "", lender = "" } = facts;
    const parties = [from || holder || by, lender, ...to.map(({ oid = "" }) => oid)];
    const happening = happenings[kind];
    return happening
      ? [[`${entry} ${kind} ${id}`, event(timeMs, happening, story.id, ...parties)] as const]
      : [];
  });
  // One record often moves several rights.
  return [...new Map(found).values()];
}

/** Each row of the history is the whole list of the title's active pledges. */
function pledgeEvents({ title, history: { rows } }: CaseRecord["pledges"][number]): CaseEvent[] {
  return rows.flatMap((row, at) => {
    const [before, after] = [rows[at - 1]?.fields.pledges ?? [], row.fields.pledges ?? []];
    const only = (list: typeof after, other: typeof after, happening: Happening) =>
      list
        .filter(({ pledge }) => !other.some((one) => one.pledge === pledge))
        .map(({ holder, lender }) => event(timeOf(row), happening, title, holder, lender));
    return [...only(before, after, "pledgeEnded"), ...only(after, before, "pledged")];
  });
}

const event = (ms: number, happening: Happening, about: string, ...by: string[]): CaseEvent => ({
  ms,
  happening,
  about,
  by: by.filter(Boolean),
});

const timeOf = (row: { readonly time_ms: string } | undefined) => Number(row?.time_ms ?? 0);
