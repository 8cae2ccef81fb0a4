import { buildRecord, Contract, FundsIn, type LedgerRecord, readRecord, toHex } from "circula";
import { newDraft } from "circula/internal";
import { expect, test, vi } from "vitest";
import type { OwnKey } from "../src/draft/own_keys.ts";
import type { LoadedRequest } from "../src/requests/load.ts";
import { type Takeover, takeoverOf } from "../src/requests/takeover.ts";

vi.stubGlobal("localStorage", { "circula-language": "en" });

const holders = {
  seller: { oid: "seller", usage: "cdo" },
  absentCdo: { oid: "us", usage: "cdo" },
  cdo: { oid: "us", usage: "cdo" },
  absentClerk: { oid: "us", usage: "finance" },
  clerk: { oid: "us", usage: "finance" },
};
type Holder = keyof typeof holders;
const names = Object.keys(holders) as Holder[];
const key = (holder: Holder) => new Uint8Array(32).fill(names.indexOf(holder) + 1);
const unlocked = (holder: Holder) => [{ ...holders[holder], key: toHex(key(holder)) } as OwnKey];
const head = (absent: Holder) => ({ author: key("seller"), signers: [key(absent)] });
const contract = (absent: Holder, more = {}) =>
  readRecord(
    buildRecord(Contract, { sign: { order: new Uint8Array(16).fill(9) } }, { ...head(absent), ...more }),
  );

function request(absent: Holder, ...records: LedgerRecord[]): LoadedRequest {
  const state = (subject: string) => {
    const holder = names.find((one) => subject === `key/${toHex(key(one))}`);
    return holder && { fields: holders[holder] };
  };
  return {
    group: records.map((record) => ({ record, draft: newDraft(new Uint8Array(32), [record.bytes]) })),
    missing: [toHex(key(absent))],
    forecast: records.map(() => ({ requirements: [] })),
    context: { oid: "us" },
    state,
  } as unknown as LoadedRequest;
}

test("linked requests are declined, and their successors refer to each other", () => {
  const first = contract("absentCdo");
  const amendment = readRecord(
    buildRecord(Contract, { amend: { contract: first.id.slice(0, 16) } }, head("absentCdo")),
  );
  const { by, keys, records, replaces } = takeoverOf(
    request("absentCdo", first, amendment),
    unlocked("cdo"),
  ) as Takeover;
  expect([by, replaces?.requests.length]).toEqual(["seller", 2]);
  expect(new Set(keys)).toEqual(new Set([key("seller"), key("cdo")].map(toHex)));
  const fields = records?.[1]?.fields as (created: string[]) => object;
  expect(fields(["00".repeat(16)])).toMatchObject({
    amend: { contract: expect.stringMatching(/^ct-(.)\1+$/) },
  });
});

test("only a colleague in the same role takes over", () => {
  expect(takeoverOf(request("absentCdo", contract("absentCdo")), unlocked("clerk"))).toBeUndefined();
});

test("a clerk, who cannot decline for a colleague, takes over only what cannot take effect twice", () => {
  const deposit = readRecord(buildRecord(FundsIn, { amount_minor: 1n }, head("absentClerk")));
  expect(takeoverOf(request("absentClerk", deposit), unlocked("clerk"))).toMatchObject({
    replaces: { requests: [] },
  });
  expect(takeoverOf(request("absentClerk", contract("absentClerk")), unlocked("clerk"))).toBe("blocked");
});

test("a takeover never drops a condition of the requester", () => {
  const bound = contract("absentCdo", { expects: [{ subject: "order/09", version: 2n }] });
  expect(takeoverOf(request("absentCdo", bound), unlocked("cdo"))).toBe("blocked");
});
