import { beforeEach, expect, test, vi } from "vitest";

let workers: FakeWorker[] = [];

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
vi.mock("../src/connection.ts", () => ({ pinnedPolicy: () => "policy" }));
vi.mock("../src/address.ts", () => ({}));
vi.mock("../src/api.ts", () => ({}));
vi.mock("../src/components/lazy.tsx", () => ({}));
vi.mock("../src/language.ts", () => ({}));

beforeEach(() => {
  vi.resetModules();
  workers = [];
});

async function openPage(loadChecker = () => ({ checkFile: () => "in the page" })) {
  vi.doMock("../src/proof/checked.ts", loadChecker);
  return (await import("../src/proof/check.ts")).checkProof;
}

const jobNames = () => workers.map(({ jobs }) => jobs.map(({ name }) => name));

test("only a large proof starts the worker", async () => {
  const checkProof = await openPage();
  expect(await checkProof("file")).toBe("in the page");
  expect(workers).toEqual([]);
  void checkProof("file", "x".repeat(20_000));
  await expect.poll(jobNames).toEqual([["check"]]);
});

test("after a failed download, each proof tries a new worker", async () => {
  const checkProof = await openPage(() => expect.fail("offline"));
  const failed = checkProof("file");
  await vi.waitFor(() => expect(jobNames()).toEqual([["check"]]), { timeout: 60_000 });
  workers[0]?.dispatchEvent(new Event("error"));
  await expect(failed).rejects.toThrow("did not start");
  const checked = checkProof("file");
  await vi.waitFor(() => expect(jobNames()).toEqual([["check"], ["check"]]), { timeout: 60_000 });
  workers[1]?.reply("check", { result: { verified: true } });
  expect(await checked).toEqual({ verified: true });
});
