import { buildRecord, Payout, readRecord, referenceDigest } from "circula";
import { expect, test, vi } from "vitest";
import { batchOf } from "../src/draft/money_requests.ts";
import { bodyOf } from "../src/draft/requests.ts";
import type { BankLine } from "../src/draft/transfers/lines.ts";
import { describes, digestIn } from "../src/draft/transfers/transfer.ts";
import { matchesRow } from "../src/pages/import/stages.ts";

vi.stubGlobal("localStorage", { "circula-language": "en" });

function request(result: "paid" | "returned", payout: number, createdAtMs = 1n) {
  const body = {
    [result]: { payout: new Uint8Array(16).fill(payout), bank_reference: referenceDigest("T-1") },
  };
  const record = readRecord(buildRecord(Payout, body, { author: new Uint8Array(32).fill(1), createdAtMs }));
  return { id: `${result} ${payout}`, requester: "bank", record };
}

test("a payout's return is signed after its debit, even that of an earlier batch", () => {
  const first = request("returned", 1, 2n);
  const pending = [first, request("paid", 2, 2n), request("paid", 1), request("paid", 3)];
  expect(batchOf(first, pending).map(({ id }) => id)).toEqual(["paid 2", "paid 1", "returned 1"]);
});

test("a node cannot swap a row's payout, or its result", () => {
  const payout = bodyOf(request("paid", 1), "Payout")?.paid?.payout?.toUpperCase() ?? "";
  const planned = [request("paid", 1), request("paid", 2), request("returned", 1)];
  const accepted = (flow: string) =>
    planned.filter(({ record }) => matchesRow(record, { payout, flow })).map(({ id }) => id);
  expect(["debit", "return", "unclear"].map(accepted)).toEqual([["paid 1"], ["returned 1"], []]);
});

test("a portal's line describes a record only with the same reference, amount and date", () => {
  const signed = { currency: "CNY", date: "2026-05-29" };
  const transfer = {
    ...signed,
    record: request("paid", 1).record,
    kind: "deposit",
    digest: digestIn("T-1"),
    amountMinor: "500",
  } as const;
  const line: BankLine = {
    ...signed,
    reference: "t-1",
    amount: "5.00",
    payer: "",
    member: "",
    match: "none",
    status: "open",
  };
  const changes = [
    {},
    { reference: "T-2" },
    { amount: "50.00" },
    { currency: "USD" },
    { date: "2026-05-30" },
  ];
  expect(changes.map((change) => describes({ ...line, ...change }, transfer))).toEqual([
    true,
    false,
    false,
    false,
    false,
  ]);
});
