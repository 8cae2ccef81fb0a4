// One response to a task: its form fields, and the conversion of their values to record fields.
import type { Shape } from "circula";
import type { NewRecord } from "../../draft/new_record.ts";
import type { words } from "./words.ts";

type Words = ReturnType<typeof words>;

export interface Ask {
  readonly name: keyof Words["asks"];
  /** Of a file the digest is taken; the file stays where it is. */
  readonly kind: "text" | "file" | "day" | "percent" | "number" | "acts" | "mode" | "arbitrator" | "refusal";
  readonly initial?: string;
  readonly isOptional?: boolean;
}

/** By the names of what was asked: texts as typed, of files the digest in hex, of several things with commas. */
export type Given = Readonly<Partial<Record<Ask["name"], string>>>;

export interface Choice {
  readonly name: keyof Words["choices"];
  readonly asks?: readonly Ask[];
  readonly record: (given: Given) => NewRecord;
}

export const dayS = 86_400;

export const digested = (digest: string | undefined): Shape<"DataDigest"> => ({
  suite: 1,
  digest: digest ?? "",
});

/** The first moment after a day, at UTC+8. */
export const afterDay = (day: string | undefined) =>
  String(Date.parse(`${day}T00:00:00+08:00`) / 1000 + dayS);
