import type { Shape } from "circula";
import { plainAmount } from "circula/internal";
import { ask } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Table } from "../../components/Table.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { csvText, textCell } from "../../download.ts";
import { inBothLanguages } from "../../language.ts";
import { amountColumn, countColumn, organisationColumn } from "../../ledger/columns.tsx";
import { nameOf } from "../../ledger/names.ts";
import { useLoaded } from "../../loaded.ts";
import { boundsOf, momentsOf, periodText, quarterOf } from "../../statements/periods.ts";
import { isoDay } from "../../time.ts";
import { type Books, monthAddress } from "./load.ts";

const words = inBothLanguages(
  {
    caption: (period: string) => `Sales and refunds by seller, ${period}`,
    sales: "Number of sales",
    sold: "Gross sales",
    amountRefunded: "Amount refunded",
    empty: "No sales or refunds in this period",
    provisional: "Provisional: the period has not ended, so more lines may follow.",
  },
  {
    caption: (period) => `${period}各卖方的销售和退款`,
    sales: "销售笔数",
    sold: "销售金额",
    amountRefunded: "退款金额",
    empty: "本期无销售或退款",
    provisional: "暂定：该期间尚未结束，之后可能还有入账。",
  },
);

/** The file is that of `circula tax-report`, whose released form is English. */
const files = {
  en: {
    headings: ["First day", "Last day", "Seller", "Code", "Sales", "Sold", "Refunded", "Currency", "Status"],
    statuses: ["unverified", "unverified and provisional"],
  },
  zh: {
    headings: [
      "起始日",
      "截止日",
      "卖方",
      "统一社会信用代码",
      "销售笔数",
      "销售金额",
      "退款金额",
      "币种",
      "状态",
    ],
    statuses: ["未经验证", "未经验证，暂定"],
  },
} as const;

/** A bank may read only the currency that it settles. */
async function loadSellers({ exchange, currency, isBank }: Books, period: string, signal: AbortSignal) {
  const query = new URLSearchParams({ exchange, ...boundsOf(period), ...(isBank && { currency }) });
  const { sellers } = await ask<Shape<"TaxReport">>(`/v1/reports/tax?${query}`, { signal });
  return Promise.all(sellers.map(async (row) => ({ ...row, name: await nameOf(`org/${row.seller}`) })));
}
type Seller = Awaited<ReturnType<typeof loadSellers>>[number];

/** The node's report for the month or its quarter. */
export default function TaxReport({ books, chosen }: { books: Books; chosen: string | null }) {
  const say = words();
  const periods = [books.month, quarterOf(books.month)];
  const period = periods.find((one) => one === chosen) ?? books.month;
  const { fromMs, toMs } = momentsOf(period);
  const isOver = toMs <= books.nowMs;
  const loaded = useLoaded((signal) => loadSellers(books, period, signal), [books, period]);
  const csv = (sellers: readonly Seller[], { headings, statuses }: (typeof files)["en" | "zh"]) =>
    csvText([
      headings,
      ...sellers.map(({ seller, name = "", sales, sold_minor, refunded_minor, currency }) => [
        isoDay(fromMs),
        isoDay(toMs - 1n),
        name,
        textCell(seller),
        String(sales),
        ...[sold_minor, refunded_minor].map((minor) => plainAmount(BigInt(minor), currency)),
        currency,
        statuses[isOver ? 0 : 1],
      ]),
    ]);
  return (
    <>
      <Tabs
        label={say.period}
        of={periods}
        current={period}
        titles={periodText}
        href={(other) => monthAddress(books, { tab: "tax", period: other })}
      />
      <Answer of={loaded} isPart>
        {(sellers) => (
          <Table<Seller>
            caption={say.caption(periodText(period))}
            columns={[
              organisationColumn(say.seller, (row) => row.seller),
              countColumn(say.sales, (row) => row.sales),
              amountColumn(say.sold, (row) => row.sold_minor),
              amountColumn(say.amountRefunded, (row) => row.refunded_minor),
            ]}
            rows={sellers}
            file={`tax-report-${period}`}
            csv={() => csv(sellers, files.en)}
            chineseCsv={() => csv(sellers, files.zh)}
            empty={say.empty}
          />
        )}
      </Answer>
      <p class="quiet">{say.unverified}</p>
      {!isOver && <p class="quiet">{say.provisional}</p>}
    </>
  );
}
