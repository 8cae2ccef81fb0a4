import type { DryRun, RecordBodyName, RecordHead, Shape } from "circula";
import type { ComponentChildren } from "preact";
import type { ChosenDocument } from "../documents/transfer.ts";
import type { SingleDraft } from "./envelopes.ts";
import type { Demand } from "./signing_keys.ts";

/** A record body in the API's JSON view: `{ body: "Order", fields: { accept: { order: "or-…" } } }`. */
export type NewRecord = {
  [Name in RecordBodyName]: {
    readonly body: Name;
    /** A function receives the ids, in hex, of the objects that the draft's earlier records create. */
    readonly fields: Shape<Name> | ((created: readonly string[]) => Shape<Name>);
    /** Signers that a dry run may not name. An organisation signs with an executive key. */
    readonly signers?: readonly (string | Demand)[];
    /** Uploaded before the draft leaves the page. */
    readonly documents?: readonly ChosenDocument[];
    /** A record that belongs to this one, and is signed with it. */
    readonly followedBy?: NewRecord;
  };
}[RecordBodyName];

export interface DraftInput {
  readonly records: readonly NewRecord[];
  /** The author's organisation code. It need not be the signed-in organisation. */
  readonly by: string;
  readonly onBehalf?: RecordHead["onBehalf"];
  /** A signature request ("ap-…") on which the records depend. The same confirmation completes and submits it first. */
  readonly request?: string | undefined;
  /** Set if the user may not dry-run these records. `signers` must then state every requirement. */
  readonly skipsDryRun?: boolean;
  /** Signers that a dry run does not name. */
  readonly signers?: readonly (string | Demand)[] | undefined;
  /** Public keys that come before others of their usage. */
  readonly keys?: readonly string[];
  /** Open requests that the same confirmation declines first. If that fails, nothing else is sent. */
  readonly replaces?: { readonly requests: readonly SingleDraft[]; readonly reason: string };
}

export interface Refused {
  readonly code: string;
  /** Only a dry run reports it. */
  readonly field?: string | undefined;
}

export interface ResultProps {
  /** Receives the first refusal of a submission or a dry run, or undefined if a dry run has none. */
  readonly onRefused?: ((refusal: Refused | undefined) => void) | undefined;
  /** The ledger accepted every record. Receives the id of the object that each one creates. */
  readonly onAccepted?: ((created: readonly Uint8Array[]) => void) | undefined;
  /** Other signers were asked. Receives the ids of the requests ("ap-…"). */
  readonly onRequested?: ((requests: readonly string[]) => void) | undefined;
  /** Buttons that replace the default link after a success. */
  readonly onward?: ComponentChildren;
}

export interface Prediction {
  readonly forecast: DryRun["records"];
  /** The other organisations that must sign. */
  readonly others: readonly string[];
}

/** Information from the form that the records do not contain. Other signers do not see it. */
export interface FormNotes {
  /** For each record, the typed texts of which it stores only digests. */
  readonly entered?: readonly (readonly (readonly [label: string, text: string])[])[] | undefined;
  /** The formatted sum of a batch. */
  readonly total?: string | undefined;
  /** Replaces the records, which are then folded away, by their predicted result. */
  readonly brief?:
    | {
        readonly title: string;
        readonly text?: string;
        readonly summary: (of: Prediction) => ComponentChildren;
      }
    | undefined;
}

export interface DraftProps extends Omit<DraftInput, "records">, ResultProps, FormNotes {
  /** Without records, the user opens a draft file. */
  readonly records?: readonly NewRecord[];
  /** Runs at the confirmation, for a condition that the ledger cannot check. If it throws, nothing is signed. */
  readonly beforeSigning?: () => Promise<void>;
  readonly onBack?: (() => void) | undefined;
  /** Adds a Remove button to each record of a batch that the ledger would refuse. */
  readonly onDrop?: ((index: number) => void) | undefined;
}

/** In a dry run, it stands in for the file that a form would ask for. */
export const anyDocument = { suite: 1, digest: "11".repeat(32) };
