import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useDrop } from "../../drop.ts";
import { useLoaded } from "../../loaded.ts";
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
import "./home.css";

/** What the last audit found, which is dropped here, and how many blocks have come since. */
export function Audit() {
  const [audit, setAudit] = useState(lastAudit);
  const [isOther, setOther] = useState(false);
  const status = useLoaded((signal) => ask<Status>("/v1/status", { signal }), []);
  const say = words();
  const take = async (files: FileList | null | undefined) => {
    const [file] = files ?? [];
    if (!file) return;
    const text = file.size <= mostCharacters ? await file.text() : "";
    const found = readAudit(text);
    if (found) keepAudit(text);
    setAudit(found ?? audit);
    setOther(!found);
  };
  useDrop(take);
  const since = audit && status.value ? Number(status.value.executed_height) - audit.height : 0;
  return (
    <section>
      <h2>{say.audit}</h2>
      {audit && <Result of={audit} />}
      {since > 0 && <p>{say.since(count(since))}</p>}
      {isOther && <p role="alert">{say.notAudit}</p>}
      <p>{say.runAudit}</p>
      <p>
        <code>circula audit --continue last.audit --json &gt; audit.json</code>
      </p>
      <p class="file-field">
        <label>
          <input type="file" accept=".json" onChange={(event) => take(event.currentTarget.files)} />
          <span>{say.chooseAudit}</span>
        </label>
        {say.orDropAudit}
      </p>
    </section>
  );
}

function Result({
  of: { height, time_ms, findings, earlier_findings, details, observed, guarantees, names },
}: {
  of: AuditResult;
}) {
  const say = words();
  const named = (text: string) => text.replace(/\b[0-9A-Z]{18}\b/g, (code) => names[code] || code);
  const columns: Column<AuditFinding>[] = [
    {
      title: say.finding,
      show: ({ rule, pattern }) => <span lang="en">{rule ?? pattern}</span>,
      csv: ({ rule, pattern }) => rule ?? pattern ?? "",
    },
    {
      title: say.what,
      show: ({ text }) => (
        <span lang="en">
          <UserText text={named(text)} most={600} />
        </span>
      ),
      csv: ({ text }) => named(text),
    },
    {
      title: say.block,
      figures: true,
      show: (finding) => count(finding.height),
      csv: (finding) => String(finding.height),
    },
  ];
  return (
    <>
      <p>
        {say.found(findings, count(height), day(time_ms))}{" "}
        {earlier_findings > 0 && say.earlier(earlier_findings)}
      </p>
      {details.length > 0 && (
        <Table caption={say.findings} columns={columns} rows={details} file="audit-findings" />
      )}
      {!guarantees?.checked && <p>{say.guaranteesUnchecked}</p>}
      {guarantees && guarantees.details.length > 0 && (
        <Table
          caption={say.legacyViolations}
          columns={columns}
          rows={guarantees.details}
          file="audit-guarantees"
        />
      )}
      {observed.length > 0 && (
        <Table caption={say.patterns} columns={columns} rows={observed} file="audit-patterns" />
      )}
    </>
  );
}
