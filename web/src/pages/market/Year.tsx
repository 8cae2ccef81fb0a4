import type { VNode } from "preact";
import { to } from "../../address.ts";
import { currencyName } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { useLoaded } from "../../loaded.ts";
import { byRole, type Market as Figures, sumOf, type YearView, yearBefore } from "../../market/figures.ts";
import { Comparison } from "./Comparison.tsx";
import { Institutions, Listed, Provinces } from "./Counted.tsx";
import Coverage from "./coverage/Coverage.tsx";
import { KeyFigures } from "./KeyFigures.tsx";
import { Months } from "./Months.tsx";
import { ByExchange, ByRole } from "./Parts.tsx";
import { Totals } from "./Totals.tsx";
import { Unused } from "./unused/Unused.tsx";
import { words } from "./words.ts";

type Asked = Pick<YearView, "market" | "year">;

interface Props {
  readonly query: URLSearchParams;
  readonly who: Who | undefined;
}

export function MarketYear({ wanted, ...props }: Props & { wanted: string | undefined }) {
  const asked = useLoaded((signal) => load(wanted, signal), [wanted]);
  return <Answer of={asked}>{(value) => <Year {...value} {...props} />}</Answer>;
}

/** Without a year it is the present one, or the last as long as nothing is told of this one. */
async function load(wanted: string | undefined, signal: AbortSignal): Promise<Asked> {
  if (wanted && /^\d{4}$/.test(wanted)) {
    const query = new URLSearchParams({ from: `${Number(wanted) - 1}-01`, to: `${wanted}-12` });
    return { year: wanted, market: await ask<Figures>(`/v1/market?${query}`, { signal }) };
  }
  const market = await ask<Figures>("/v1/market", { signal });
  const year = market.to.slice(0, 4);
  const isTold = market.sales.some((sales) => sumOf(sales, year).to);
  const wasTold = market.sales.some((sales) => sales.periods.length > 0);
  return isTold || !wasTold ? { market, year } : load(yearBefore(year), signal);
}

const sections = {
  sales: (view: YearView) => (view.sales?.periods.length ? <Months {...view} /> : <Unpublished />),
  distribution: (view: YearView) =>
    byRole(view.sales, view.year).length > 0 ? (
      [<ByExchange {...view} />, <ByRole {...view} />]
    ) : (
      <Unpublished />
    ),
  supply: (view: YearView) => [
    <Listed {...view} />,
    <Provinces {...view} />,
    <p class="quiet">{words().dormantMeans}</p>,
    <Institutions {...view} />,
  ],
  unused: (view: YearView) => todayOnly(view, "unused", <Unused year={view.year} />),
  standards: (view: YearView) => todayOnly(view, "standards", <Coverage year={view.year} tab="standards" />),
  cdo: (view: YearView) => todayOnly(view, "cdo", <Coverage year={view.year} tab="cdo" />),
  comparison: (view: YearView) => <Comparison {...view} />,
  totals: (view: YearView) => todayOnly(view, "totals", <Totals currency={view.currency} />),
};
const allTabs = Object.keys(sections) as (keyof typeof sections)[];

/** The node keeps no history of these figures, so they must not appear under another year. */
function todayOnly({ market, year, currency }: YearView, tab: string, section: VNode): VNode {
  const present = market.ledger_time.slice(0, 4);
  if (year === present) return section;
  const action = <Button href={to("market", present, { currency, tab })}>{words().viewToday}</Button>;
  return <EmptyState title={words().notKept(year)} action={action} />;
}

const Unpublished = () => <EmptyState title={words().none}>{words().whenPublished}</EmptyState>;

function Year({ market, year, query, who }: Asked & Props) {
  const say = words();
  const currencies = market.sales.map((sales) => sales.currency);
  const currency = query.get("currency") ?? (currencies.includes("CNY") ? "CNY" : (currencies[0] ?? "CNY"));
  const view = {
    market,
    year,
    currency,
    mayReadSales: who !== undefined,
    sales: market.sales.find((each) => each.currency === currency),
  };
  const tabs = allTabs.filter((name) => name !== "totals" || who?.reads === "all");
  const tab = tabs.find((name) => name === query.get("tab")) ?? "sales";
  const known = [...market.months.map(({ month }) => month), year, market.ledger_time];
  const years = [...new Set(known.map((date) => date.slice(0, 4)))];
  const filters = (
    <FilterBar>
      <Select
        label={say.yearLabel}
        value={year}
        options={years.map((each) => [each, say.year(each)])}
        onChange={(chosen) => location.assign(to("market", chosen, { currency, tab }))}
      />
      {currencies.some((each) => each !== currency) && (
        <Select
          label={say.currency}
          value={currency}
          options={currencies.map((each) => [each, currencyName(each)])}
          onChange={(chosen) => location.assign(to("market", year, { currency: chosen, tab }))}
        />
      )}
    </FilterBar>
  );
  return (
    <>
      <PageHeader
        title={say.pages.market}
        at={market.ledger_time_ms}
        proof={<Badge>{say.unverified}</Badge>}
        actions={filters}
      />
      <KeyFigures {...view} />
      <Tabs
        label={say.views}
        of={tabs}
        current={tab}
        titles={say.tabs}
        href={(tab) => to("market", year, { currency, tab })}
      />
      {sections[tab](view)}
    </>
  );
}
