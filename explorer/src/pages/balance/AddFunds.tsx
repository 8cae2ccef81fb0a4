import type { Shape } from "circula";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { allPages } from "../../ledger/all_pages.ts";
import { organisationColumn, textColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

type Bank = Subject<Shape<"BankState">>;

/** Only a settlement bank can record a deposit, so members get instructions instead of a form. */
export function AddFunds({ oid }: { oid: string }) {
  const say = words();
  const banks = useLoaded(
    (signal) => allPages<Bank>("/v1/subjects?prefix=bank/&view=1&limit=1000", signal),
    [],
  );
  return (
    <>
      <Section title={say.byTransfer}>
        <ol>
          <li>{say.steps.ask}</li>
          <li>{say.steps.transfer(oid)}</li>
          <li>{say.steps.wait}</li>
        </ol>
      </Section>
      <Answer of={banks} isPart>
        {(rows) => (
          <Table<Bank>
            caption={say.banks}
            rows={rows}
            columns={[
              organisationColumn(say.exchange, ({ id }) => id.split("/")[0]),
              organisationColumn(say.bank, ({ fields }) => fields.bank),
              textColumn(say.currency, ({ id }) => id.split("/")[1] ?? ""),
            ]}
          />
        )}
      </Answer>
    </>
  );
}
