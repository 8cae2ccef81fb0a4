// The personal information in a title, and its lawful bases.

import type { Shape } from "circula";
import type { Subject } from "../../api_types.ts";
import { sessionToken } from "../../session.ts";
import type { AttestationFields } from "../attestation_forms.ts";
import { ifFound, ifReadable, readSubject } from "../queries.ts";

/** 0 for data that is not personal. */
export const personalRank = (level: unknown) =>
  ["deidentified", "personal", "sensitive"].indexOf(String(level)) + 1;
export const isPersonal = (level: unknown) => personalRank(level) > 0;

export interface Protection {
  readonly state: Subject<Shape<"ProtectionState">>;
  /** Only those that the reader can see. */
  readonly bases: readonly Subject<AttestationFields>[];
}

/** Further bases appear only on their assets' pages. */
const basesMax = 16;

/** Undefined unless the title is personal data. */
export async function loadProtection(id: string, signal: AbortSignal): Promise<Protection | undefined> {
  const read = <Fields>(key: string) => ifFound(readSubject<Fields>(key, signal));
  const state = await read<Shape<"ProtectionState">>(`protection/${id}`);
  if (!state?.fields.assets?.length) return undefined;
  const assets = sessionToken() ? state.fields.assets.slice(0, basesMax) : [];
  const bases = await Promise.all(
    assets.map((asset) => ifReadable(read<AttestationFields>(`filing/${asset}/basis`))),
  );
  return { state, bases: bases.filter((basis) => basis !== undefined) };
}
