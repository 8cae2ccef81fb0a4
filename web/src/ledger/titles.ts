// Titles to data and products by their ids: what they are called, and whether they are in force.

import type { Shape } from "circula";
import { titleSubject } from "./names.ts";
import { readSubject } from "./queries.ts";

export const rightKinds = { H: "holding", U: "use", O: "operation" } as const;
export type RightKind = (typeof rightKinds)[keyof typeof rightKinds];

type Registered = Partial<Shape<"AssetState"> & Shape<"ProductState">>;

export interface KnownTitle {
  readonly id: string;
  readonly name: string;
  readonly status: string;
  /** Empty until there is one. */
  readonly certificate: string;
  readonly endsMs: number;
}

export async function readTitle(id: string, signal: AbortSignal): Promise<KnownTitle> {
  const { fields } = await readSubject<Registered>(titleSubject(id), signal);
  return knownTitle(id, fields);
}

export function knownTitle(id: string, fields: Registered): KnownTitle {
  const { title, description, status = "", certificate = "", valid_to_s = "0" } = fields;
  return {
    id,
    name: title ?? description?.title ?? id,
    status,
    certificate,
    endsMs: Number(valid_to_s) * 1000,
  };
}

/** "lapsed" for what was certified and has ended; else what the ledger calls it. */
export function stateOf({ status, endsMs }: KnownTitle, nowMs: number): string {
  return status === "certified" && endsMs <= nowMs ? "lapsed" : status;
}
