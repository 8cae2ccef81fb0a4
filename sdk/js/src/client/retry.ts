// A node returns 429 when a read queue is full (docs/reference/api.md, "Read queues").

const attemptsMax = 10;
const delayMaxSeconds = 5;

/** As fetch(), but repeats a GET after 429 as `Retry-After` specifies: up to 10 attempts, at most 5 seconds apart. */
export async function fetchWithRetries(url: string | URL, request: RequestInit = {}): Promise<Response> {
  const isRead = (request.method ?? "GET") === "GET";
  for (let attempt = 1; ; attempt++) {
    const response = await fetch(url, request);
    if (response.status !== 429 || !isRead || attempt === attemptsMax) return response;
    const seconds = response.headers.get("Retry-After") ?? "";
    if (!/^\d+$/.test(seconds) || Number(seconds) > delayMaxSeconds) return response;
    await response.body?.cancel();
    await delay(Number(seconds) * 1000, request.signal);
  }
}

export function delay(milliseconds: number, signal: RequestInit["signal"]): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = () => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve();
    }, milliseconds);
    signal?.addEventListener("abort", abort, { once: true });
  });
}
