// Loads a case: the titles to one dataset, everything derived from them, and their contracts, disputes and money.

import type { Shape } from "circula";
import { isFreeze } from "circula/internal";
import type { RelatedSubject, Subject } from "../../api_types.ts";
import { imported } from "../../components/lazy.tsx";
import type { CommonFields, TaskSubject } from "../../ledger/deal/next.ts";
import { loadTasks } from "../../ledger/deal/next.ts";
import { type History, historyOf } from "../../ledger/history.ts";
import { itemsMax, loadEach } from "../../ledger/load_each.ts";
import { nameOf, titleSubject } from "../../ledger/names.ts";
import { type PledgeHistory, pledgeHistory } from "../../ledger/pledged.ts";
import { readSubject, relatedTo, subjectFields, subjectsWithIds } from "../../ledger/queries.ts";
import { freezesOf } from "../../ledger/restriction/load.ts";
import { loadRecipients, type Recipient } from "../../ledger/security/duties.ts";
import { type KnownTitle, readTitle, stateOf } from "../../ledger/titles.ts";
import { loadSeizures, type Order, type Seizure, withRecalls } from "../../oversight/orders.ts";
import { sessionToken } from "../../session.ts";
import { type Register, readRegister } from "../../titles/register.ts";
import type { LoadedStory } from "../../titles/story.ts";
import type { CaseMoney, Deal } from "./money.ts";
import { readMoney } from "./money.ts";
import { recipientsOf } from "./totals.ts";

export interface CaseTitle extends LoadedStory {
  readonly register: Register;
}

/** A product or asset derived from the data. */
export interface Made extends KnownTitle {
  readonly state: string;
  readonly maker: string;
  readonly history: History;
}

export type ObjectionFields = Required<Shape<"ObjectionState">>;
export interface Objection {
  readonly id: string;
  readonly fields: ObjectionFields;
  readonly history: History<Partial<ObjectionFields>>;
}

export interface CaseRecord {
  /** The title through which the case was opened. */
  readonly id: string;
  readonly titles: readonly CaseTitle[];
  readonly made: readonly Made[];
  readonly deals: readonly Deal[];
  readonly objections: readonly Objection[];
  readonly orders: readonly (Subject<Order["fields"]> & Order)[];
  readonly seizures: readonly Seizure[];
  /** Of the derived titles. */
  readonly pledges: readonly { readonly title: string; readonly history: PledgeHistory }[];
  /** Undefined without a session, and before rules 3. */
  readonly recipients: readonly Recipient[] | undefined;
  readonly money: CaseMoney;
  readonly duties: readonly TaskSubject<CommonFields>[];
  readonly isTruncated: boolean;
  /** The name of an organisation, asset or product. */
  readonly nameOf: (id: string) => string;
  readonly nowMs: number;
}

export async function readCase(ids: readonly string[], signal: AbortSignal): Promise<CaseRecord> {
  const titles = await allTitles(ids, signal);
  const registers = titles.map(({ register }) => register);
  const nowMs = Math.max(...registers.map((register) => register.nowMs));
  const { made, related, isTruncated } = await followLineage(registers, nowMs, signal);
  const ofKind = <Fields>(kind: string) =>
    related.filter((one) => one.kind === kind && !one.id.includes("/")) as RelatedSubject<Fields>[];
  const contracts = ofKind<Deal["fields"]>("contract").sort(
    (a, b) => Number(b.fields.signed_at_s) - Number(a.fields.signed_at_s),
  );
  const deals = contracts.slice(0, itemsMax);
  const filed = ofKind<ObjectionFields>("objection");
  const covered = [...registers, ...made].map(({ id }) => titleSubject(id));
  const [freezes, pledges] = await Promise.all([
    Promise.all(made.map(({ id }) => freezesOf(titleSubject(id)))),
    readPledges(made, signal),
  ]);
  const orderIds = [
    ...new Set([
      ...ofKind("reg_order").map(({ id }) => id),
      ...titles.flatMap(({ story }) => story.events.filter(isFreeze).map(({ id }) => id)),
      ...freezes.flat(),
    ]),
  ];
  const [objections, orders, money, duties] = await Promise.all([
    loadEach(filed, (one) => readObjection(one, signal)),
    loadEach(orderIds, (id) => readSubject<Order["fields"]>(`reg_order/${id}`, signal)),
    readMoney(deals, ofKind("agreement"), signal),
    loadEach(covered, (of) => loadTasks({ of, kind: "asset,product,objection,title_request" }, signal)),
  ]);
  const { seizures, recipients } = await readEnforcement(registers, orders, signal);
  const names = await namesOf([
    ...(recipients ?? []).map(({ recipient }) => recipient),
    ...made.map(({ maker }) => maker),
    ...deals.flatMap(({ fields }) => [fields.seller, fields.buyer]),
    ...objections.flatMap(({ fields }) => [fields.objector, fields.decided_by]),
    ...orders.map(({ fields }) => fields.regulator),
    ...pledges.flatMap(({ history }) =>
      history.rows.flatMap(
        ({ fields }) => fields.pledges?.flatMap(({ holder, lender }) => [holder, lender]) ?? [],
      ),
    ),
    ...recipientsOf(money).map(({ oid }) => oid),
  ]);
  for (const [id, name] of titles.flatMap(({ story }) => [...story.names])) if (name) names.set(id, name);
  for (const { id, name } of made) names.set(id, name);
  return {
    id: registers[0]?.id ?? "",
    titles,
    made,
    deals,
    objections,
    orders: await withRecalls(orders, signal),
    seizures,
    pledges,
    recipients,
    money,
    duties: distinct(duties.flat()),
    isTruncated: isTruncated || [contracts, filed, orderIds].some(({ length }) => length > itemsMax),
    nameOf: (id) => names.get(id) ?? id,
    nowMs,
  };
}

async function readEnforcement(titles: readonly Register[], orders: readonly Order[], signal: AbortSignal) {
  if (!sessionToken() || !(await subjectFields("config/terms", signal)))
    return { seizures: [], recipients: undefined };
  const [seizures, recipients] = await Promise.all([
    loadEach(orders, (order) => loadSeizures(order, signal)),
    loadEach(titles, ({ registered }) => loadRecipients(registered.subject, signal)),
  ]);
  return { seizures: seizures.flat(), recipients: distinct(recipients.flat()) };
}

/** Few derived titles have ever been pledged, so one request finds these first. */
async function readPledges(made: readonly Made[], signal: AbortSignal) {
  const pledged = await subjectsWithIds(
    "pledged",
    made.map(({ id }) => id),
    signal,
  );
  const all = await loadEach(pledged, async ({ id, subject }) => ({
    title: id,
    history: await pledgeHistory(subject, signal),
  }));
  return all.flatMap(({ title, history }) => (history ? { title, history } : []));
}

export function distinct<Item extends { subject: string }>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [item.subject, item])).values()];
}

/** Adds every other title to the same data, including those that have ended. */
async function allTitles(ids: readonly string[], signal: AbortSignal): Promise<CaseTitle[]> {
  const { loadStory } = await imported(import("../../titles/story.ts"));
  const read = async (id: string) => {
    const register = await readRegister(id, signal);
    return { register, ...(await loadStory(register.id, undefined, signal)) };
  };
  const first = await loadEach(ids, read);
  const others = new Set(first.flatMap(({ story }) => story.sameData));
  for (const { story } of first) others.delete(story.id);
  return [...first, ...(await loadEach([...others], read))];
}

const relatedKinds = ["product", "asset", "contract", "agreement", "objection", "reg_order"];

/** Searches breadth first, because an asset names only its direct sources. */
async function followLineage(titles: readonly Register[], nowMs: number, signal: AbortSignal) {
  const seen = new Set(titles.map(({ id }) => id));
  const made: Made[] = [];
  let related: RelatedSubject<object>[] = [];
  let level = titles.map(({ registered }) => registered.subject);
  while (level.length > 0) {
    const found = (await loadEach(level, (key) => relatedTo(key, relatedKinds, signal))).flat();
    related = distinct([...related, ...found]);
    // Each version of a product is a separate subject.
    for (const { kind, id } of found)
      if (kind === "product" || kind === "asset") seen.add(id.split("/")[0] as string);
    const added = await loadEach([...seen].slice(titles.length + made.length, itemsMax), (id) =>
      readMade(id, nowMs, signal),
    );
    made.push(...added);
    level = added.map(({ history }) => history.subject);
  }
  return { made, related, isTruncated: seen.size > itemsMax };
}

async function readMade(id: string, nowMs: number, signal: AbortSignal): Promise<Made> {
  const subject = titleSubject(id);
  const [title, history] = await Promise.all([
    readTitle(id, signal),
    historyOf<{ maker?: string; applicant?: string }>(subject, signal),
  ]);
  const { maker, applicant = "" } = history?.rows[0]?.fields ?? {};
  return {
    ...title,
    state: stateOf(title, nowMs),
    maker: maker ?? applicant,
    history: history ?? { subject, rows: [] },
  };
}

async function readObjection(
  { id, subject, fields }: RelatedSubject<ObjectionFields>,
  signal: AbortSignal,
): Promise<Objection> {
  const history = await historyOf<Partial<ObjectionFields>>(subject, signal);
  return { id, fields, history: history ?? { subject, rows: [] } };
}

async function namesOf(oids: readonly string[]): Promise<Map<string, string>> {
  const unique = [...new Set(oids)].filter(Boolean);
  return new Map(
    await Promise.all(unique.map(async (oid) => [oid, (await nameOf(`org/${oid}`)) ?? oid] as const)),
  );
}
