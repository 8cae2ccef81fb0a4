// A sale with royalties, a refund of it, a reported sale and a closed period, as a ledger recorded them; and what is found
// when something in them is altered. The tests of the program find the same in the same file.
import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it } from "vitest";
import { toHex } from "../../src/crypto/bytes.ts";
import { checkIncome, checkRefund, checkTopUps } from "../../src/income/booked_income.ts";
import {
  EventRefunded,
  IncomeBooked,
  LedgerError,
  readEvent,
  recompute,
  subjectsNeeded,
} from "../../src/index.ts";
import { contentAs, decodeEffect, decodeStateValue } from "../../src/proof/subject.ts";
import { readOwnVectors } from "../vectors.ts";

type Bytes = Record<string, string>;
interface Recorded {
  record: "sale" | "refund" | "close";
  effects: Bytes;
}
interface Altered {
  what: string;
  /** Whose effect it is; without it a subject's value was altered. */
  record?: number;
  subject: string;
  /** Absent: it is left out. */
  to?: string;
  finding: string;
}
const { records, subjects, altered }: { records: Recorded[]; subjects: Bytes; altered: Altered[] } =
  readOwnVectors("income/recorded.json");

function alter(bytes: Bytes, { subject, to }: Altered): Bytes {
  const kept = Object.entries(bytes).filter(([key]) => key !== subject || to !== undefined);
  return Object.fromEntries(kept.map(([key, hex]) => [key, key === subject ? (to ?? "") : hex]));
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("the vectors have bytes that cannot be read");
  return value;
}

function effectsOf(bytes: Bytes) {
  return Object.entries(bytes).map(([subject, hex]) => ({
    subject,
    effect: present(decodeEffect(hexToBytes(hex))),
  }));
}

const valuesOf = (bytes: Bytes) =>
  new Map(
    Object.entries(bytes).map(([key, hex]) => [
      key,
      { value: present(decodeStateValue(key, hexToBytes(hex))) },
    ]),
  );

/** The first fault of a row of records, or "E_OK". */
function findingOf(recorded: Recorded[], bytes: Bytes): string {
  try {
    checkAll(recorded, valuesOf(bytes));
    return "E_OK";
  } catch (fault) {
    if (fault instanceof LedgerError) return `${fault.code} ${fault.field}`;
    throw fault;
  }
}

function checkAll(recorded: Recorded[], values: ReturnType<typeof valuesOf>): void {
  const sales = new Map<string, ReturnType<typeof readEvent>>();
  const refunds: bigint[] = [];
  for (const { record, effects } of recorded) {
    const read = effectsOf(effects);
    const sale = record === "sale" ? readEvent(read) : undefined;
    const computed = sale && recompute(sale, values);
    if (sale) sales.set(sale.event, sale);
    for (const { subject, effect } of read) {
      refunds.push(...[contentAs(EventRefunded, effect.content)?.amount_minor ?? []].flat());
      const booked = contentAs(IncomeBooked, effect.content);
      if (!booked) continue;
      const organisation = present(subject.split("/")[1]);
      if (computed) checkIncome(computed, organisation, booked);
      else if (record === "close") checkTopUps(values, organisation, booked);
      else checkRefund(present(sales.get(toHex(booked.event))), values, refunds, organisation, booked);
    }
  }
}

describe("recorded income", () => {
  it("is what the agreements give", () => {
    expect(findingOf(records, subjects)).toBe("E_OK");
  });

  it("names the subjects that it takes", () => {
    const nodes = records
      .slice(0, 1)
      .flatMap(({ effects }) => [...readEvent(effectsOf(effects)).nodes.values()]);
    expect(nodes.length).toBe(4);
    expect(Object.keys(subjects)).toEqual(expect.arrayContaining(subjectsNeeded(nodes)));
  });

  it("is not judged by a reader who may not see all of it", () => {
    const effects = effectsOf(records[0]?.effects ?? {});
    const withheld = effects.map((each) => (each.subject.endsWith("/0.0") ? {} : each));
    expect(() => readEvent(withheld)).toThrow("3 of 4 nodes are shown");
  });

  it.each(altered)("gives $finding with $what", (change) => {
    const recorded = records.map((each, i) =>
      i === change.record ? { ...each, effects: alter(each.effects, change) } : each,
    );
    const bytes = change.record === undefined ? alter(subjects, change) : subjects;
    expect(findingOf(recorded, bytes)).toBe(change.finding);
  });
});
