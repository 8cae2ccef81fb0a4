// The result of `circula audit --json`. The browser keeps the last one, since no node has it.

export interface AuditFinding {
  readonly rule?: string;
  readonly pattern?: string;
  readonly height: number;
  readonly text: string;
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
/** Browsers keep a few megabytes for each address. */
export const mostCharacters = 1_000_000;

/** Undefined for anything else. */
export function readAudit(text: string): AuditResult | undefined {
  try {
    const found = JSON.parse(text);
    const isAudit = typeof found?.schema === "string" && found.schema.startsWith("circula.audit/");
    return isAudit ? (found as AuditResult) : undefined;
  } catch {
    return undefined;
  }
}

export function lastAudit(): AuditResult | undefined {
  return readAudit(localStorage.getItem(kept) ?? "");
}

export function keepAudit(text: string): void {
  localStorage.setItem(kept, text);
}
