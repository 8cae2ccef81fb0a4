// What goes wrong, by the one table of codes that the ledger, its nodes and its command line have: `outcomes` in
// generated/outcomes.ts says of each code why it happens and what to do.
import type { outcomes } from "../generated/outcomes.ts";

export type Code = keyof typeof outcomes;

/** A translatable text. `id` is its English form, with `{}` for each argument. */
export interface UserMessage {
  id: string;
  arguments: (string | UserMessage)[];
}

export class LedgerError extends Error {
  override readonly name: string = "LedgerError";
  readonly code: Code;
  /** What was found and what was expected. */
  readonly detail: string;
  /** The place, such as "records[0].nonce"; empty when none is meant. */
  readonly field: string;
  /** `detail` in translatable form, if a server supplied it. */
  readonly userMessage?: UserMessage | undefined;

  constructor(code: Code, detail: string, field = "", userMessage?: UserMessage) {
    super(field ? `${field}: ${detail}` : detail);
    this.code = code;
    this.detail = detail;
    this.field = field;
    this.userMessage = userMessage;
  }
}
