import type { RecordBodyName, Shape } from "circula";

/**
 * What somebody wants to have recorded, with the fields of its body as docs/reference/api.md has them:
 * `{ body: "Order", fields: { accept: { order: "or-…" } } }`.
 */
export type NewRecord = {
  [Name in RecordBodyName]: {
    readonly body: Name;
    /** A record may name what those before it in the same draft create, by their ids. */
    readonly fields: Shape<Name> | ((created: readonly string[]) => Shape<Name>);
  };
}[RecordBodyName];

export interface Wish {
  readonly records: readonly NewRecord[];
  /** The code of the organisation that asks for it: the author. */
  readonly by: string;
  /** Others who sign although no rule names them, such as a holder of most of right O. */
  readonly signers?: readonly string[] | undefined;
}

export interface DraftProps extends Omit<Wish, "records"> {
  /** What is to be signed. Without any, it takes the draft that somebody else began, from a file. */
  readonly records?: readonly NewRecord[];
  /** The ledger has accepted all of it; each record has this id for what it creates. */
  readonly onAccepted?: (created: readonly Uint8Array[]) => void;
}
