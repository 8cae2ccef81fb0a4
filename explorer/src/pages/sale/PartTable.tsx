import { plainAmount } from "circula";
import type { ComponentChildren } from "preact";
import { figure, share } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { words as incomeWords } from "../../ledger/income/words.ts";
import { type KnownNames, Named, soldId } from "../../ledger/Named.tsx";
import { wordFor } from "../../ledger/words.ts";
import type { SharedLine, SharedPart } from "../../proof/sale.ts";
import { words } from "./words.ts";

interface Props {
  readonly part: SharedPart;
  /** Whose lines stand out. */
  readonly oid: string;
  readonly currency: string;
  readonly names: KnownNames;
}

interface Row {
  /** Absent of the first row, which has what there was to share. */
  readonly line?: SharedLine;
  readonly leftMinor: bigint;
}

/** From what came in to nothing left, a row for each step of the agreement. */
export function PartTable({ part, oid, currency, names }: Props) {
  const say = words();
  const isOwn = ({ line }: Row) => line?.payee === oid;
  const named = (id: string) => <Named id={id} names={names} />;
  const title = names.nameOf(part.product);
  // Nothing in the heading of a table can be opened, so a long name stands there as it is.
  const product =
    title === undefined ? soldId(part.product, names) : <UserText text={title} most={Infinity} />;
  const nameOf = (id: string) => names.nameOf(id) ?? id;
  const what = ({ line }: Row, party: (id: string) => ComponentChildren): ComponentChildren => {
    if (!line) return part.path === "0" ? say.price : say.royaltyIncome;
    return Object.hasOwn(say.outOf, line.kind)
      ? say.outOf[line.kind as keyof typeof say.outOf](party(line.for_party))
      : whatFor(line);
  };
  const columns: Column<Row>[] = [
    {
      title: say.what,
      show: (row) => (isOwn(row) ? <strong>{what(row, named)}</strong> : <span>{what(row, named)}</span>),
      csv: (row) => [what(row, nameOf)].flat().join(""),
    },
    {
      title: say.to,
      show: ({ line }) => line && named(line.payee || line.royaltyProduct),
      csv: ({ line }) => (line ? nameOf(line.payee || line.royaltyProduct) : ""),
    },
    {
      title: say.amount(currency),
      figures: true,
      show: (row) => {
        const amount = row.line && figure(row.line.amount_minor, currency);
        return isOwn(row) ? <strong>{amount}</strong> : amount;
      },
      csv: ({ line }) => (line ? plainAmount(line.amount_minor, currency) : ""),
    },
    {
      title: say.left,
      figures: true,
      show: ({ leftMinor }) => figure(leftMinor, currency),
      csv: ({ leftMinor }) => plainAmount(leftMinor, currency),
    },
  ];
  return (
    <>
      <Table
        caption={part.path === "0" ? say.sharedSale(product) : say.sharedRoyalty(product)}
        columns={columns}
        rows={rowsOf(part)}
        file={`sale-${part.path}`}
      />
      <p class="quiet">{say.by(<Id value={part.agreement} />, part.version)}</p>
    </>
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

/** "tax, 6 %" */
function whatFor({ kind, rate }: SharedLine): string {
  const say = words();
  const what = wordFor(incomeWords().kinds, kind);
  return rate ? say.rate(what, share(rate.ppm), rate.of ? wordFor(say.of, rate.of) : "") : what;
}
