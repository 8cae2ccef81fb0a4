// What was dropped on the page: each file is known by what is in it, whatever it is called. No file replaces another.

import {
  type AcceptedRecovery,
  type Draft,
  type EarlierPolicy,
  type Founding,
  readDraft,
  readGenesis,
  readRecovery,
  toHex,
} from "circula";
import { chainIdIn, Fault, isDraft, parsePolicy, recogniseFile } from "circula/internal";
import { orUndefined } from "../or_undefined.ts";
import { type GivenFile, wrongFileKind } from "./wrong_file.ts";

type Content =
  /** A file to verify. Evidence and voters are checked with the genesis, and not with a trust policy. */
  | { readonly kind: "proof"; readonly needsGenesis: boolean }
  /** Concatenated bundles: a case file, or the names and times for another proof. */
  | { readonly kind: "collection" | "details"; readonly text: string }
  | { readonly kind: "draft"; readonly draft: Draft }
  | { readonly kind: "policy" | "recovery"; readonly text: string }
  | { readonly kind: "earlierPolicy"; readonly policy: EarlierPolicy }
  | { readonly kind: "genesis"; readonly founding: Founding }
  | { readonly kind: "wrong"; readonly wrong: NonNullable<ReturnType<typeof wrongFileKind>> }
  | { readonly kind: "unreadable"; readonly fault: string };

export type Added = GivenFile & Content;

/** The files by which the others are verified. */
export interface Given {
  readonly policy?: string | undefined;
  readonly earlier: readonly EarlierPolicy[];
  readonly founding?: Founding | undefined;
  readonly recoveries: readonly AcceptedRecovery[];
  /** The proofs of names and times in all files. */
  readonly details: string;
  /** The policies and genesis files disagree. None of them is used then. */
  readonly isConflicting: boolean;
}

export const faultText = (fault: unknown) => (fault instanceof Error ? fault.message : String(fault));

export function recognise(file: GivenFile): Added {
  try {
    return { ...file, ...contentOf(file) };
  } catch (fault) {
    return { ...file, kind: "unreadable", fault: faultText(fault) };
  }
}

/** Larger files are proofs, or nothing that this page knows. */
const mostTextBytes = 64 * 1024 * 1024;

function contentOf(file: GivenFile): Content {
  // An uncompressed archive contains the text of its proofs, and must not be read as them.
  const wrong = wrongFileKind(file);
  if (wrong) return { kind: "wrong", wrong };
  const { name, bytes } = file;
  const found = recogniseFile(bytes, bytes.length);
  const kind = "kind" in found ? found.kind : undefined;
  const proof = { kind: "proof", needsGenesis: kind === "evidence" || kind === "voters" } as const;
  if ((kind && kind !== "bundle") || bytes.length > mostTextBytes) return proof;
  const text = new TextDecoder().decode(bytes);
  if (kind === "bundle") {
    if (name.endsWith(".details")) return { kind: "details", text };
    return text.includes("\n}\n{") ? { kind: "collection", text } : proof;
  }
  if (isDraft(text)) return { kind: "draft", draft: readDraft(text) };
  if (text.includes('"circula-genesis-')) return { kind: "genesis", founding: readGenesis(text) };
  if (text.includes('"circula-recovery-')) return { kind: "recovery", text };
  // Its lines are not signed, so those of Windows will do.
  const lines = text.replaceAll("\r\n", "\n");
  if (!isPolicy(lines)) return proof;
  const [, until] = /\.until-(\d+)/.exec(name) ?? [];
  if (until === undefined) return { kind: "policy", text: lines };
  return { kind: "earlierPolicy", policy: { text: lines, logSize: BigInt(until) } };
}

function isPolicy(text: string): boolean {
  try {
    return parsePolicy(text).witnesses.length > 0;
  } catch (fault) {
    // One with a wrong line is a policy all the same, and the line is worth knowing.
    if (fault instanceof Fault && /^(#.*\n)*log \S/.test(text)) throw fault;
    return false;
  }
}

export function givenBy(files: readonly Added[]): Given {
  const policies = files.flatMap((file) => (file.kind === "policy" ? file.text : []));
  const earlier = files.flatMap((file) => (file.kind === "earlierPolicy" ? file.policy : []));
  const foundings = files.flatMap((file) => (file.kind === "genesis" ? file.founding : []));
  // Anybody can make a genesis that gives other names to the same organisation codes.
  const chains = [
    ...[...policies, ...earlier.map(({ text }) => text)].map(chainIdIn),
    ...foundings.map(({ chainId }) => toHex(chainId)),
  ];
  if (new Set(policies).size > 1 || new Set(chains).size > 1)
    return { earlier: [], recoveries: [], details: "", isConflicting: true };
  const [founding] = foundings;
  const recoveries = files.flatMap((file) =>
    file.kind === "recovery" && founding ? (orUndefined(() => readRecovery(founding, file.text)) ?? []) : [],
  );
  const details = files.map((file) =>
    file.kind === "collection" || file.kind === "details" ? file.text : "",
  );
  return {
    policy: policies[0],
    earlier,
    founding,
    recoveries,
    details: details.join(""),
    isConflicting: false,
  };
}
