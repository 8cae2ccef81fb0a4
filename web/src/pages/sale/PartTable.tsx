import { to } from "../../address.ts";
import { share } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { amountColumn } from "../../ledger/columns.tsx";
import { words as incomeWords } from "../../ledger/income/words.ts";
import { type KnownNames, soldId } from "../../ledger/Named.tsx";
import { wordFor } from "../../ledger/words.ts";
import type { SharedLine, SharedPart } from "../../proof/sale.ts";
import { words } from "./words.ts";

interface Props {
  readonly part: SharedPart;
  /** The payee whose lines are highlighted. */
  readonly oid: string;
  readonly currency: string;
  readonly names: KnownNames;
}

interface Row {
  /** Absent in the first row, which contains the amount to distribute. */
  readonly line?: SharedLine;
  readonly leftMinor: bigint;
}

/** One product's revenue split, with a row for each step of its agreement. */
export function PartTable({ part, oid, currency, names }: Props) {
  const say = words();
  const isSold = part.path === "0";
  const nameOf = (id: string) => names.nameOf(id) ?? (soldId(id, names) || id);
  const item = ({ line }: Row) =>
    line ? wordFor(incomeWords().kinds, line.kind) : isSold ? say.price : say.royalty;
  const basis = ({ line }: Row) => (line ? basisOf(line, nameOf(line.for_party)) : "");
  const payee = ({ line }: Row) => (line ? nameOf(line.payee || line.royaltyProduct) : "");
  const highlighted = (column: Column<Row>): Column<Row> => ({
    ...column,
    show: (row) => (row.line?.payee === oid ? <strong>{column.show(row)}</strong> : column.show(row)),
  });
  const columns: Column<Row>[] = [
    {
      title: say.item,
      show: (row) => [
        item(row),
        <div class="quiet">
          <UserText text={basis(row)} />
        </div>,
      ],
      text: item,
      csv: (row) => [item(row), basis(row)].filter(Boolean).join(": "),
    },
    highlighted({
      title: say.payee,
      show: (row) => row.line && <UserText text={payee(row)} most={80} />,
      csv: payee,
    }),
    highlighted(amountColumn(say.amount, (row) => row.line?.amount_minor, currency)),
    amountColumn(say.remaining, (row) => row.leftMinor, currency),
  ];
  return (
    <Table
      caption={
        isSold
          ? say.split
          : [
              <div class="quiet">{say.royaltySplit}</div>,
              <UserText text={nameOf(part.product)} most={Infinity} />,
            ]
      }
      actions={
        <a href={to("object", "agreement", part.agreement, String(part.version))}>
          {say.agreement(String(part.version))}
        </a>
      }
      columns={columns}
      rows={rowsOf(part)}
      pageSize={20}
      file={`sale-${part.path}`}
    />
  );
}

function rowsOf({ grossMinor, lines }: SharedPart): Row[] {
  let leftMinor = grossMinor;
  const steps = lines.map((line) => {
    leftMinor -= line.amount_minor;
    return { line, leftMinor };
  });
  return [{ leftMinor: grossMinor }, ...steps];
}

function basisOf({ kind, rate }: SharedLine, party: string): string {
  const { chargedTo, bases } = words();
  if (kind === "overflow" || kind === "advance" || kind === "withhold") return chargedTo(party);
  if (!rate) return "";
  return rate.of && rate.of !== "unspecified" ? bases[rate.of](share(rate.ppm)) : share(rate.ppm);
}
