import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import { dayColumn, organisationColumn, titleColumn } from "../../ledger/columns.tsx";
import { certificateColumn } from "./CertificateLink.tsx";
import type { OtherTitle } from "./others.ts";
import type { Register } from "./register.ts";
import { words } from "./words.ts";

/** Other valid titles to the same data. They coexist with this one. */
export function SameData({ register: { id, others, registered } }: { register: Register }) {
  const say = words();
  const columns: Column<OtherTitle>[] = [
    titleColumn(say.name, (title) => title.id),
    organisationColumn(say.applicant, (title) => title.applicant),
    certificateColumn((title) => title.certificate),
    dayColumn(say.validUntil, (title) => Number(title.valid_to_s) * 1000 - 1),
  ];
  return (
    <>
      {registered.fields.description?.content?.salted && <p class="quiet">{say.salted}</p>}
      {others.length > 0 && (
        <Table
          caption={say.sameData}
          columns={columns}
          rows={others}
          headings={csvHeadings().sameData()}
          file={`same-data-${id}`}
        />
      )}
    </>
  );
}
