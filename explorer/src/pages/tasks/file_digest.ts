import type { DigestNews } from "../../digest_worker.ts";

/** The SHA-256 of a file, which is read where it is. */
export function fileDigest(file: File): Promise<string> {
  const worker = new Worker(new URL("../../digest_worker.ts", import.meta.url), { type: "module" });
  return new Promise<string>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<DigestNews>) => {
      if ("digest" in data) resolve(data.digest);
      if ("failed" in data) reject(new Error(file.name));
    };
    worker.onerror = () => reject(new Error(file.name));
    worker.postMessage(file);
  }).finally(() => worker.terminate());
}
