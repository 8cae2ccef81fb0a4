// The signers and the reviewed state that rules 4 require of a draft.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { recordTime } from "../../src/client/submission.ts";
import {
  Agreement,
  buildRecord,
  DepositChange,
  type Draft,
  draftRecord,
  type Init,
  Licence,
  type MessageType,
  openSession,
  Rights,
  signDraft,
  submit,
  toHex,
} from "../../src/index.ts";
import { newDraft, sealDraft, signersOf } from "../../src/records/draft.ts";
import { parseObjectId } from "../../src/values/object_id.ts";
import { program, type Rehearsal, rehearse, type Signer } from "./rehearsal.ts";

describe.skipIf(!program)("drafts under rules 4 (needs CIRCULA_BIN)", () => {
  let market: Rehearsal;
  let subject: Uint8Array;
  const keys = new Map<string, Signer & { member: string }>();
  const run = (member: string, line: string) =>
    market.run("submit", ...line.split(" "), "--yes", "--json", "--home", `homes/${member}`);
  const idIn = (output: string): string => JSON.parse(/^\{.*/ms.exec(output)?.[0] ?? "").id;
  const keysOf = (draft: Draft) => signersOf(draft).flatMap((key) => keys.get(key) ?? []);
  const membersOf = (draft: Draft) => [...new Set(keysOf(draft).map(({ member }) => member))].sort();

  beforeAll(async () => {
    market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
    for (const member of ["provider", "vendor-b", "buyer", "registrar", "arbitrator", "bank", "exchange-a"]) {
      for (const name of ["officer", "cdo", "finance", "finance-2"]) {
        const signer = await market.signer(member, name);
        keys.set(toHex(signer.key), { ...signer, member });
      }
    }
    const asset = idIn(run("provider", "asset --title Buses --content policy.txt"));
    run("registrar", `certify notice ${asset}`);
    run("registrar", `certify issue ${asset} --through 2028-12-31 --holders @provider=1000000`);
    subject = parseObjectId(asset).id;
  });
  afterAll(() => market?.end());

  async function draft<T extends object>(
    type: MessageType<T>,
    body: Init<T>,
    by: string,
    ...others: string[]
  ) {
    const { key: author, seed } = await market.signer(by);
    const signers = await Promise.all(others.map(async (member) => (await market.signer(member)).key));
    return draftRecord(await openSession({ url: market.url }, seed), type, body, {
      chainId: market.chainId,
      author,
      signers,
    });
  }

  async function outcomeOf(unsigned: Draft) {
    const signed = keysOf(unsigned).reduce((partial, { seed }) => signDraft(partial, seed), unsigned);
    return (await submit(market, sealDraft(signed))).records?.[0]?.code;
  }

  async function grantExclusive(...others: string[]) {
    const from_s = (await recordTime(market)) / 1000n;
    const terms = {
      acts: ["view"],
      purposes: ["research"],
      modes: ["file"],
      exclusivity: "exclusive",
      from_s,
      to_s: from_s + 86_400n,
    } as const;
    const granted = await draft(
      Licence,
      { grant: { subject, licensee: market.oid("buyer"), terms } },
      "provider",
      ...others,
    );
    expect(await outcomeOf(granted)).toBe("E_OK");
    return { revoke: { grant: granted.records[0]?.id.slice(0, 16) ?? new Uint8Array(), reason: "Misuse" } };
  }

  it("revokes an exclusive licence with its licensee, or else its forum", async () => {
    const revocation = await grantExclusive("arbitrator");
    expect(membersOf(await draft(Licence, revocation, "provider"))).toEqual(["buyer", "provider"]);
    const ruling = await draft(Licence, revocation, "provider", "arbitrator");
    expect(membersOf(ruling)).toEqual(["arbitrator", "provider"]);
    expect(await outcomeOf(ruling)).toBe("E_OK");
  });

  it("binds a transfer to the title's exclusive licences", async () => {
    const to = [{ oid: market.oid("vendor-b"), ppm: 1000 }];
    const body = {
      transfer: { subject, right: "use", from: market.oid("provider"), to, ppm: 1000 },
    } as const;
    const revocation = await grantExclusive();
    const outdated = await draft(Rights, body, "provider");
    expect(await outcomeOf(await draft(Licence, revocation, "provider"))).toBe("E_OK");
    await grantExclusive();
    expect(await outcomeOf(outdated)).toBe("E_CONFLICT");

    const current = await draft(Rights, body, "provider");
    const unbound = buildRecord(Rights, body, {
      author: (await market.signer("provider")).key,
      signers: keysOf(current).map(({ key }) => key),
      createdAtMs: await recordTime(market),
    });
    expect(await outcomeOf(newDraft(market.chainId, [unbound]))).toBe("E_CONFLICT");
    expect(await outcomeOf(current)).toBe("E_OK");
  });

  it("refuses a hazard unless the caller names it", async () => {
    const { key: author, seed } = await market.signer("provider");
    const session = await openSession({ url: market.url }, seed);
    const asset = idIn(run("provider", "asset --title Trams --content genesis.json"));
    run("registrar", `certify notice ${asset}`);
    run("registrar", `certify issue ${asset} --through 2028-12-31 --holders @provider=1000000`);
    const guarantee = {
      party: market.oid("vendor-b"),
      guarantor: market.oid("provider"),
      amount_minor: 100n,
    };
    const steps = [{ split: { payees: [{ party: market.oid("provider"), share_ppm: 1_000_000 }] } }];
    const drafted = (guarantees: (typeof guarantee)[], acceptHazards: string[]) =>
      draftRecord(
        session,
        Agreement,
        {
          register: {
            version: 1,
            product: parseObjectId(asset).id,
            currency: "CNY",
            terms: { rounding: "largest_remainder", steps, guarantees },
          },
        },
        { chainId: market.chainId, author, acceptHazards },
      );
    expect(membersOf(await drafted([], []))).toEqual(["provider"]);
    await expect(drafted([guarantee], ["former_holder"])).rejects.toMatchObject({
      code: "E_HAZARD",
      field: "no_guarantee_period",
    });
    expect(await outcomeOf(await drafted([guarantee], ["no_guarantee_period"]))).toBe("E_OK");
  });

  it("adds the exchange to a deposit's correction", async () => {
    const deposit = idIn(
      run(
        "bank",
        "funds-in @buyer --exchange @exchange-a --amount 9.00 --reference T --value-date 2026-06-01",
      ),
    );
    const correct = {
      deposit: parseObjectId(deposit).id,
      oid: market.oid("buyer"),
      amount_minor: 800n,
      reason: "Typo",
    };
    const correction = await draft(DepositChange, { correct }, "bank");
    expect(membersOf(correction)).toEqual(["bank", "exchange-a"]);
    expect(await outcomeOf(correction)).toBe("E_OK");
  });
});
