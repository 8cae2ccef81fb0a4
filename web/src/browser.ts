// Differences between customers' browsers.

import { orUndefined } from "./or_undefined.ts";

const firstIn = (names: Readonly<Record<string, RegExp>>) =>
  Object.entries(names).find(([, pattern]) => pattern.test(navigator.userAgent))?.[0];

const embedded = { WeChat: /MicroMessenger/, DingTalk: /DingTalk/, Feishu: /Lark\// };

/** These browsers silently drop a file that a page creates. */
export const isEmbedded = () => firstIn(embedded) !== undefined;

export const deviceName = () =>
  [
    firstIn({ iPhone: /iPhone/, Android: /Android/, Windows: /Windows/, Mac: /Mac/, Linux: /Linux/ }),
    firstIn({ ...embedded, Edge: /Edg/, Firefox: /Firefox/, Chrome: /Chrome/, Safari: /Safari/ }) ?? "?",
  ]
    .filter(Boolean)
    .join(" · ");

/** Adds the two functions that need iOS 17.4 or Chromium 120. */
export function supportOlderBrowsers(): void {
  AbortSignal.any ??= (signals) => {
    const any = new AbortController();
    for (const signal of signals) {
      if (signal.aborted) any.abort(signal.reason);
      signal.addEventListener("abort", () => any.abort(signal.reason), { signal: any.signal });
    }
    return any.signal;
  };
  URL.canParse ??= (url, base) => orUndefined(() => new URL(url, base)) !== undefined;
}
