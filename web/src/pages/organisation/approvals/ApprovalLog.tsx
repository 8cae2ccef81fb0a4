import { type ObjectKind, objectText } from "circula";
import { fromHex } from "circula/internal";
import { to } from "../../../address.ts";
import { Button } from "../../../components/Button.tsx";
import { type Column, Table } from "../../../components/Table.tsx";
import { amountColumn, dateColumn, linkedColumn, textColumn } from "../../../ledger/columns.tsx";
import { typeLabel } from "../../../ledger/controls/policy.ts";
import { optionLabel } from "../../../ledger/labels/labels.ts";
import { SubjectLink } from "../../../ledger/SubjectLink.tsx";
import { objectAddress } from "../../../ledger/subject_address.ts";
import type { Controls } from "./load.ts";
import { words } from "./words.ts";

type Row = Controls["approvals"][number];

function objectOf({ fields: { subject = "" } }: Row) {
  const [kind, hex = ""] = subject.split("/");
  const id = fromHex(hex);
  return id?.length === 16 && <SubjectLink id={objectText(kind as ObjectKind, id)} />;
}

const approversOf = ({ fields: { approvers = [] } }: Row) =>
  approvers
    .map(({ usage = "", public_key = "" }) => `${optionLabel("usage", usage)} ${public_key.slice(0, 10)}…`)
    .sort()
    .join(" · ");

export function ApprovalLog({ oid, rows }: { oid: string; rows: readonly Row[] }) {
  const say = words();
  const columns: Column<Row>[] = [
    dateColumn(say.date, (row) => row.time_ms),
    linkedColumn(
      textColumn(say.record, ({ fields }) => typeLabel(fields.record_type)),
      ({ record = "" }) => to("record", record),
    ),
    { title: say.concerns, show: objectOf },
    amountColumn(say.amount, ({ fields }) => fields.amount_minor),
    textColumn(say.approvedBy, approversOf),
  ];
  return (
    <Table
      caption={say.approvals}
      columns={columns}
      rows={rows}
      empty={say.noApprovals}
      actions={<Button href={objectAddress(`policy/${oid}`)}>{say.history}</Button>}
    />
  );
}
