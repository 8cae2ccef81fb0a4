// Answers of the HTTP API under the names that the pages use. The SDK makes their types from openapi.json.

import type { Answer, Shape } from "circula";

/** What no node has said, such as "NO_ANSWER" and "NOT_THE_NODE", has less to it. */
export type ProblemDetails = Pick<Shape<"Problem">, "code" | "title" | "status"> & Partial<Shape<"Problem">>;

export type Who = Answer<"whoAmI">;
export type Status = Answer<"getStatus">;
export type SearchAnswer = Answer<"search">;
export type Found = SearchAnswer["found"][number];
export type NodesAnswer = Answer<"listNodes">;
export type NodeMember = NodesAnswer["nodes"][number];
export type NodeFinding = NonNullable<NodeMember["findings"]>[number];

/** `GET /v1/subjects/…`, with the fields of its kind, such as `Subject<Shape<"AssetState">>`. */
export type Subject<Fields> = Shape<"Subject"> & {
  readonly kind: string;
  /** The key as the page requested it, which a proof must match. Absent in a list. */
  readonly requested?: string;
  readonly fields: Fields;
  /** At the ledger's time. Read it with `standingOf`, except a licence's. */
  readonly standing?: string;
  readonly deal?: Shape<"Deal">;
  readonly subscription?: Shape<"Subscription">;
  readonly last: { readonly index: string; readonly height: string; readonly time_ms: string };
};

/** Of `GET /v1/related`. */
export type RelatedSubject<Fields> = Omit<Subject<Fields>, "history" | "proof" | "history_root" | "value">;

/** Replaces a text that the node's operator withholds, and any bytes that contain it. */
export const withheldMark = "[withheld]";
