// The text of a receipt (docs/reference/proofs.md).
import { parseTlogProof, type TlogProof } from "../crypto/tlog_proof.ts";
import { Members } from "./members.ts";
import { checkProofText, parseProofText } from "./proof_text.ts";
import { ProofFault, reading } from "./verdict.ts";

export const receiptFormat = "circula-receipt-1";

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
    readonly signatures: readonly { readonly key: Uint8Array; readonly signature: Uint8Array }[];
  };
  readonly proof: TlogProof;
}

export function readReceipt(text: string): Receipt {
  const value = parseProofText(text);
  const members = new Members(value);
  if (members.text("format") !== receiptFormat) {
    throw new ProofFault("damaged", `unsupported receipt format: expected ${receiptFormat}`);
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
    envelope: readEnvelope(members.object("envelope")),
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

function readEnvelope(members: Members): Receipt["envelope"] {
  const envelope = {
    chainId: members.hex("chain_id"),
    records: Number(members.number("records", 32)),
    root: members.hex("root"),
    path: members.path("path"),
    signatures: members.objects("signatures").map((one) => {
      const signed = { key: one.hex("key"), signature: one.base64("signature") };
      if (signed.signature.length !== 64) throw one.fault("signature", "a signature must be 64 bytes long");
      one.finish();
      return signed;
    }),
  };
  members.finish();
  return envelope;
}

function readProof(text: string): TlogProof {
  const proof = reading("damaged", () => parseTlogProof(text));
  if (proof.extra.length > 0)
    throw new ProofFault("damaged", "a receipt's proof must not contain extra data");
  return proof;
}
