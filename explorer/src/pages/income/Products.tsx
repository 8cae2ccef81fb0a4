import { plainAmount } from "circula";
import type { ComponentChildren } from "preact";
import { count, figure } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import type { Line } from "../../ledger/income/lines.ts";
import { type KnownNames, Named, soldId } from "../../ledger/Named.tsx";
import type { Choice } from "./choice.tsx";
import { words } from "./words.ts";

interface Product {
  readonly id: string;
  readonly text: string;
  readonly sales: number;
  readonly buyers: readonly string[];
  readonly amountMinor: bigint;
}

interface ProductsProps {
  readonly lines: readonly Line[];
  readonly currency: string;
  readonly names: KnownNames;
  /** Of the page with the lines of one product. */
  readonly address: (choice: Choice) => string;
}

export function Products({ lines, currency, names, address }: ProductsProps) {
  const say = words();
  const opened = (id: string, content: ComponentChildren) => <a href={address({ product: id })}>{content}</a>;
  // A guarantee has neither sale nor buyer.
  const numberOf = (id: string, items: number) => (items > 0 ? opened(id, count(items)) : "—");
  const columns: Column<Product>[] = [
    {
      title: say.product,
      show: ({ id, text }) =>
        opened(id, id ? <Named id={id} text={text} names={names} /> : say.withoutProduct),
      csv: ({ id, text }) => names.nameOf(id) ?? text,
    },
    {
      title: say.buyers,
      show: ({ id, buyers }) =>
        buyers.length === 1 ? <Named id={buyers[0] ?? ""} names={names} /> : numberOf(id, buyers.length),
      csv: ({ buyers }) => buyers.map((oid) => names.nameOf(oid) ?? oid).join("; "),
    },
    {
      title: say.sales,
      figures: true,
      show: ({ id, sales }) => numberOf(id, sales),
      csv: ({ sales }) => String(sales),
    },
    {
      title: say.amount(currency),
      figures: true,
      show: ({ id, amountMinor }) => opened(id, figure(amountMinor, currency)),
      csv: ({ amountMinor }) => plainAmount(amountMinor, currency),
    },
  ];
  const sum = lines.reduce((all, { amountMinor }) => all + amountMinor, 0n);
  return (
    <Table
      caption={say.products}
      columns={columns}
      rows={productsOf(lines, names)}
      total={[say.total, "", "", figure(sum, currency)]}
      file="income-by-product"
    />
  );
}

/** What came most of first. */
function productsOf(lines: readonly Line[], names: KnownNames): Product[] {
  const ids = [...new Set(lines.map(({ product }) => product))];
  const products = ids.map((id) => {
    const own = lines.filter((line) => line.product === id);
    return {
      id,
      text: soldId(id, names),
      sales: new Set(own.map(({ sale }) => sale).filter(Boolean)).size,
      buyers: [...new Set(own.flatMap(({ sale, party }) => (sale ? [party] : [])))],
      amountMinor: own.reduce((sum, { amountMinor }) => sum + amountMinor, 0n),
    };
  });
  return products.sort((a, b) => (a.amountMinor < b.amountMinor ? 1 : -1));
}
