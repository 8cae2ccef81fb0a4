import { recordTypes, toHex } from "circula";
import { decodeEntry, fromBase64Url, outcomes } from "circula/internal";
import { ApiProblem } from "../../api.ts";
import { useLoaded } from "../../loaded.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { fetchInclusion } from "../../proof/check.ts";
import { type ProofState, stateOf } from "../../proof/use_proof.ts";
import type { BlockEntry, RecordEntry } from "./load.ts";
import { words } from "./words.ts";

type Entry = BlockEntry | RecordEntry;

interface Props {
  readonly entries: readonly Entry[];
  /** Whether the rest of the page agrees with the entries. */
  readonly isConsistent: boolean;
  readonly covers: string;
}

/** The proof indicator for log entries. */
export function Inclusion({ entries, isConsistent, covers }: Props) {
  const check = async (entry: Entry, signal: AbortSignal): Promise<ProofState> => {
    try {
      const { file, checked } = await fetchInclusion(entry.index, entry.bytes, signal);
      const isAtIndex = checked.kind === "tlog-proof" && /^index (\d+)$/m.exec(file)?.[1] === entry.index;
      return stateOf(file, checked, checked.verified && isAtIndex && isConsistent && matchesBytes(entry));
    } catch (fault) {
      return { state: "not-checked", why: fault instanceof ApiProblem ? "noProof" : "unreadable" };
    }
  };
  const found = useLoaded(
    (signal) => Promise.all(entries.map((entry) => check(entry, signal))),
    [...entries, isConsistent],
  );
  return (
    <ProofsNote found={found.value ?? []} wanted={entries.length} covers={`${covers} ${words().offline}`} />
  );
}

/** The proof covers an entry's bytes, but the page displays the node's JSON. */
function matchesBytes(shown: Entry): boolean {
  const entry = decodeEntry(fromBase64Url(shown.bytes) ?? new Uint8Array());
  const json: Readonly<Record<string, unknown>> = shown;
  const hasSameFields = Object.entries(entry).every(
    ([name, value]) =>
      name === "secret_hash" ||
      String(json[name.replace(/_id$/, "")]) === (value instanceof Uint8Array ? toHex(value) : String(value)),
  );
  if (!hasSameFields || shown.kind !== "record") return hasSameFields;
  const { type_name, code } = shown;
  const [provenCode = "E_OK"] =
    Object.entries(outcomes).find(([, { number }]) => number === shown.outcome) ?? [];
  return (
    code === provenCode &&
    (!type_name || recordTypes.some(({ type, name }) => type === shown.type && name === type_name))
  );
}
