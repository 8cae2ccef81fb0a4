import type { Answer, Shape } from "./answers.ts";
import { ask, type LedgerNode } from "./node.ts";

export interface EventFilter {
  /** The `index` of the last event processed, or "latest" for new events only. By default, the log's start. */
  after?: string | undefined;
  /** A record type number. All other entries are omitted. */
  type?: number | undefined;
}

const longPollMs = 25_000; // below the usual idle timeouts of proxies

/** Yields final log entries in order, and waits for more. Throws if the node fails or `node.signal` aborts. */
export async function* followEvents(
  node: LedgerNode,
  { after, type }: EventFilter = {},
): AsyncGenerator<Shape<"Event">, never> {
  let cursor = after;
  for (;;) {
    const query = new URLSearchParams({ wait_ms: String(longPollMs) });
    if (cursor !== undefined) query.set("after", cursor);
    if (type !== undefined) query.set("type", String(type));
    const page = await ask<Answer<"listEvents">>(node, `/v1/events?${query}`);
    for (const event of page.events) {
      node.signal?.throwIfAborted();
      yield event;
    }
    cursor = page.after;
  }
}
