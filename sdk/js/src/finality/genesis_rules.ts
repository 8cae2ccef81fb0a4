// What must hold within a genesis (docs/reference/formats.md, section 5), so that its chain has one meaning for everybody.
//
// Whether regions and industries have good codes, and names no personal data, is judged when a chain is founded, and not
// here: nobody's signature counts more or less for it.

import { bytesOf, toHex } from "../crypto/bytes.ts";
import { isValidKey } from "../crypto/ed25519.ts";
import { verifierKey } from "../crypto/note.ts";
import { fitsRules, isSm2Signature } from "../crypto/scheme.ts";
import { hasExplicitRules, hasNodeOperators, hasOutageGrace } from "../generated/features.ts";
import {
  type Configuration,
  type Genesis,
  type GenesisOrganisation,
  OrgKind,
} from "../generated/messages.ts";
import { verifyPossession } from "../records/possession.ts";
import { isOrganisationCode } from "../values/organisation_code.ts";
import { FormError } from "../wire/message.ts";
import { checkMember, finalityQuorum, isAscending, keysOf, precedes, voterCount } from "./configuration.ts";

const format = 1;
const newestRules = 5; // that this verifier knows
const originBytesMax = 128;
const votersMax = 9;

const nameBytesMax = 120;

const misleading = /[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/u;
const blankOrPlus = /[\p{Z}+]/u;

const isPlain = (text: string, bytesMax: number) =>
  text !== "" && bytesOf(text).length <= bytesMax && !misleading.test(text);

/** Each key has one use. */
class UsedKeys {
  readonly #keys = new Set<string>();

  add(key: Uint8Array, field: string): void {
    const name = toHex(key);
    if (this.#keys.has(name)) throw new FormError("duplicate key", field);
    this.#keys.add(name);
  }
}

export function checkGenesis(genesis: Genesis): void {
  checkSettings(genesis);
  refuseLaterAdditions(genesis);
  const keys = new UsedKeys();
  checkOrganisations(genesis, keys);
  checkSettlementBanks(genesis);
  checkMembers(genesis, genesis.configuration ?? { members: [] }, keys);
}

export function checkScheme(signature: Uint8Array, rules: number, field: string): void {
  if (isSm2Signature(signature) && !fitsRules(signature, rules))
    throw new FormError(`rules ${rules} do not allow SM2 keys`, field);
}

function refuseLaterAdditions({ rules, organisations, parameters }: Genesis): void {
  if (!hasNodeOperators(rules) && organisations.some(({ kinds }) => kinds.includes("node_operator")))
    throw new FormError("a node operator requires rules 4", "organisations");
  if (!hasOutageGrace(rules) && parameters?.outage_after_ms !== undefined)
    throw new FormError("an outage threshold requires rules 4", "parameters.outage_after_ms");
}

function checkSettings(genesis: Genesis): void {
  const { rules, origin, parameters } = genesis;
  if (genesis.format !== format || !rules || rules > newestRules) {
    const known = `format ${format} and rules 1 to ${newestRules}`;
    throw new FormError(`genesis has format ${genesis.format} and rules ${rules}; known are ${known}`);
  }
  const inForce = genesis.configuration?.rules;
  const repeats = hasExplicitRules(rules) ? inForce?.number === rules : !inForce;
  if (!repeats || inForce?.program || inForce?.from_ms || inForce?.approvals.length) {
    throw new FormError("the configuration and the genesis specify different rules", "configuration.rules");
  }
  if (!isPlain(origin, originBytesMax) || blankOrPlus.test(origin)) {
    const asked = "the origin must be 1 to 128 bytes long, without spaces, plus signs or control characters";
    throw new FormError(asked, "origin");
  }
  if (genesis.clock === "unspecified" || genesis.profile === "unspecified") {
    throw new FormError("clock and profile are required", "clock");
  }
  if (genesis.generated_keys && genesis.clock === "wall" && genesis.profile === "production") {
    throw new FormError(
      "keys derived from a seed are allowed only on rehearsal and scripted chains",
      "generated_keys",
    );
  }
  if (!parameters?.record_lifetime_max_ms) {
    throw new FormError("the record lifetime must be greater than 0 ms", "parameters.record_lifetime_max_ms");
  }
  if (parameters.two_finance_above_minor < 0n) {
    throw new FormError("the amount must not be negative", "parameters.two_finance_above_minor");
  }
  if (!isAscending(genesis.addresses, (a, b) => a.node_id < b.node_id)) {
    throw new FormError("addresses must be unique and sorted by node id", "addresses");
  }
  if (
    !isAscending(genesis.active, (a, b) => a.type < b.type || (a.type === b.type && a.version < b.version))
  ) {
    throw new FormError("active types must be sorted and unique", "active");
  }
}

function checkOrganisations({ organisations, rules }: Genesis, keys: UsedKeys): void {
  if (!isAscending(organisations, (a, b) => a.oid < b.oid)) {
    throw new FormError("organisations must be sorted and unique", "organisations");
  }
  const codes = new Set<string>();
  organisations.forEach((organisation, i) => {
    const field = `organisations[${i}]`;
    checkOrganisation(organisation, rules, field, keys);
    const code = organisation.registrar_code;
    if (codes.has(code)) throw new FormError("duplicate registrar code", `${field}.registrar_code`);
    if (code) codes.add(code);
    const parent = organisation.profile?.parent;
    if (parent && (parent === organisation.oid || !organisations.some(({ oid }) => oid === parent))) {
      throw new FormError(`no parent ${parent}`, "organisations");
    }
  });
}

function checkOrganisation(
  organisation: GenesisOrganisation,
  rules: number,
  field: string,
  keys: UsedKeys,
): void {
  const { oid, kinds, profile, registrar_code } = organisation;
  if (!isOrganisationCode(oid)) throw new FormError(`${oid} is no code of an organisation`, `${field}.oid`);
  if (!isPlain(profile?.name ?? "", nameBytesMax)) {
    const asked = "a name has 1 to 120 bytes without control, direction and line-end characters";
    throw new FormError(asked, `${field}.profile.name`);
  }
  const numbers = Object.values(OrgKind);
  if (kinds.length === 0 || !isAscending(kinds, (a, b) => numbers.indexOf(a) < numbers.indexOf(b))) {
    throw new FormError("kinds must be a sorted, non-empty list without duplicates", `${field}.kinds`);
  }
  if (registrar_code && !kinds.includes("registrar")) {
    throw new FormError("only a registrar may have a registrar code", `${field}.registrar_code`);
  }
  if (!isAscending(organisation.keys, (a, b) => precedes(a.public_key, b.public_key))) {
    throw new FormError("keys must be sorted and unique", `${field}.keys`);
  }
  for (const key of organisation.keys) {
    checkScheme(key.possession, rules, `${field}.keys`);
    // An SM2 key is validated with its proof, which contains the rest of the point.
    if (!isSm2Signature(key.possession) && !isValidKey(key.public_key))
      throw new FormError("not a valid Ed25519 public key", `${field}.keys`);
    keys.add(key.public_key, `${field}.keys`);
    if (key.usage === "unspecified") throw new FormError("a key requires a usage", `${field}.keys`);
    if (!verifyPossession(new Uint8Array(32), oid, key.public_key, key.possession)) {
      throw new FormError("a key's proof of possession does not verify", `${field}.keys`);
    }
  }
  if (!organisation.keys.some(({ usage }) => usage === "officer")) {
    throw new FormError("an organisation needs an officer key", `${field}.keys`);
  }
}

/** An exchange has at most one bank for each currency. */
function checkSettlementBanks({ settlement_banks, organisations }: Genesis): void {
  const field = "settlement_banks";
  const isBefore = (a: (typeof settlement_banks)[0], b: (typeof settlement_banks)[0]) =>
    a.exchange < b.exchange || (a.exchange === b.exchange && a.currency < b.currency);
  if (!isAscending(settlement_banks, isBefore)) {
    throw new FormError("settlement banks must be unique and sorted by exchange and currency", field);
  }
  const isOf = (kind: OrgKind, code: string) =>
    organisations.some(({ oid, kinds }) => oid === code && kinds.includes(kind));
  for (const { exchange, bank } of settlement_banks) {
    if (!isOf("exchange", exchange))
      throw new FormError(`${exchange} is not an exchange in this genesis`, field);
    if (!isOf("bank", bank)) throw new FormError(`${bank} is not a bank in this genesis`, field);
  }
}

function checkMembers(genesis: Genesis, configuration: Configuration, keys: UsedKeys): void {
  const { members } = configuration;
  if (!isAscending(members, (a, b) => a.node_id < b.node_id)) {
    throw new FormError("members must be unique and sorted by node id", "configuration");
  }
  // Four bytes of their keys tell the lines of the log apart: no policy could name two that have the same.
  const lines = new Set<string>();
  members.forEach((member, i) => {
    const field = `configuration.members[${i}]`;
    checkMember(member, field);
    for (const key of keysOf(member)) keys.add(key, field);
    if (!genesis.organisations.some(({ oid }) => oid === member.oid)) {
      throw new FormError("the node's organisation is not in the genesis", `${field}.oid`);
    }
    lines.add(verifierKey(genesis.origin, "log", member.log_key).id);
  });
  if (lines.size !== members.length) {
    throw new FormError("two log keys have the same key id; replace one of them", "configuration");
  }
  if (configuration.recovery)
    throw new FormError("a genesis must not contain a recovery", "configuration.recovery");
  const voters = voterCount(configuration);
  if (voters === 0 || voters > votersMax) {
    throw new FormError(`a chain must have 1 to ${votersMax} voters`, "configuration");
  }
  if ((genesis.parameters?.finality_extra ?? 0) > voters - finalityQuorum(voters, 0)) {
    const detail = "finality needs more cosignatures than there are voters";
    throw new FormError(detail, "parameters.finality_extra");
  }
}
