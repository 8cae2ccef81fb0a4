import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import type { Status } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { FileButton } from "../../components/Button.tsx";
import { Cause } from "../../components/errors/Cause.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useDrop } from "../../drop.ts";
import { countColumn } from "../../ledger/columns.tsx";
import { day } from "../../time.ts";
import {
  type AuditFinding,
  type AuditResult,
  keepAudit,
  lastAudit,
  mostCharacters,
  readAudit,
} from "./audit.ts";
import { words } from "./words.ts";

/** The latest audit report that was loaded into this browser. */
export function Audit({ status }: { status: Status }) {
  const [audit, setAudit] = useState(() => lastAudit(status.chain_id));
  const [error, setError] = useState<string>();
  const say = words();
  const load = async (files: Iterable<File> | null | undefined) => {
    const [file] = files ?? [];
    if (!file) return;
    if (file.size > mostCharacters) return setError(say.tooLarge);
    const text = await file.text().catch(() => "");
    const report = readAudit(text);
    if (!report) return setError(say.notAudit);
    if (report.chain_id !== status.chain_id) return setError(say.otherChain);
    keepAudit(text);
    setAudit(report);
    setError(undefined);
  };
  useDrop(load);
  return (
    <>
      <Section
        title={say.audit}
        actions={
          <FileButton accept=".json" onFiles={load}>
            {say.loadReport}
          </FileButton>
        }
      >
        {error && <Banner tone="down" title={error} />}
        {audit ? (
          <Facts
            rows={[
              [
                say.result,
                <Badge tone={audit.findings > 0 ? "down" : "valid"}>
                  {say.findingCount(audit.findings)}
                </Badge>,
              ],
              [say.earlier, audit.earlier_findings > 0 && say.findingCount(audit.earlier_findings)],
              [say.audited, say.upTo(count(audit.height), day(audit.time_ms))],
              [say.since, count(Math.max(0, Number(status.executed_height) - audit.height))],
            ]}
          />
        ) : (
          <p class="quiet">{say.noAudit}</p>
        )}
        {audit && !audit.guarantees?.checked && <Banner tone="warning">{say.guaranteesUnchecked}</Banner>}
      </Section>
      {audit && <Findings of={audit} />}
    </>
  );
}

function Findings({ of: { details, observed, guarantees, names } }: { of: AuditResult }) {
  const say = words();
  const named = (text: string) => text.replace(/\b[0-9A-Z]{18}\b/g, (code) => names[code] || code);
  const columns: Column<AuditFinding>[] = [
    {
      title: say.rule,
      show: ({ rule, pattern }) => <span lang="en">{rule ?? pattern}</span>,
      csv: ({ rule, pattern }) => rule ?? pattern ?? "",
    },
    {
      title: say.description,
      show: ({ text, message }) => (
        <Cause of={{ detail: named(text), message }}>
          {(cause) => <UserText text={named(cause)} most={600} />}
        </Cause>
      ),
      csv: ({ text }) => named(text),
    },
    countColumn(say.block, ({ height }) => height),
  ];
  const table = (caption: string, rows: readonly AuditFinding[], file: string) =>
    rows.length > 0 && <Table caption={caption} columns={columns} rows={rows} file={file} pageSize={5} />;
  return (
    <>
      {table(say.findings, details, "audit-findings")}
      {table(say.legacyViolations, guarantees?.details ?? [], "audit-guarantees")}
      {table(say.patterns, observed, "audit-patterns")}
    </>
  );
}
