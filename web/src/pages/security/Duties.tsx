import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type Column, LoadedTable, Table } from "../../components/Table.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { organisationColumn, titleColumn } from "../../ledger/columns.tsx";
import { type Duty, loadDuties } from "../../ledger/security/duties.ts";
import { dutyColumns } from "../../ledger/security/duty_columns.tsx";
import { words as shared } from "../../ledger/security/words.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../oversight/security_words.ts";

const columns = (who: Who): Column<Duty>[] => [
  organisationColumn(shared().owedBy, ({ owed_by }) => owed_by),
  titleColumn(shared().data, ({ title }) => title, isSupervisor(who) ? "case" : "title"),
  ...dutyColumns(who.oid),
];

export function OpenDuties({ duties, who }: { duties: readonly Duty[]; who: Who }) {
  const say = words();
  const completed = <Button href={to("security", { tab: "completed" })}>{say.viewCompleted}</Button>;
  return (
    <Table
      caption={say.tabs.duties}
      columns={columns(who)}
      rows={duties}
      file="open-duties"
      empty={
        <EmptyState title={say.noDuties} action={completed}>
          {say.dutiesArise}
        </EmptyState>
      }
    />
  );
}

export function CompletedDuties({ who }: { who: Who }) {
  const say = words();
  const loaded = useLoaded(async (signal) => (await loadDuties(["done", "late"], signal)).reverse(), []);
  return (
    <LoadedTable
      of={loaded}
      caption={say.tabs.completed}
      columns={columns(who)}
      file="completed-duties"
      empty={say.noCompleted}
    />
  );
}
