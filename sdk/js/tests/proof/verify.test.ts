import { describe, expect, it } from "vitest";
import { readGenesis } from "../../src/finality/genesis.ts";
import { EventSettled, IncomeBooked, IncomeState, OrgState, Settle } from "../../src/generated/messages.ts";
import { isAnswer } from "../../src/proof/bundle_facts.ts";
import { contentAs } from "../../src/proof/subject.ts";
import { readDetails } from "../../src/verify/details.ts";
import { verify } from "../../src/verify/verify.ts";
import { finalityFile } from "../finality/files.ts";
import { proofFile } from "./files.ts";

const policy = proofFile("policy.txt");
const exchange = "919900000000000018";
const income = `income/${exchange}/CNY`;

function receipt(name: string) {
  const found = verify(proofFile(`${name}.receipt.json`), policy);
  if (found.kind !== "receipt" || !found.facts) throw new Error(JSON.stringify(found.steps));
  return found.facts;
}

function bundle(name: string) {
  const found = verify(proofFile(`${name}.bundle.json`), policy);
  if (found.kind !== "bundle" || !found.facts) throw new Error(JSON.stringify(found.steps));
  return found.facts;
}

describe("a receipt", () => {
  it("tells record, outcome, effects and who has cosigned", () => {
    const { index, record, body, outcome, effects, checkpoint } = receipt("settled");
    expect({ index, type: record.type, outcome }).toEqual({
      index: 2n,
      type: 23,
      outcome: { number: 0, name: "E_OK" },
    });
    expect(contentAs(Settle, body)?.amount_minor).toBe(120_000n);
    expect(effects.map(({ subject }) => subject?.split("/")[0])).toEqual(["event", "income", "replay"]);
    expect(effects[0]?.effect && contentAs(EventSettled, effects[0].effect.content)?.gross_minor).toBe(
      120_000n,
    );
    expect(checkpoint.cosigners.map(({ name }) => name)).toEqual(["node-1", "node-2", "node-4"]);
  });

  it("says nothing of effects that are withheld", () => {
    expect(receipt("withheld").effects[0]).toEqual({});
  });

  it("of a refused record names its outcome", () => {
    expect(receipt("refused").outcome.name).toBe("E_FUNDS");
  });
});

describe("a bundle", () => {
  const seqs = (name: string) => bundle(name).events.map(({ seq }) => Number(seq));

  it("tells a value as of its block", () => {
    const { value, block } = bundle("value");
    expect(value && contentAs(OrgState, value.content)?.profile?.name).toBe("exchange");
    expect({ height: block.height, time: new Date(Number(block.time_ms)).toISOString() }).toEqual({
      height: 5n,
      time: "2023-06-02T10:40:00.000Z",
    });
  });

  it("tells that there is no such subject", () => {
    expect(bundle("absence")).toMatchObject({ subject: "org/91990000000000777R", events: [] });
    expect(bundle("absence").value).toBeUndefined();
  });

  it("tells a whole history", () => {
    const { events, value } = bundle("history");
    const booked = events.map(({ content }) => contentAs(IncomeBooked, content));
    expect(booked.map((one) => Number(one?.total_minor))).toEqual([3600, 6000, 7351, 85351, 88350, 97650]);
    expect(value && contentAs(IncomeState, value.content)).toEqual({ total_minor: 97_650n, lines: 6n });
  });

  it("tells a period with its neighbours and their times", () => {
    const { events, before, after, isSettled } = bundle("period");
    expect(
      events.map(({ seq, timeMs }) => [seq, new Date(Number(timeMs)).toISOString().slice(0, 10)]),
    ).toEqual([
      [3n, "2023-05-04"],
      [4n, "2023-05-20"],
    ]);
    expect([before?.seq, after?.seq, isSettled]).toEqual([2n, 5n, true]);
    expect(bundle("open-period")).toMatchObject({ isSettled: false });
  });

  it("tells what stood before a time, or at a height", () => {
    expect(seqs("before")).toEqual([2]);
    expect(seqs("height")).toEqual([2]);
    expect(seqs("history-to")).toEqual([0, 1, 2]);
  });

  it("answers its own question alone", () => {
    const all = bundle("history");
    expect(isAnswer(all, income, { ask: "history" })).toBe(true);
    expect(isAnswer(all, income, { ask: "history-to", height: 5n })).toBe(false);
    expect(isAnswer(all, `income/${exchange}/USD`, { ask: "history" })).toBe(false);
    expect(isAnswer(bundle("absence"), "org/91990000000000777R", { ask: "history" })).toBe(true);
  });
});

describe("the details beside a proof file", () => {
  const text = proofFile("history.bundle.json.details");

  it("prove names, and when each event was posted", () => {
    const { subjects, timesMs, failed } = readDetails(text, policy);
    const state = subjects.get(`org/${exchange}`)?.value;
    expect(state && contentAs(OrgState, state.content)?.profile?.name).toBe("exchange");
    expect(failed).toBe(0);
    const days = bundle("history").events.map(({ entry }) =>
      new Date(Number(timesMs.get(entry))).toISOString(),
    );
    expect(days.map((day) => day.slice(5, 10))).toEqual([
      "04-03",
      "04-18",
      "04-18",
      "05-04",
      "05-20",
      "06-02",
    ]);
  });

  it("are left out where their proof does not hold", () => {
    const { subjects, timesMs, failed } = readDetails(text.replace("had version 1", "had version 2"), policy);
    expect([subjects.has(`org/${exchange}`), timesMs.size, failed]).toEqual([false, 6, 1]);
  });

  it("prove nothing without that file", () => {
    expect(verify(text, policy)).toMatchObject({ verified: false, reason: "other" });
  });
});

describe("a checkpoint", () => {
  it("tells size and head of the log", () => {
    const found = verify(proofFile("checkpoint.txt"), policy);
    expect(found.shows).toMatch(/^The log golden.example\/ledger had 18 entries with the root /);
  });

  it("has a place for an entry that somebody brings", () => {
    const proof = proofFile("entry.tlog-proof");
    const { entry } = JSON.parse(proofFile("settled.receipt.json"));
    const brought = Uint8Array.from(atob(entry), (character) => character.charCodeAt(0));
    expect(verify(proof, policy, { entry: brought }).verified).toBe(true);
    expect(verify(proof, policy, { entry: brought.subarray(1) })).toMatchObject({ reason: "undecided" });
    expect(verify(proof, policy)).toMatchObject({ reason: "undecided", contradicts: false });
  });
});

describe("evidence and voters", () => {
  const founding = readGenesis(finalityFile("genesis.json"));

  it("are checked with genesis, and need no policy", () => {
    const evidence = verify(finalityFile("headers.evidence.json"), "", { founding });
    expect(evidence).toMatchObject({ kind: "evidence", verified: true });
    const found = verify(finalityFile("voters.json"), "", { founding });
    expect(found.kind === "voters" && found.facts?.voters.now.length).toBeGreaterThan(0);
    expect(verify(finalityFile("voters.json"), policy)).toMatchObject({
      reason: "other",
      contradicts: false,
    });
  });

  it("name the recovery that has to be accepted first", () => {
    const found = verify(finalityFile("recovered.evidence.json"), "", { founding });
    expect(found).toMatchObject({ verified: false, contradicts: false });
    expect(found.advice).toContain("a recovery, block 5");
  });
});

describe("what a file is not", () => {
  it.each([
    ["", "The file is empty"],
    [policy, "a trust policy"],
    ['{"format": "circula-draft-1"}', "a draft that waits for signatures"],
    ['{"format": "circula-receipt-9"}', "of the format circula-receipt-9, which this program does not know"],
    ["PK\x03\x04", "a ZIP archive"],
    ["<!doctype html>", "a web page"],
    ["hello", "neither a receipt, nor a bundle, nor evidence"],
  ])("is said of %j", (text, advice) => {
    const found = verify(text, policy);
    expect(found).toMatchObject({ kind: "unknown", verified: false, contradicts: false, reason: "other" });
    expect(found.advice).toContain(advice);
  });

  it("is said of one that is too large for its kind, and not read", () => {
    const large = new Uint8Array(300 * 1024);
    large.set(new TextEncoder().encode(proofFile("checkpoint.txt")));
    expect(verify(large, policy)).toMatchObject({ reason: "too_large" });
  });
});

it("a byte that is no UTF-8 accuses nobody, also where a text was read", () => {
  const bytes = new TextEncoder().encode(proofFile("value.bundle.json"));
  bytes[100] = 0xff; // in the sentence
  const expected = { verified: false, reason: "damaged", contradicts: false };
  expect(verify(bytes, policy)).toMatchObject(expected);
  expect(verify(new TextDecoder().decode(bytes), policy)).toMatchObject(expected);
});

describe("the policy of earlier voters", () => {
  const file = proofFile("value.bundle.json");
  const later = proofFile("strangers.policy.txt");

  it("judges what they signed in their time, and nothing later", () => {
    expect(verify(file, later)).toMatchObject({ verified: false, reason: "policy", contradicts: false });
    const of = (logSize: bigint) => verify(file, later, { earlier: [{ text: policy, logSize }] });
    expect(of(18n)).toMatchObject({ verified: true, policyUntil: 18n });
    expect(of(17n)).toMatchObject({ verified: false, reason: "policy" });
  });

  it("is preferred to a newer one that ignores one of the signers", () => {
    const renewed = policy
      .replace(/witness node-4 .*\n/, "")
      .replace(/group .*/, "group finality 2 node-1 node-2 node-3");
    const alone = verify(file, renewed);
    expect(alone.verified).toBe(true);
    expect(alone.steps.find(({ name }) => name === "checkpoint")?.text).toMatch(/unlisted keys ignored: 1$/);
    expect(verify(file, renewed, { earlier: [{ text: policy, logSize: 18n }] }).policyUntil).toBe(18n);
    expect(verify(file, policy, { earlier: [{ text: renewed, logSize: 18n }] }).policyUntil).toBeUndefined();
  });
});
