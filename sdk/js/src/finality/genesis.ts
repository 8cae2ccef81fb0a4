// Genesis: the first bytes of a chain, and everything that is agreed before the first record (docs/reference/formats.md, section
// 5). Whoever has compared its fingerprint with people who were there can check all that follows.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf, concatBytes, fromBase64, fromHex, toHex } from "../crypto/bytes.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { verifierKey } from "../crypto/note.ts";
import { formatPolicy, type Policy } from "../crypto/policy.ts";
import { type Configuration, Genesis } from "../generated/messages.ts";
import { isJsonObject, type Json, type JsonObject } from "../wire/json_text.ts";
import { decode, FormError } from "../wire/message.ts";
import { finalityQuorum, voterCount } from "./configuration.ts";
import { checkGenesis, checkScheme } from "./genesis_rules.ts";
import { parseObject } from "./json_file.ts";

const fileFormats = ["circula-genesis-1", "circula-genesis-2"]; // the second has SM2 keys
const genesisContext = bytesOf("circula/v1/genesis\n");

/** A genesis that holds together. */
export interface Founding {
  readonly chainId: Uint8Array;
  readonly genesis: Genesis;
  /** The first nodes. */
  readonly configuration: Configuration;
  /** Cosignatures that finality takes beyond the usual quorum. */
  readonly finalityExtra: number;
}

/** The canonical message, without anybody's signature: its chain id must be known from elsewhere. */
export function decodeGenesis(bytes: Uint8Array): Founding {
  const genesis = decode(Genesis, bytes);
  checkGenesis(genesis);
  return {
    chainId: sha256(bytes),
    genesis,
    configuration: genesis.configuration ?? { members: [] },
    finalityExtra: genesis.parameters?.finality_extra ?? 0,
  };
}

/** The text of genesis.json, signed by every founder. */
export function readGenesis(text: string): Founding {
  const { format, genesis, signatures } = parseObject(text);
  if (!fileFormats.some((known) => known === format)) {
    throw new FormError(`unsupported genesis file format: expected ${fileFormats.join(" or ")}`);
  }
  if (typeof genesis !== "string" || !Array.isArray(signatures)) {
    throw new FormError('not a genesis file: expected an object with "genesis" and "signatures"');
  }
  const bytes = fromBase64(genesis);
  if (!bytes) throw new FormError("not base64", "genesis");
  const signed = signatures.map(readSignature);
  const signers = verifySigners(sha256(bytes), signed);
  const founding = decodeGenesis(bytes);
  for (const { signature } of signed) checkScheme(signature, founding.genesis.rules, "signatures");
  checkFounders(founding, signers);
  return founding;
}

interface FounderSignature {
  readonly key: Uint8Array;
  readonly signature: Uint8Array;
}

function readSignature(entry: Json): FounderSignature {
  const { key: hex, signature: base64 }: JsonObject = isJsonObject(entry) ? entry : {};
  const key = typeof hex === "string" ? fromHex(hex, 32) : undefined;
  const signature = typeof base64 === "string" ? fromBase64(base64) : undefined;
  if (!key || !signature) throw new FormError("malformed key or signature", "signatures");
  return { key, signature };
}

/** Of the organisations that run a voter: each signs with one of its own keys. */
export function foundersOf({ configuration }: Founding): string[] {
  const voters = configuration.members.filter(({ role }) => role === "voter");
  return [...new Set(voters.map(({ oid }) => oid))].sort();
}

/** The keys that have signed, in hex. */
function verifySigners(chainId: Uint8Array, signatures: readonly FounderSignature[]): Set<string> {
  const statement = concatBytes(genesisContext, chainId);
  const signers = new Set<string>();
  for (const { key, signature } of signatures) {
    const name = toHex(key);
    if (signers.has(name)) throw new FormError("duplicate signature by the same key", "signatures");
    if (!isMemberSignature(signature, statement, key)) {
      throw new FormError(`the genesis signature of ${name} does not verify`, "signatures");
    }
    signers.add(name);
  }
  return signers;
}

function checkFounders(founding: Founding, signers: ReadonlySet<string>): void {
  const founders = foundersOf(founding);
  const missing = founding.genesis.organisations.filter(
    ({ oid, keys }) => founders.includes(oid) && !keys.some((key) => signers.has(toHex(key.public_key))),
  );
  if (missing.length === 0) return;
  const names = missing.map(({ oid, profile }) => `"${profile?.name}" (${oid})`).join(", ");
  throw new FormError(`genesis still needs the signature of ${names}`, "signatures");
}

/** What people compare by telephone. */
export function fingerprint(chainId: Uint8Array): string {
  return toHex(chainId.subarray(0, 16)).replace(/(?!^)(?=(.{4})+$)/g, "-");
}

export function cosignerName(origin: string, node: number): string {
  return `${origin}/node/${node}`;
}

/** Which checkpoints count as final while these vote. */
export function policyOf({ genesis, finalityExtra }: Founding, voters: Configuration): Policy {
  const { origin } = genesis;
  const members = voters.members.filter(({ role }) => role === "voter");
  const names = members.map(({ node_id }) => `node-${node_id}`);
  return {
    logs: members.map(({ log_key }) => ({ key: verifierKey(origin, "log", log_key), url: "" })),
    witnesses: members.map(({ node_id, cosign_key }) => ({
      name: `node-${node_id}`,
      key: verifierKey(cosignerName(origin, node_id), "cosignature", cosign_key),
      url: "",
    })),
    groups: [
      { name: "finality", threshold: finalityQuorum(voterCount(voters), finalityExtra), members: names },
    ],
    quorum: "finality",
  };
}

/** policy.txt: that of genesis, or of later voters. */
export function policyFile(founding: Founding, voters: Configuration = founding.configuration): string {
  const { genesis, chainId } = founding;
  const header = `# Trust policy of ${genesis.origin}\n# chain ${toHex(chainId)}\n`;
  return header + formatPolicy(policyOf(founding, voters));
}
