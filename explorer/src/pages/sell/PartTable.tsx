import { figure } from "../../amount.ts";
import { Table } from "../../components/Table.tsx";
import { words as incomeWords } from "../../ledger/income/words.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { wordFor } from "../../ledger/words.ts";
import type { Part } from "./sharing.ts";
import { words } from "./words.ts";

interface Props {
  /** Undefined while the terms are not complete. */
  readonly parts: readonly Part[] | undefined;
  readonly amount: bigint;
  readonly currency: string;
}

export function PartTable({ parts, amount, currency }: Props) {
  const say = words();
  const shown = figure(amount, currency);
  return (
    <Table
      caption={say.ofASale(shown, currency)}
      rows={parts ?? []}
      empty={say.incomplete}
      total={[say.together, "", shown]}
      columns={[
        {
          title: say.who,
          show: ({ payee }) =>
            payee.startsWith("product:") ? (
              <TitleName id={payee.slice("product:".length)} />
            ) : (
              <Organisation oid={payee} />
            ),
        },
        { title: say.why, show: ({ kind }) => wordFor(incomeWords().kinds, kind) },
        { title: currency, figures: true, show: (part) => figure(part.amount, currency) },
      ]}
    />
  );
}
