import { to } from "../../../address.ts";
import { Button } from "../../../components/Button.tsx";
import { type Column, Table } from "../../../components/Table.tsx";
import { amountColumn, linkedColumn, organisationColumn, textColumn } from "../../../ledger/columns.tsx";
import { type Mandate, mandateStatus, remainingMinor } from "../../../ledger/controls/mandates.ts";
import { optionLabel } from "../../../ledger/labels/labels.ts";
import { statusColumn } from "../../../ledger/Status.tsx";
import { subjectAddress } from "../../../ledger/subject_address.ts";
import { lastValid } from "../../../time.ts";
import { words } from "./words.ts";

interface Props {
  readonly mandates: readonly Mandate[];
  readonly isOwn: boolean;
  readonly reader: string | undefined;
  readonly nowMs: number;
}

const terms = (mandate: Mandate) => mandate.fields.terms;
const currency = (mandate: Mandate) => terms(mandate).currency;

function scope(mandate: Mandate): string {
  const { record_types, products } = terms(mandate);
  const types = record_types.map((type) => optionLabel("record_types", type));
  return [...types, ...(products.length > 0 ? [words().someProducts] : [])].join(" · ");
}

export function Mandates({ mandates, isOwn, reader, nowMs }: Props) {
  const say = words();
  const isActive = (row: Mandate) => mandateStatus(row, nowMs) === "active";
  const canRevoke = (row: Mandate) =>
    isActive(row) && (reader === terms(row).principal || reader === terms(row).agent);
  const columns: Column<Mandate>[] = [
    organisationColumn(say.agent, (row) => terms(row).agent),
    organisationColumn(say.principal, (row) => terms(row).principal),
    linkedColumn(textColumn(say.scope, scope), ({ id }) => subjectAddress(id)),
    amountColumn(say.perDeal, (row) => terms(row).deal_limit_minor, currency),
    amountColumn(say.remaining, (row) => (isActive(row) ? String(remainingMinor(row)) : undefined), currency),
    { title: say.validUntil, show: (row) => lastValid(terms(row).to_s) },
    statusColumn((row) => mandateStatus(row, nowMs)),
  ];
  const revoke = (row: Mandate) =>
    canRevoke(row) && (
      <Button href={to("new", "delegate revoke", { "revoke.mandate": row.id })}>{say.revoke}</Button>
    );
  if (mandates.some(canRevoke)) columns.push({ title: say.action, show: revoke });
  return (
    <Table
      caption={say.mandates}
      columns={columns}
      rows={mandates}
      empty={say.noMandates}
      actions={isOwn && <Button href={to("new", "delegate grant")}>{say.grant}</Button>}
    />
  );
}
