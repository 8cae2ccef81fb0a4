import { describe, expect, it } from "vitest";
import { bytesOf, concatBytes, fromHex, toBase64, toHex } from "../../src/crypto/bytes.ts";
import { sign } from "../../src/crypto/ed25519.ts";
import {
  decodeGenesis,
  fingerprint,
  foundersOf,
  policyFile,
  readGenesis,
} from "../../src/finality/genesis.ts";
import { Genesis, type GenesisOrganisation } from "../../src/generated/messages.ts";
import { provePossession } from "../../src/records/possession.ts";
import { newSeed } from "../../src/records/seed.ts";
import { publicKey } from "../../src/records/signer.ts";
import { decode, encode, type Init } from "../../src/wire/message.ts";
import { golden } from "../vectors.ts";
import { acceptedFlips } from "./flipped.ts";

const { file, chain_id, message, oids, policy } = golden.genesis;
const bytes = fromHex(message) ?? new Uint8Array();
const genesis = decode(Genesis, bytes);

/** Why a genesis with this change is none. */
function refusal(change: Init<Genesis>): string {
  const changed = encode(Genesis, { ...genesis, ...change });
  try {
    decodeGenesis(changed);
    return "";
  } catch (fault) {
    return String((fault as Error).message);
  }
}

describe("genesis.json", () => {
  it("is read with everything that its founders signed", () => {
    const founding = readGenesis(file);
    expect(toHex(founding.chainId)).toBe(chain_id);
    expect(founding.genesis.organisations.map(({ oid }) => oid)).toEqual(oids);
    expect(foundersOf(founding)).toEqual([founding.configuration.members[0]?.oid]);
  });

  it("has a fingerprint of groups that people can read out", () => {
    const groups = chain_id.slice(0, 32).match(/.{4}/g);
    expect(fingerprint(readGenesis(file).chainId)).toBe(groups.join("-"));
  });

  it("gives the first trust policy", () => {
    expect(policyFile(readGenesis(file))).toBe(policy);
  });

  it("is refused without a founder's signature, and with a false one", () => {
    const parsed = JSON.parse(file);
    const read = (signatures: object[]) => readGenesis(JSON.stringify({ ...parsed, signatures }));
    expect(() => read([])).toThrow("still needs the signature");
    const seed = new Uint8Array(32).fill(1);
    const statement = concatBytes(bytesOf("circula/v1/genesis\n"), fromHex(chain_id) ?? new Uint8Array());
    const stranger = { key: toHex(publicKey(seed)), signature: toBase64(sign(statement, seed)) };
    expect(() => read([stranger])).toThrow("still needs the signature");
    expect(() => read([{ ...parsed.signatures[0], signature: stranger.signature }])).toThrow(
      "does not verify",
    );
  });

  // What a flipped bit makes of it is another genesis, which its founders have not signed, or none.
  it("is refused with a bit of the message flipped", () => {
    const parsed = JSON.parse(file);
    const read = (flipped: Uint8Array) =>
      readGenesis(JSON.stringify({ ...parsed, genesis: toBase64(flipped) }));
    expect(acceptedFlips(bytes, read, 61)).toEqual([]);
  });
});

describe("a genesis", () => {
  const [first, second] = genesis.organisations;
  const members = genesis.configuration?.members ?? [];
  const [node] = members;

  it.each<[string, Init<Genesis>]>([
    ["known are format 1", { format: 2 }],
    ["known are format 1", { rules: 99 }],
    ["specify different rules", { rules: 2 }],
    ["outage threshold requires rules 4", { parameters: { ...genesis.parameters, outage_after_ms: 1n } }],
    ["the origin must be", { origin: "two words" }],
    ["clock and profile", { profile: "unspecified" }],
    [
      "record lifetime must be greater",
      { parameters: { ...genesis.parameters, record_lifetime_max_ms: 0n } },
    ],
    ["organisations must be sorted", { organisations: [second ?? {}, first ?? {}] }],
    ["duplicate key", { organisations: [first ?? {}, { ...first, oid: second?.oid }] }],
    ["proof of possession", { organisations: [{ ...first, oid: second?.oid }] }],
    ["is no code of an organisation", { organisations: [{ ...first, oid: "919900000000000019" }] }],
    ["a name has 1 to 120 bytes", { organisations: [{ ...first, profile: { name: "" } }] }],
    ["a name has 1 to 120 bytes", { organisations: [{ ...first, profile: { name: "a\u202eb" } }] }],
    ["kinds must be a sorted", { organisations: [{ ...first, kinds: [] }, second ?? {}] }],
    ["needs an officer key", { organisations: [{ ...first, keys: [] }, second ?? {}] }],
    ["members must be unique and sorted", { configuration: { members: members.toReversed() } }],
    ["duplicate key", { configuration: { members: [node ?? {}, { ...node, node_id: 999 }] } }],
    ["organisation is not in the genesis", { configuration: { members: [{ ...node, oid: "0" }] } }],
    ["1 to 9 voters", { configuration: { members: [{ ...node, role: "learner" }] } }],
    ["a voter or a learner", { configuration: { members: [{ ...node, role: "joining" }] } }],
    ["more cosignatures than", { parameters: { ...genesis.parameters, finality_extra: 9 } }],
    ["must not contain a recovery", { configuration: { members, recovery: { final_height: 1n } } }],
  ])("is none when %s", (why, change) => {
    expect(refusal(change)).toContain(why);
  });

  const seed = newSeed("sm2");
  const possession = provePossession(new Uint8Array(32), first?.oid ?? "", seed);

  it.each<[string, Init<GenesisOrganisation>]>([
    ["SM2 key", { keys: [{ public_key: publicKey(seed), usage: "officer", possession }] }],
    ["node operator", { kinds: [...(first?.kinds ?? []), "node_operator"] }],
  ])("has no %s before rules 4", (name, change) => {
    const organisations = [{ ...first, ...change }, ...genesis.organisations.slice(1)];
    const under = (rules: number) =>
      refusal({ rules, organisations, configuration: { members, rules: { number: rules } } });
    expect(under(3)).toContain(name);
    expect(under(4)).toBe("");
  });
});
