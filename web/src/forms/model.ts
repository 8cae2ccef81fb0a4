import type { FormField } from "circula";
import type { ComponentType } from "preact";
import type { Audience } from "../documents/fields.ts";

export type Value = string | boolean | File | Values | readonly Value[] | undefined;
export interface Values {
  readonly [path: string]: Value;
}

/** Messages by position, such as "transfer.to.0.ppm". The key "" concerns the whole form. */
export type Errors = Readonly<Record<string, string>>;

export type Choice = readonly [value: string, text: string, group?: string];

export interface Source {
  /** The most likely values. `dependencies` contains the values of the paths in `dependsOn`. */
  list(by: string, dependencies: readonly string[]): Choice[] | Promise<Choice[]>;
  readonly dependsOn?: readonly string[];
  /** The prompt for a value that is not listed. Without it, the list is complete. */
  readonly other?: "enterCode" | "enterId" | "enterOther" | "search";
  /** The prompt of a box that filters a long list by text or value. */
  readonly filter?: "filterOrganisations";
  search?(text: string, signal: AbortSignal): Promise<Choice[]>;
  /** The text for a value that is not listed. */
  describe?(value: string): Promise<string | undefined>;
}

export interface Traits {
  readonly kind?: FormField["kind"];
  readonly caption?: string;
  readonly hint?: string | undefined;
  readonly required?: boolean;
  /** A required amount can be 0. */
  readonly allowsZero?: boolean;
  readonly default?: string;
  readonly sorted?: boolean;
  /** Optional, but displayed with the required inputs. */
  readonly prominent?: boolean;
  /** Its default suits most users, so it is under "More options" even if it is required. */
  readonly isRoutine?: boolean;
  /** Of an auxiliary input: the full path of a required input that it follows and, if filled in, replaces. */
  readonly replaces?: string;
  /** Fixed or computed. */
  readonly hidden?: boolean;
  /** The input exists only while this condition on its siblings holds. */
  readonly when?: (values: Values) => boolean;
  readonly source?: Source | undefined;
  readonly range?: readonly [number, number];
  readonly limit?: { readonly most: number; readonly unit: "bytes" | "characters" };
  readonly format?: { readonly pattern: RegExp; readonly example: string };
  readonly hexLengths?: readonly number[];
  readonly withTime?: boolean;
  /** The member of a repeated group that must total 100%. */
  readonly shares?: string;
  /** The value is the text of a small file. A "new salt" can also be generated. */
  readonly file?: "text" | "salt" | "new salt";
  /** Set for a document, whose file is uploaded: its default audience. */
  readonly audience?: Audience;
  /** The document is made from the first rows of a table. */
  readonly isSample?: boolean;
  /** For a salt: the path of the file whose digest it salts. */
  readonly salts?: string;
  /** For a new salt without such a file: its purpose, which starts its file name. */
  readonly saltName?: string;
  /** Displayed above the control, to fill in this input and its siblings. */
  readonly Assistant?: ComponentType<AssistantProps>;
}

export interface AssistantProps {
  readonly by: string;
  readonly path: string;
  readonly values: Values;
  readonly onFill: (values: Values) => void;
}

export type Input = FormField & Traits & { readonly caption: string; readonly members: readonly Input[] };

export interface InputSet {
  readonly inputs: readonly Input[];
  /** The author's organisation code. */
  readonly by: string;
  /** By default, amounts use the form's currency input, or the currency of the selected object. */
  readonly currency?: string | undefined;
  readonly fixed?: Values | undefined;
}
