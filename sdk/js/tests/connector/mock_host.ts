// A hosting connector in memory, which replaces fetch().
import { decodeJwt } from "jose";
import { vi } from "vitest";

export const hostUrl = "https://data.example.com";

const refusal = (status: number, code: string) => Response.json({ code, status, detail: code }, { status });

export function mockHost() {
  const host = {
    timeS: 1_700_000_000,
    quotaBytes: 1 << 30,
    files: new Map<string, Buffer>(),
    revisions: [] as { statement: string; sums: string }[],
    tokens: new Set<string>(),
    /** The offsets of the parts that it has stored. */
    offsets: [] as number[],
    /** Runs once a part is stored. Throwing loses the response. */
    afterPart: () => {},
  };
  const offsetOf = (sha256: string) => host.files.get(sha256)?.length ?? 0;

  async function respond({ pathname, searchParams }: URL, { method, body }: RequestInit): Promise<Response> {
    const [, , route, name = "", document] = pathname.split("/");
    if (route === "folders") {
      const revision = host.revisions[Number(name) - 1];
      return new Response(document === ".revision" ? revision?.statement : revision?.sums);
    }
    if (route === "revisions" && method === "GET") {
      const { statement } = host.revisions.at(-1) ?? {};
      const state = { quota_bytes: host.quotaBytes, used_bytes: 0, time_s: host.timeS, version: 1 };
      return Response.json({ ...state, statement });
    }
    if (route === "revisions") {
      const revision = JSON.parse(String(body));
      host.revisions.push(revision);
      return Response.json({ revision: decodeJwt<{ n: number }>(revision.statement).n });
    }
    if (!name) {
      const files: { sha256: string; size_bytes: number }[] = JSON.parse(String(body)).files;
      if (files.some(({ size_bytes }) => size_bytes > host.quotaBytes)) return refusal(413, "E_LIMIT");
      const missing = files.filter(({ sha256, size_bytes }) => offsetOf(sha256) < size_bytes);
      return Response.json({ missing: missing.map(({ sha256 }) => ({ sha256, offset: offsetOf(sha256) })) });
    }
    const part = Buffer.from(await (body as Blob).arrayBuffer());
    if (Number(searchParams.get("offset")) !== offsetOf(name)) return refusal(409, "E_CONFLICT");
    host.offsets.push(offsetOf(name));
    host.files.set(name, Buffer.concat([host.files.get(name) ?? Buffer.of(), part]));
    host.afterPart();
    return Response.json({ offset: offsetOf(name) });
  }

  vi.stubGlobal("fetch", async (url: URL, request: RequestInit) => {
    request.signal?.throwIfAborted();
    host.tokens.add(new Headers(request.headers).get("Authorization")?.replace("Bearer ", "") ?? "");
    return respond(url, request);
  });
  return host;
}
