// Who acts next on something that is under way, by when, and what comes of it if nobody does (docs/reference/records).

/** What is to be done; `words.ts` has a text for each. */
export type Act =
  | "answer_order"
  | "sign_contract"
  | "hold"
  | "deliver"
  | "finish"
  | "resume"
  | "deliver_again"
  | "end"
  | "accept"
  | "settle"
  | "settle_instead"
  | "report"
  | "pay"
  | "decide_objection"
  | "decide_instead"
  | "reply_objection"
  | "answer_request"
  | "accept_application"
  | "examine"
  | "issue"
  | "review_recovery"
  | "agree"
  | "object";

/** What happens at the deadline when nobody has acted. */
export type Otherwise =
  | "expires"
  | "counts_as_accepted"
  | "counts_as_taken"
  | "either_may_end"
  | "buyer_may_end"
  | "seller_may_settle"
  | "regulator_decides"
  | "decided_without"
  | "renewal_counts"
  | "key_valid"
  | "counts"
  | "lapses";

export interface Next {
  readonly act: Act;
  /** Codes of organisations. None: whoever is a registrar, may sell it, or is a regulator there, by what is to be done. */
  readonly who: readonly string[];
  /** The first moment that is too late. */
  readonly untilMs?: number;
  readonly otherwise?: Otherwise;
}

/** What nobody has to do. */
export function isPossible({ act }: Next): boolean {
  return act === "end" || act === "object" || act === "settle_instead";
}

export function isLate({ untilMs }: Next, nowMs: number): boolean {
  return untilMs !== undefined && untilMs <= nowMs;
}

/** For `sort`: the nearest deadline first, what has none last. */
export function byDeadline(one: Next, other: Next): number {
  const [first, second] = [one, other].map(({ untilMs = Number.MAX_SAFE_INTEGER }) => untilMs) as [
    number,
    number,
  ];
  return first - second;
}

/** Times of the API are decimal seconds, and "0" where there is none. */
export function msOf(seconds: string | undefined): number | undefined {
  return Number(seconds ?? 0) > 0 ? Number(seconds) * 1000 : undefined;
}
