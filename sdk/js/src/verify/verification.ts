// The result of verify(), for each kind of file.
import type { AssetReport } from "../content/asset_report.ts";
import type { OperationReport } from "../content/operation_report.ts";
import type { TitleStory } from "../content/title_story.ts";
import type { ChangedPassage } from "../documents/changes.ts";
import type { DocumentProof } from "../documents/page.ts";
import type { EvidenceFacts } from "../finality/evidence.ts";
import type { Reason } from "../proof/advice.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { CheckpointFacts } from "../proof/checkpoint_file.ts";
import type { ReceiptFacts } from "../proof/receipt.ts";
import type { VerifyStep } from "../proof/verdict.ts";
import type { VotersFacts } from "./voters_file.ts";

export interface Finding<Facts> {
  readonly verified: boolean;
  /** The last one is the one that failed. */
  readonly steps: readonly VerifyStep[];
  /** What a good file proves, and what not; empty for any other. */
  readonly shows: string;
  readonly doesNotShow: string;
  /** Whether it was altered, or the node that made it lied: said only where it follows. */
  readonly contradicts: boolean;
  /** Why it is not verified, and what to do. */
  readonly reason?: Reason;
  readonly advice?: string;
  /** Of a good file. */
  readonly facts?: Facts;
  /** When it was judged by the policy of earlier voters: until so many entries that counted. */
  readonly policyUntil?: bigint;
}

export type Verification =
  | ({ readonly kind: "receipt" } & Finding<ReceiptFacts>)
  | ({ readonly kind: "bundle" } & Finding<BundleFacts>)
  | ({ readonly kind: "checkpoint" | "tlog-proof" } & Finding<CheckpointFacts>)
  | ({ readonly kind: "evidence" } & Finding<EvidenceFacts>)
  | ({ readonly kind: "voters" } & Finding<VotersFacts>)
  | ({ readonly kind: "document"; readonly changes?: readonly ChangedPassage[] } & Finding<DocumentFacts>)
  | ({ readonly kind: "unknown" } & Finding<never>);

export interface DocumentFacts {
  /** Of the first proof. */
  readonly shows: string;
  readonly doesNotShow: string;
  /** What each proof in it shows. */
  readonly proven: readonly DocumentProof[];
  /** Present if the document is an asset report. */
  readonly assets?: AssetReport;
  /** Present if the document is an operation's yearly report. */
  readonly operation?: OperationReport;
  /** Present if the document is a title's extract. */
  readonly story?: TitleStory;
  /** What an auditor says, in JSON: only the checkpoint of an audit is proven. */
  readonly report?: string;
  /** Names and times, as FILE.details has them. */
  readonly details: string;
}
