// The result of `circula audit --json`. The browser keeps the last one, since no node has it.

import type { UserMessage } from "circula";

export interface AuditFinding {
  readonly rule?: string;
  readonly pattern?: string;
  readonly height: number;
  readonly text: string;
  readonly message?: UserMessage;
  readonly time?: string;
}

export interface AuditResult {
  readonly chain_id: string;
  readonly height: number;
  readonly time_ms: number;
  readonly findings: number;
  readonly details: readonly AuditFinding[];
  readonly observed: readonly AuditFinding[];
  readonly earlier_findings: number;
  /** Absent from the reports of 0.2.0. */
  readonly guarantees?: { readonly checked: boolean; readonly details: readonly AuditFinding[] };
  readonly names: Readonly<Record<string, string>>;
}

const kept = "circula-audit";
/** Most of a large report is turnover, which is not kept: browsers have a few megabytes for each address. */
export const mostCharacters = 50_000_000;

/** Undefined unless the text is a report that can be displayed. A stored malformed one would break every visit. */
export function readAudit(text: string): AuditResult | undefined {
  try {
    const { checkpoint, ...all } = JSON.parse(text);
    // Blocks after the final checkpoint are unverified.
    const final = checkpoint && { height: Number(checkpoint.height), time_ms: Number(checkpoint.time_ms) };
    const report: AuditResult & { schema: string } = { ...all, ...final };
    const lists = [report.details, report.observed, report.guarantees?.details ?? []];
    const isValid =
      report.schema.startsWith("circula.audit/") &&
      [report.height, report.findings].every(Number.isInteger) &&
      Object.values(report.names).every((name) => typeof name === "string") &&
      lists.every((list) =>
        list.every((one) => typeof one.text === "string" && Number.isInteger(one.height)),
      );
    return isValid ? report : undefined;
  } catch {
    return undefined;
  }
}

export function lastAudit(chainId: string): AuditResult | undefined {
  const report = readAudit(localStorage.getItem(kept) ?? "");
  return report?.chain_id === chainId ? report : undefined;
}

export function keepAudit(text: string): void {
  const { turnover: _, news: __, ...shown } = JSON.parse(text);
  localStorage.setItem(kept, JSON.stringify(shown));
}
