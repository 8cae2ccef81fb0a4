import type { DraftInput } from "../../draft/new_record.ts";
import type { FormKind } from "../../forms/catalogue.ts";
import type { Input, Values } from "../../forms/model.ts";
import type { Item } from "./items.ts";
import type { words } from "./words.ts";

type Words = ReturnType<typeof words>;

/** Fields are identified by their paths in the SDK's form. */
export interface TaskResponse {
  /** Selects the label among several responses, and any note. */
  readonly name?: keyof Words["responses"] | keyof Words["notes"];
  readonly kind: FormKind;
  /** The organisation that must sign, if the reader only prepares the record. */
  readonly author?: string | undefined;
  /** Set if the node refuses the reader a dry run, which would name the signers. */
  readonly unrehearsed?: Pick<DraftInput, "signers" | "skipsDryRun">;
  readonly fixed: Values;
  readonly initial?: Values;
  /** Required inputs that a batch fills in once. */
  readonly shared?: readonly string[];
  /** Required inputs of each item. */
  readonly each?: readonly string[];
  /** Optional inputs, which a batch omits. */
  readonly more?: readonly string[];
  readonly assistants?: Readonly<Record<string, NonNullable<Input["Assistant"]>>>;
}

export type Responder = (item: Item) => TaskResponse[];
