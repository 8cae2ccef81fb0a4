import { count, roughMoney } from "../../amount.ts";
import { Figure, Figures } from "../../components/Figure.tsx";
import { asLink } from "../../ledger/columns.tsx";
import { changeOf, countsOf, dataOf, sumBefore, sumOf, type YearView } from "../../market/figures.ts";
import { anyExchange, type Choice, linesOf, reported, salesOf } from "../../market/lines_address.ts";
import { monthAfter } from "../../statements/periods.ts";
import { spanText } from "./periods.ts";
import { percent, signedPercent } from "./roughly.ts";
import { words } from "./words.ts";

export function KeyFigures({ market, year, sales, currency, mayReadSales }: YearView) {
  const say = words();
  const sum = sumOf(sales, year);
  const change = changeOf(sum.valueMinor, sumBefore(market, sales, year)?.valueMinor);
  const counts = countsOf(market, year);
  const { certified = 0, dormant = 0 } = dataOf(counts) ?? {};
  const listed = counts?.listed ?? [];
  const salesLink = (number: number, choice: Choice, from = sum.from, to = sum.to) =>
    asLink(count(number), mayReadSales && from && to ? salesOf(from, to, currency, choice) : undefined);
  const published = sales?.periods.at(-1)?.to;
  const withheld = market.ledger_time.startsWith(year) ? (sales?.waiting ?? 0) : 0;
  return (
    <>
      <Figures>
        <Figure label={say.volume} value={sum.to ? roughMoney(sum.valueMinor, currency) : "—"}>
          {sum.to && spanText(`${year}-01`, sum.to)}
          {sum.to && change !== undefined && <div>{say.yearOnYear(signedPercent(change))}</div>}
        </Figure>
        <Figure label={say.rows.sales} value={sum.to ? salesLink(sum.sales, {}) : "—"}>
          {sum.to &&
            say.paidAndReported(
              salesLink(sum.sales - sum.reported, { exchange: anyExchange }),
              salesLink(sum.reported, { exchange: reported }),
            )}
        </Figure>
        <Figure
          label={say.rows.listed}
          value={count(listed.reduce((all, { products }) => all + products, 0))}
          href={linesOf(year, "listed")}
        >
          {say.exchanges(listed.length)}
        </Figure>
        <Figure label={say.rows.certified} value={count(certified)} href={linesOf(year, "certified")}>
          {certified > 0 &&
            say.unused(<a href={linesOf(year, "dormant")}>{count(dormant)}</a>, percent(dormant, certified))}
        </Figure>
      </Figures>
      {year < market.ledger_time.slice(0, 4) && <p class="quiet">{say.atYearEnd(year)}</p>}
      {withheld > 0 && (
        <p class="quiet">
          {say.withheld(
            withheld,
            salesLink(
              withheld,
              {},
              published ? monthAfter(published) : market.from,
              market.ledger_time.slice(0, 7),
            ),
          )}
        </p>
      )}
    </>
  );
}
