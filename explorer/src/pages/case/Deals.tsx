import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { isoDay, shortDay } from "../../time.ts";
import type { CaseRecord, Deal } from "./load.ts";
import { words } from "./words.ts";

/** The contracts about the data and what was made of it, as far as the reader may see them. */
export function Deals({ of: { deals, nameOf }, file }: { of: CaseRecord; file: string }) {
  const say = words();
  const signedOn = ({ fields }: Deal) => shortDay(Number(fields.signed_at_s) * 1000);
  const columns: Column<Deal>[] = [
    {
      title: say.buyer,
      show: ({ fields }) => <Organisation oid={fields.buyer} />,
      csv: ({ fields }) => nameOf(fields.buyer),
    },
    {
      title: say.product,
      show: ({ fields }) => <TitleName id={fields.product} />,
      csv: ({ fields }) => nameOf(fields.product),
    },
    {
      title: say.seller,
      show: ({ fields }) => <Organisation oid={fields.seller} />,
      csv: ({ fields }) => nameOf(fields.seller),
    },
    {
      title: say.on,
      show: (deal) => <a href={to("deal", deal.id)}>{signedOn(deal)}</a>,
      csv: ({ fields }) => isoDay(Number(fields.signed_at_s) * 1000),
    },
    {
      title: say.amount,
      figures: true,
      show: ({ fields }) => money(fields.total_minor, fields.currency),
      csv: ({ fields }) => money(fields.total_minor, fields.currency),
    },
  ];
  return (
    <Table caption={say.deals} columns={columns} rows={deals} file={`buyers-${file}`} empty={say.noDeals} />
  );
}
