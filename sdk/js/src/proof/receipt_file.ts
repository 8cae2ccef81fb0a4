// The text of a receipt (docs/reference/proofs.md).
import { hasSignatureLength, includesSm2 } from "../crypto/scheme.ts";
import { parseTlogProof, type TlogProof } from "../crypto/tlog_proof.ts";
import { Members } from "./members.ts";
import { checkProofText, parseProofText } from "./proof_text.ts";
import { ProofFault, reading } from "./verdict.ts";

export const receiptFormat = "circula-receipt-1";
export const sm2ReceiptFormat = "circula-receipt-2";

/** An effect with the key of its subject, or the leaf alone of one that is not for the reader. */
export type ReceiptEffect =
  { readonly subject: string; readonly effect: Uint8Array } | { readonly withheld: Uint8Array };

export interface Receipt {
  readonly shows: string;
  readonly doesNotShow: string;
  readonly outcome: number;
  readonly outcomeName: string;
  readonly entry: Uint8Array;
  readonly record: Uint8Array;
  readonly effects: readonly ReceiptEffect[];
  readonly envelope: {
    readonly chainId: Uint8Array;
    readonly records: number;
    readonly root: Uint8Array;
    readonly path: readonly Uint8Array[];
    /** The tree that SM2 keys sign. Present exactly when one of them has signed. */
    readonly sm3Tree?: { readonly root: Uint8Array; readonly path: readonly Uint8Array[] };
    readonly signatures: readonly { readonly key: Uint8Array; readonly signature: Uint8Array }[];
  };
  readonly proof: TlogProof;
}

export function readReceipt(text: string): Receipt {
  const value = parseProofText(text);
  const members = new Members(value);
  const format = members.text("format");
  if (format !== receiptFormat && format !== sm2ReceiptFormat) {
    throw new ProofFault(
      "damaged",
      `unsupported receipt format: expected ${receiptFormat} or ${sm2ReceiptFormat}`,
    );
  }
  const shows = members.text("shows");
  const doesNotShow = members.text("does_not_show");
  const outcome = members.object("outcome");
  const receipt: Receipt = {
    shows,
    doesNotShow,
    outcome: Number(outcome.number("number", 16)),
    outcomeName: outcome.text("name"),
    entry: members.base64("entry"),
    record: members.base64("record"),
    effects: members.objects("effects").map(readEffect),
    envelope: readEnvelope(members.object("envelope"), format === sm2ReceiptFormat),
    proof: readProof(members.text("tlog_proof")),
  };
  outcome.finish();
  members.finish();
  checkProofText(text, value);
  return receipt;
}

function readEffect(members: Members): ReceiptEffect {
  const effect = members.has("withheld")
    ? { withheld: members.hex("withheld") }
    : { subject: members.text("subject"), effect: members.base64("effect") };
  members.finish();
  return effect;
}

/** A receipt's format specifies whether there is an SM3 tree. */
export function readEnvelope(members: Members, isSm2Format?: boolean): Receipt["envelope"] {
  const envelope = {
    chainId: members.hex("chain_id"),
    records: Number(members.number("records", 32)),
    root: members.hex("root"),
    path: members.path("path"),
    ...((isSm2Format ?? members.has("sm3_root")) && {
      sm3Tree: { root: members.hex("sm3_root"), path: members.path("sm3_path") },
    }),
    signatures: members.objects("signatures").map((one) => {
      const signed = { key: one.hex("key"), signature: one.base64("signature") };
      if (!hasSignatureLength(signed.signature))
        throw one.fault("signature", "a signature must be 64 or 65 bytes long");
      one.finish();
      return signed;
    }),
  };
  if (includesSm2(envelope.signatures) !== (envelope.sm3Tree !== undefined))
    throw members.fault(
      "signatures",
      `the format must be ${sm2ReceiptFormat} exactly when a signature is SM2`,
    );
  members.finish();
  return envelope;
}

function readProof(text: string): TlogProof {
  const proof = reading("damaged", () => parseTlogProof(text));
  if (proof.extra.length > 0)
    throw new ProofFault("damaged", "a receipt's proof must not contain extra data");
  return proof;
}
