import { CalendarCheck } from "lucide-preact";
import { to } from "../../address.ts";
import { count, roughMoney } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useLoaded } from "../../loaded.ts";
import { changeOf } from "../../market/figures.ts";
import { loadMembers } from "../../members/Directory.tsx";
import { exchangesOnly } from "../../month_end/exchanges_only.tsx";
import { words } from "../../month_end/words.ts";
import { ToDo } from "../../tasks/ToDo.tsx";
import { day, month } from "../../time.ts";
import { BookFigures } from "./BookFigures.tsx";
import { loadBooks } from "./load.ts";
import { loadTrend, type MonthSales, TrendChart } from "./trend.tsx";

const currency = "CNY";

export default exchangesOnly(({ who }) => {
  const say = words();
  const loaded = useLoaded(
    (signal) => loadBooks({ exchange: who.oid, isBank: false, month: undefined, currency }, signal),
    [],
  );
  const books = loaded.value;
  const trend = useLoaded((signal) => loadTrend(who.oid, currency, signal), []).value;
  const members = useLoaded((signal) => loadMembers(who.oid, signal), []).value;
  const reconcile = (
    <Button kind="primary" icon={CalendarCheck} href={to("month")}>
      {books ? say.reconcile(month(books.month)) : say.pages.month}
    </Button>
  );
  return (
    <>
      <PageHeader
        title={<UserText text={who.name} />}
        actions={[<Button href={to("desk")}>{say.pages.desk}</Button>, reconcile]}
      />
      <Figures>
        {trend
          ?.slice(-2)
          .toReversed()
          .map((one) => (
            <Turnover
              key={one.period}
              of={one}
              before={trend[trend.indexOf(one) - 1]}
              isOpen={one === trend.at(-1)}
            />
          ))}
        <Figure label={say.members} value={members ? count(members.length) : "—"} href={to("members")} />
      </Figures>
      <ToDo who={who} />
      {trend && <TrendChart of={trend} currency={currency} />}
      <Answer of={loaded} isPart>
        {(value) => (
          <>
            <h2>{say.position(day(value.endMs - 1))}</h2>
            <Figures>
              <BookFigures books={value} />
            </Figures>
          </>
        )}
      </Answer>
    </>
  );
});

/** A month that is still open is not compared. */
function Turnover({
  of,
  before,
  isOpen,
}: {
  of: MonthSales;
  before: MonthSales | undefined;
  isOpen: boolean;
}) {
  const say = words();
  const { period, sales } = of;
  const change = !isOpen && sales ? changeOf(sales.grossMinor, before?.sales?.grossMinor) : undefined;
  return (
    <Figure
      label={say.turnover(month(period))}
      value={sales ? roughMoney(sales.grossMinor, currency) : "—"}
      href={to("settlements", { period })}
    >
      {sales ? say.saleCount(sales.count) : say.tooMany}
      {change !== undefined && ` · ${say.monthOnMonth(`${change < 0 ? "−" : "+"}${Math.abs(change)}%`)}`}
    </Figure>
  );
}
