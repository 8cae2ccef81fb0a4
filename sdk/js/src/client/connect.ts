import { LedgerError } from "../values/problem.ts";
import { ask, askText, type LedgerNode, refuseCredentials } from "./node.ts";

export interface ConnectOptions
  extends Pick<LedgerNode, "signal" | "fetchOptions" | "allowStale" | "memory"> {
  /** For each node. The default is 5 seconds. */
  timeoutMs?: number;
}

/**
 * Returns the first node that is ready, preferring nodes with views. `urls` can be comma-separated, like `url` in a
 * home's settings.json. With `allowStale`, any node that responds will do.
 */
export async function connect(
  urls: string | readonly string[],
  { timeoutMs = 5000, ...options }: ConnectOptions = {},
): Promise<LedgerNode> {
  refuseCredentials(String(urls));
  const candidates = (typeof urls === "string" ? urls.split(",") : urls).map((url) => url.trim());
  const invalid = candidates.find((url) => !/^https?:\/\//i.test(url) || !URL.canParse(url));
  if (invalid !== undefined || candidates.length === 0)
    throw new LedgerError("E_USAGE", `invalid node URL "${invalid ?? ""}"; use the form https://HOST:PORT`);
  const shared = { ...options, ...(candidates.length > 1 && { urls: candidates }) };
  const failures: string[] = [];
  let withoutViews: LedgerNode | undefined;
  for (const url of candidates) {
    const timeout = AbortSignal.timeout(timeoutMs);
    const signal = options.signal ? AbortSignal.any([options.signal, timeout]) : timeout;
    try {
      const probed = { ...options, url, signal };
      await askText(probed, options.allowStale ? "/livez" : "/readyz");
      if (candidates.length === 1 || (await ask<{ views?: boolean }>(probed, "/v1/status")).views !== false)
        return { ...shared, url };
      withoutViews ??= { ...shared, url };
    } catch (fault) {
      options.signal?.throwIfAborted();
      if (fault instanceof LedgerError) failures.push(`${url}: ${fault.detail}`);
      else if (timeout.aborted) failures.push(`${url}: no response within ${timeoutMs} ms`);
      else throw fault;
    }
  }
  if (withoutViews) return withoutViews;
  throw new LedgerError(
    "E_CONNECT",
    `no node is ready; check the URLs or retry later\n${failures.join("\n")}`,
  );
}
