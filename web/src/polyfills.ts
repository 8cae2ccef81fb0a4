// What the pages use and Chromium 102 lacks. tests/with_nodes/site/old_browser.ts runs them in that engine.

import "core-js/modules/es.array.to-reversed.js";
import "core-js/modules/es.array.to-sorted.js";
import "core-js/modules/es.array.to-spliced.js";
import "core-js/modules/es.array.with.js";
import "core-js/modules/es.string.is-well-formed.js";
import "core-js/modules/es.string.to-well-formed.js";
import "core-js/modules/es.typed-array.to-reversed.js";
import "core-js/modules/web.url.can-parse.js";

AbortSignal.timeout ??= (ms) => {
  const timeout = new AbortController();
  setTimeout(() => timeout.abort(new DOMException("signal timed out", "TimeoutError")), ms);
  return timeout.signal;
};

AbortSignal.any ??= (signals) => {
  const any = new AbortController();
  for (const signal of signals) {
    if (signal.aborted) any.abort(signal.reason);
    signal.addEventListener("abort", () => any.abort(signal.reason), { signal: any.signal });
  }
  return any.signal;
};
