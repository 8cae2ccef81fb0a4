import type { DigestNews } from "./digest_worker.ts";
import DigestWorker from "./digest_worker.ts?worker";

interface Options {
  /** In hex. Selects HMAC-SHA-256 with this key. */
  readonly salt?: string;
  readonly signal?: AbortSignal;
  readonly onProgress?: (bytesRead: number) => void;
}

/** The SHA-256 of a file of any size, in hex. Rejects if the file is unreadable or the signal aborts. */
export function fileDigest(file: File, { salt, signal, onProgress }: Options = {}): Promise<string> {
  const worker = new DigestWorker();
  return new Promise<string>((resolve, reject) => {
    const fail = () => reject(new Error(`cannot read ${file.name}`));
    signal?.throwIfAborted();
    signal?.addEventListener("abort", () => reject(signal.reason));
    worker.onmessage = ({ data }: MessageEvent<DigestNews>) => {
      if ("digest" in data) resolve(data.digest);
      else if ("read" in data) onProgress?.(data.read);
      else fail();
    };
    worker.onerror = fail;
    worker.postMessage({ file, salt });
  }).finally(() => worker.terminate());
}
