// The resident memory of processes, which Linux reports.
import { readFileSync } from "node:fs";
import type { Browser } from "playwright-core";
import { orUndefined } from "../../src/or_undefined.ts";

const sampleMs = 100;

/** 0 for a process that has ended. */
function residentBytes(pid: number | undefined): number {
  const status = orUndefined(() => readFileSync(`/proc/${pid}/status`, "utf8")) ?? "";
  return Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1] ?? 0) * 1024;
}

export async function browserProcesses(browser: Browser): Promise<number[]> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();
  return processInfo.map(({ id }) => id);
}

/** Returns the function that stops the sampling, and gives the first sample and the peak in MB. */
export function watchMemory(pids: () => readonly (number | undefined)[]) {
  const total = () => pids().reduce((sum: number, pid) => sum + residentBytes(pid), 0);
  const idle = total();
  let peak = idle;
  const timer = setInterval(() => {
    peak = Math.max(peak, total());
  }, sampleMs);
  return () => {
    clearInterval(timer);
    return { idle: Math.round(idle / 1e6), peak: Math.round(peak / 1e6) };
  };
}
