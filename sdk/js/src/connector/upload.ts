// Uploads a folder's files to a host. The host keeps the only record of progress, so any later call resumes.
import { NodeProblem } from "../client/node.ts";
import { delay } from "../client/retry.ts";
import { LedgerError } from "../values/problem.ts";
import { type HostClient, hostRequests } from "./hosting.ts";
import { type LocalFolder, readSlice } from "./local_folder.ts";
import { noConnector } from "./request.ts";
import { isCount } from "./statement.ts";

const partBytes = 4 << 20;
/** Small files cost a round trip and a disk sync each. */
const parallelFiles = 4;
const retryMs = 2000;
const attemptsMax = 150;

interface Missing {
  readonly sha256: string;
  readonly offset: number;
}

const isTemporary = (fault: unknown) =>
  fault instanceof NodeProblem
    ? fault.code === "E_CONFLICT" || ([429, 503].includes(fault.status) && fault.code !== "E_DISK_FULL")
    : fault instanceof LedgerError && fault.code === "E_CONNECT";

/**
 * Sends the bytes that the host lacks. During an outage it reports `isWaiting`, and fails after 150 attempts, 2 seconds
 * apart. E_LIMIT precedes the first byte if the files exceed a limit.
 */
export async function uploadFolder(
  client: HostClient,
  folder: LocalFolder,
  onProgress?: (bytes: number, isWaiting: boolean) => void,
): Promise<void> {
  const { send, state } = hostRequests(client);
  const files = Array.from(folder.contents, ([sha256, { size }]) => ({ sha256, size_bytes: size }));
  let stored = 0;
  let failures = 0;

  async function findMissing() {
    await state();
    const body = { files: files.filter(({ size_bytes }) => size_bytes > 0) };
    if (body.files.length === 0) return [];
    const { missing } = await send<{ missing: Missing[] }>("/v1/uploads", { method: "POST", body });
    if (!Array.isArray(missing)) throw noConnector(client.url);
    return missing.map((one) => {
      const content = folder.contents.get(one?.sha256);
      if (!content || !isCount(one.offset) || one.offset > content.size) throw noConnector(client.url);
      return { ...one, content };
    });
  }

  async function sendFile({ sha256, offset: start, content }: Missing & { content: Blob }) {
    let offset = start;
    do {
      const body = content.slice(offset, offset + partBytes);
      const path = `/v1/uploads/${sha256}?size=${content.size}&offset=${offset}`;
      const answer = await send<Missing>(path, { method: "POST", body }).catch(async (fault) => {
        // fetch() reports an unreadable body like a failed connection.
        await readSlice(body.slice(0, 1), folder.files.find((one) => one.sha256 === sha256)?.path ?? "");
        throw fault;
      });
      offset += body.size;
      if (answer.offset !== offset) throw noConnector(client.url);
      stored += body.size;
      failures = 0;
      onProgress?.(stored, false);
    } while (offset < content.size);
  }

  async function attempt() {
    const queue = await findMissing();
    stored = queue.reduce((rest, { content, offset }) => rest - (content.size - offset), folder.bytes);
    onProgress?.(stored, false);
    const faults: unknown[] = [];
    const work = async () => {
      for (let next = queue.pop(); next && faults.length === 0; next = queue.pop())
        await sendFile(next).catch((fault) => faults.push(fault));
    };
    await Promise.all(Array.from({ length: parallelFiles }, work));
    if (faults.length > 0) throw faults[0];
  }

  for (;;) {
    try {
      return await attempt();
    } catch (fault) {
      failures += 1;
      if (!isTemporary(fault) || failures === attemptsMax) throw fault;
    }
    onProgress?.(stored, true);
    await delay(retryMs, client.signal);
  }
}
