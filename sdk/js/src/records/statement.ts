// The messages that the signatures of an envelope cover (docs/reference/formats.md, section 4).
import { bigEndian, bytesOf, concatBytes } from "../crypto/bytes.ts";
import { leafHashWith, treeHead } from "../crypto/log_tree.ts";
import type { SignatureScheme } from "../crypto/scheme.ts";
import { sm3 } from "../crypto/sm2.ts";
import type { LedgerRecord } from "./record.ts";

const contexts = { ed25519: "circula/v1/envelope\n", sm2: "circula/v1/envelope-sm3\n" };

/** `root` is that of the records' Merkle tree: with SHA-256 for Ed25519, and with SM3 for SM2. */
export function rootStatement(
  scheme: SignatureScheme,
  chainId: Uint8Array,
  records: number,
  root: Uint8Array,
): Uint8Array {
  return concatBytes(bytesOf(contexts[scheme]), chainId, bigEndian(records, 4), root);
}

/** The message that Ed25519 keys sign. Its hash is the envelope's id. */
export function envelopeStatement(chainId: Uint8Array, recordIds: readonly Uint8Array[]): Uint8Array {
  return rootStatement("ed25519", chainId, recordIds.length, treeHead(recordIds));
}

export type Statements = Readonly<Record<SignatureScheme, Uint8Array>>;

/** The message for each scheme. The SM3 tree is computed on first use. */
export function envelopeStatements(chainId: Uint8Array, records: readonly LedgerRecord[]): Statements {
  let sm3Root: Uint8Array | undefined;
  return {
    ed25519: envelopeStatement(
      chainId,
      records.map(({ id }) => id),
    ),
    get sm2() {
      sm3Root ??= treeHead(
        records.map(({ bytes }) => leafHashWith(sm3, bytes)),
        sm3,
      );
      return rootStatement("sm2", chainId, records.length, sm3Root);
    },
  };
}
