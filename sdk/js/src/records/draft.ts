// Drafts: records on their way to all who must sign them.
//
//  1. The records are canonical; who must sign follows from their bytes.
//  2. Every signature is by one of these keys, and for these bytes and this chain.
import { bytesOf, fromHex, toHex } from "../crypto/bytes.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { schemeOfSignature } from "../crypto/scheme.ts";
import { LedgerError } from "../values/problem.ts";
import { joinEnvelope, keysOf, type SignedEnvelope } from "./envelope.ts";
import { type LedgerRecord, readRecord } from "./record.ts";
import { keyScheme, publicKey, type SigningKey, signWithKey, signWithSeed } from "./signer.ts";
import { envelopeStatements } from "./statement.ts";

export interface Draft {
  readonly chainId: Uint8Array;
  readonly records: readonly LedgerRecord[];
  /** By public keys in hex. */
  readonly signatures: ReadonlyMap<string, Uint8Array>;
  /** Whose the keys, in hex, are said to be. */
  readonly oids: ReadonlyMap<string, string>;
  /** Places where the text for people differs from the records, such as "view[0].fields.price_minor". */
  readonly edited: readonly string[];
  /** Bundles that prove the names in the summaries. They are unsigned: see verifyDraftProofs(). */
  readonly proofs?: readonly string[];
}

export const proofsMax = 256;
const proofBytesMax = 65_536;

/** Ignores duplicates, values that are not strings, and proofs beyond the limits. */
export function withProofs(draft: Draft, more: readonly unknown[] = []): Draft {
  const fits = (proof: unknown): proof is string =>
    typeof proof === "string" && proof !== "" && bytesOf(proof).length <= proofBytesMax;
  const proofs = [...new Set([...(draft.proofs ?? []), ...more.filter(fits)])].slice(0, proofsMax);
  return proofs.length > 0 ? { ...draft, proofs } : draft;
}

/** A draft that nobody has signed. */
export function newDraft(
  chainId: Uint8Array,
  records: readonly Uint8Array[],
  oids: ReadonlyMap<string, string> = new Map(),
): Draft {
  return {
    chainId,
    records: records.map((bytes, i) => readRecord(bytes, `records[${i}]`)),
    signatures: new Map(),
    oids,
    edited: [],
  };
}

/** All who must sign, ascending, in hex. */
export function signersOf(draft: Draft): string[] {
  return keysOf(draft.records).map(toHex);
}

export function missingSigners(draft: Draft): string[] {
  return signersOf(draft).filter((key) => !draft.signatures.has(key));
}

const statementsOf = ({ chainId, records }: Draft) => envelopeStatements(chainId, records);

/** The draft with one more signature. E_DRAFT when it does not ask for the key. */
export function signDraft(draft: Draft, seed: Uint8Array): Draft {
  const key = requireSigner(draft, seed);
  const signature = signWithSeed(statementsOf(draft)[keyScheme(seed)], seed, "signDraft");
  return { ...draft, signatures: new Map(draft.signatures).set(key, signature) };
}

/** Like signDraft(), but also accepts a signer. */
export async function signDraftAsync(draft: Draft, signingKey: SigningKey): Promise<Draft> {
  const key = requireSigner(draft, signingKey);
  const signature = await signWithKey(statementsOf(draft)[keyScheme(signingKey)], signingKey);
  return { ...draft, signatures: new Map(draft.signatures).set(key, signature) };
}

/** Returns the public key in hex. */
function requireSigner(draft: Draft, signingKey: SigningKey): string {
  const key = toHex(publicKey(signingKey));
  if (!signersOf(draft).includes(key)) {
    const asked = signersOf(draft).map((signer) => described(draft, signer));
    throw new LedgerError(
      "E_DRAFT",
      `the draft does not ask for the key ${key}; it asks for ${asked.join(", ")}`,
    );
  }
  return key;
}

/** The signatures of both together. */
export function mergeDrafts(left: Draft, right: Draft): Draft {
  if (toHex(statementsOf(left).ed25519) !== toHex(statementsOf(right).ed25519)) {
    throw new LedgerError("E_DRAFT", "the drafts are of different chains, or hold different records");
  }
  return {
    ...withProofs(left, right.proofs),
    signatures: new Map([...right.signatures, ...left.signatures]),
    oids: new Map([...right.oids, ...left.oids]),
  };
}

/** What can be sent. E_DRAFT names whose signature is missing. */
export function sealDraft(draft: Draft): SignedEnvelope {
  const missing = missingSigners(draft).map((key) => described(draft, key));
  if (missing.length > 0)
    throw new LedgerError("E_DRAFT", `not signed by ${missing.join(", ")}`, "signatures");
  const signatures = Array.from(draft.signatures, ([key, signature]) => ({
    key: bytesOfHex(key),
    signature,
  }));
  return joinEnvelope(
    draft.chainId,
    draft.records.map(({ bytes }) => bytes),
    signatures,
  );
}

const bytesOfHex = (hex: string) => fromHex(hex) ?? new Uint8Array();

function described(draft: Draft, key: string): string {
  const oid = draft.oids.get(key);
  return oid ? `${oid} (${key.slice(0, 16)}…)` : key;
}

/** E_SIG for the first one that is not what invariant 2 says. */
export function checkSignatures(draft: Draft): void {
  const signers = signersOf(draft);
  const statements = statementsOf(draft);
  for (const [key, signature] of draft.signatures) {
    if (!signers.includes(key)) {
      throw new LedgerError("E_SIG", `a signature by ${key}, which none of the records names`, "signatures");
    }
    if (isMemberSignature(signature, statements[schemeOfSignature(signature)], bytesOfHex(key))) continue;
    const cause = "the draft was altered after it was signed, or is of another chain";
    throw new LedgerError(
      "E_SIG",
      `the signature by ${described(draft, key)} is not for these records and this chain: ${cause}`,
      "signatures",
    );
  }
}
