import { beforeEach, expect, test, vi } from "vitest";

let workers: FakeWorker[] = [];
let policy: string | undefined;

class FakeWorker extends EventTarget {
  jobs: { number: number; name: string }[] = [];
  constructor() {
    super();
    workers.push(this);
  }
  postMessage(job: { number: number; name: string }) {
    this.jobs.push(job);
  }
  reply(name: string, answer: object) {
    const { number } = this.jobs.find((job) => job.name === name) ?? {};
    this.dispatchEvent(new MessageEvent("message", { data: { number, ...answer } }));
  }
}

vi.mock("../src/proof/worker.ts?worker", () => ({ default: FakeWorker }));
vi.mock("../src/connection.ts", () => ({ pinnedPolicy: () => policy }));
vi.mock("../src/address.ts", () => ({}));
vi.mock("../src/api.ts", () => ({}));
vi.mock("../src/language.ts", () => ({}));

beforeEach(() => {
  vi.resetModules();
  workers = [];
  policy = "policy";
});

async function openPage() {
  const { prepareProofs, checkProof } = await import("../src/proof/check.ts");
  prepareProofs();
  return checkProof;
}

const jobNames = () => workers.map(({ jobs }) => jobs.map(({ name }) => name));

test("the verifier does not start early without a pinned policy", async () => {
  policy = undefined;
  await openPage();
  expect(workers).toEqual([]);
});

test.each([{ result: undefined }, { fault: "bad policy" }])(
  "the first proof uses the early verifier, and ignores its reply %o",
  async (prepared) => {
    const checkProof = await openPage();
    expect(jobNames()).toEqual([["prepare"]]);
    const checked = checkProof("file");
    await expect.poll(jobNames).toEqual([["prepare", "check"]]);
    workers[0]?.reply("prepare", prepared);
    workers[0]?.reply("check", { result: { verified: true } });
    expect(await checked).toEqual({ verified: true });
  },
);

test("each proof restarts a verifier that failed to load, and reports a repeated failure", async () => {
  const checkProof = await openPage();
  workers[0]?.dispatchEvent(new Event("error"));
  const failed = checkProof("file");
  await expect.poll(jobNames).toEqual([["prepare"], ["check"]]);
  workers[1]?.dispatchEvent(new Event("error"));
  await expect(failed).rejects.toThrow("did not start");
  const checked = checkProof("file");
  await expect.poll(jobNames).toEqual([["prepare"], ["check"], ["check"]]);
  workers[2]?.reply("check", { result: { verified: true } });
  expect(await checked).toEqual({ verified: true });
});
