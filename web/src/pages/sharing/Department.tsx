import type { Shape } from "circula";
import { to } from "../../address.ts";
import { Badge } from "../../components/Badge.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { allRows } from "../../ledger/all_pages.ts";
import { titleColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import type { Duty } from "../../ledger/security/duties.ts";
import { dutyColumns } from "../../ledger/security/duty_columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../sharing/words.ts";
import { Requests } from "./Requests.tsx";

/** The duties and requests behind one row of the ranking. */
export function Department({ oid, reader }: { oid: string; reader: string }) {
  const say = words();
  const ofRequests = ({ duties }: Shape<"Duties">) =>
    duties.filter(({ subject }) => subject.startsWith("share/"));
  const overdue = useLoaded(
    (signal) => allRows(`/v1/duties?for=${oid}&status=overdue&limit=1000`, ofRequests, signal),
    [oid],
  );
  const columns = [titleColumn<Partial<Duty>>(say.entry, ({ title }) => title), ...dutyColumns(reader)];
  return (
    <>
      <PageHeader
        context={<a href={to("sharing")}>{say.title}</a>}
        title={<Organisation oid={oid} />}
        proof={<Badge>{say.unverified}</Badge>}
      />
      <LoadedTable of={overdue} isOptional caption={say.figures.overdue} columns={columns} />
      <Requests of={`org/${oid}`} side="provider" />
      <Requests of={`org/${oid}`} side="receiver" />
    </>
  );
}
