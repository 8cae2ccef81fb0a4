import type { UserMessage } from "circula";

/** An error as the node, the portal and the connector serve it. */
export interface Reported {
  readonly code?: string | undefined;
  readonly detail?: string | undefined;
  readonly message?: UserMessage | undefined;
}

export interface Explanation {
  /** The detail, or the code's general cause if the detail has no translation. It can be empty. */
  readonly cause: string;
  /** The code's title and remedy, unless the reader's language is English. */
  readonly title?: string | undefined;
  readonly remedy?: string | undefined;
  /** The detail, if it has no translation. Show it with `<EnglishDetail>`. */
  readonly original?: string | undefined;
}

export type Explain = (error: Reported) => Explanation;
