import { describe, expect, it } from "vitest";
import { Names } from "../../src/content/names.ts";
import { type IncomeStatement, statementOf } from "../../src/content/statement.ts";
import { chainOfTitle } from "../../src/content/title.ts";
import { RightOpened, RightSeized, RightTransferred } from "../../src/generated/messages.ts";
import type { BundleFacts, HistoryEvent } from "../../src/proof/bundle_facts.ts";
import { verify } from "../../src/verify/verify.ts";
import type { MessageType } from "../../src/wire/message.ts";
import { proofFile } from "../proof/files.ts";

const policy = proofFile("policy.txt");

function factsOf(name: string): BundleFacts {
  const found = verify(proofFile(`${name}.bundle.json`), policy);
  if (found.kind !== "bundle" || !found.facts) throw new Error(JSON.stringify(found.steps));
  return found.facts;
}

describe("a statement", () => {
  const whole = statementOf(factsOf("history")) as IncomeStatement;

  it("has the opening, the lines and the closing of a period", () => {
    const may = statementOf(factsOf("period")) as IncomeStatement;
    const entryOf = ({ entry }: { entry: bigint }) => entry;
    expect(may).toMatchObject({ of: "income", currency: "CNY", owner: "919900000000000018" });
    const first = whole.entries.findIndex(({ entry }) => entry === may.entries[0]?.entry);
    expect(may.openingMinor).toBe(whole.entries[first - 1]?.booked.total_minor);
    expect(may.closingMinor).toBe(may.entries.at(-1)?.booked.total_minor);
    expect(may.entries.map(entryOf)).toEqual(whole.entries.slice(first, first + 2).map(entryOf));
  });

  it("is refused when its totals do not follow from its lines", () => {
    const facts = factsOf("history");
    const [first, ...rest] = facts.events;
    if (!first) throw new Error("the vector has events");
    const alone = { ...facts, events: rest.map((event) => ({ ...event })) };
    expect(() => statementOf(alone)).toThrow("the total is");
  });

  it("is nothing that a single value gives", () => {
    expect(statementOf(factsOf("value"))).toBeUndefined();
  });
});

describe("a chain of title", () => {
  const event = <T extends object>(seq: number, type: MessageType<T>, fields: T): HistoryEvent => ({
    seq: BigInt(seq),
    entry: BigInt(10 + seq),
    type: 0,
    content: { type, fields, bytes: new Uint8Array() },
  });
  const opened = event(0, RightOpened, {
    certificate: "FJ-2023-000042-C",
    holders: [{ oid: "a", ppm: 1_000_000 }],
  });
  const move = (from: string, oid: string, ppm: number) =>
    event(1, RightTransferred, { from, to: [{ oid, ppm }], ppm });

  it("says who held how much after each change", () => {
    const chain = chainOfTitle([opened, move("a", "b", 300_000)]);
    expect(chain.map(({ step, after }) => ({ step, after }))).toEqual([
      { step: "opened", after: [{ oid: "a", ppm: 1_000_000 }] },
      {
        step: "transferred",
        after: [
          { oid: "a", ppm: 700_000 },
          { oid: "b", ppm: 300_000 },
        ],
      },
    ]);
  });

  it("distinguishes a seizure from a transfer", () => {
    const to = [{ oid: "b", ppm: 1_000_000 }];
    const seized = event(1, RightSeized, { from: "a", to, ppm: 1_000_000, reg_order: new Uint8Array(16) });
    expect(chainOfTitle([opened, seized])[1]).toMatchObject({ step: "seized", after: to });
  });

  it.each([
    ["more is given than was held", [opened, move("b", "a", 1)], "gives more than it holds"],
    ["the opening is missing", [move("a", "b", 1)], "is not the one after"],
    ["a right is opened twice", [opened, { ...opened, seq: 1n }], "opens a right that is open"],
  ])("is refused when %s", (_, events, text) => {
    expect(() => chainOfTitle(events)).toThrow(text);
  });
});

it("names come from what is proven", () => {
  const names = new Names();
  names.add(factsOf("value"));
  names.add(factsOf("history"));
  expect(names.nameOf("919900000000000018")).toBe("exchange");
});
