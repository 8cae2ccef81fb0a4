// An institution's completed and ongoing work, with one tab for each kind of subject that refers to it.

import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import {
  amountColumn,
  dateColumn,
  organisationColumn,
  textColumn,
  titleColumn,
} from "../../ledger/columns.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { useList } from "../../loaded_list.ts";
import { certificateColumn } from "../../titles/CertificateLink.tsx";
import { type Row, recordsOf, type View } from "./load.ts";
import { words } from "./words.ts";

const viewsByKind: Readonly<Record<string, readonly View[]>> = {
  registrar: ["registrations", "requests", "objections"],
  bank: ["payouts"],
  department: ["registrations", "licences"],
};

function Records({ who, query }: MemberPageProps) {
  const say = words();
  const views = [
    ...new Set<View>([...who.kinds.flatMap((kind) => viewsByKind[kind] ?? []), "agreements", "objections"]),
  ];
  const view = views.find((name) => name === query.get("tab")) ?? views[0] ?? "agreements";

  return (
    <>
      <PageHeader title={say.pages.records}>{say.summary}</PageHeader>
      <Tabs label={say.pages.records} of={views} current={view} titles={say.views} />
      <RecordTable key={view} oid={who.oid} view={view} />
    </>
  );
}

function RecordTable({ oid, view }: { oid: string; view: View }) {
  const say = words();
  const loaded = useList(recordsOf(oid, view));
  const empty = <EmptyState title={say.empty} action={<Button href={to("tasks")}>{say.viewToDo}</Button>} />;
  const columns: Column<Row>[] = [
    ...columnsOf(view),
    ...(view === "agreements" || view === "licences"
      ? []
      : [statusColumn<Row>(({ fields }) => fields.status)]),
    { ...dateColumn(say.updated, ({ last }) => last.time_ms), isMinor: true },
    {
      title: say.details,
      show: ({ kind, id }) => <a href={to("object", kind, ...id.split("/"))}>{say.view}</a>,
      csv: ({ id }) => id,
    },
  ];
  return (
    <LoadedTable
      of={loaded}
      caption={say.views[view]}
      columns={columns}
      file={`records-${view}`}
      empty={empty}
    />
  );
}

function columnsOf(view: View): Column<Row>[] {
  const say = words();
  const data = titleColumn<Row>(say.dataOrProduct, ({ fields }) => fields.subject);
  switch (view) {
    case "registrations":
      return [
        { ...titleColumn(say.dataOrProduct, ({ id }) => id), text: ({ fields }) => fields.name ?? "" },
        organisationColumn(say.applicant, ({ fields }) => fields.applicant ?? fields.maker),
        certificateColumn(({ fields }) => fields.certificate ?? ""),
        dateColumn(say.validUntil, ({ fields }) =>
          fields.certificate ? Number(fields.valid_to_s) * 1000 - 1000 : undefined,
        ),
      ];
    case "requests":
      return [data, organisationColumn(say.applicant, ({ fields }) => fields.by)];
    case "objections":
      return [data, organisationColumn(say.objector, ({ fields }) => fields.objector)];
    case "licences":
      return [data, organisationColumn(say.licensee, ({ fields }) => fields.licensee)];
    case "agreements":
      return [data, textColumn(say.version, ({ id }) => id.split("/")[1] ?? "")];
    case "payouts":
      return [
        organisationColumn(say.payee, ({ fields }) => fields.payee),
        amountColumn(say.amount, ({ fields }) => fields.amount_minor),
      ];
  }
}

export default membersOnly(Records);
