import { CalendarCheck } from "lucide-preact";
import { to } from "../../address.ts";
import { count, roughMoney } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { day, month } from "../../time.ts";
import { monthAfter, monthOf } from "../income/periods.ts";
import { loadMembers } from "../organisation/Directory.tsx";
import { ToDo } from "../tasks/ToDo.tsx";
import { BookFigures } from "./BookFigures.tsx";
import { exchangesOnly } from "./exchanges_only.tsx";
import { loadBooks } from "./load.ts";
import { loadSales, totalOf } from "./sales.ts";
import { words } from "./words.ts";

const currency = "CNY";

export default exchangesOnly(({ who }) => {
  const say = words();
  const loaded = useLoaded(
    (signal) => loadBooks({ exchange: who.oid, month: undefined, currency }, signal),
    [],
  );
  const books = loaded.value;
  const nowMs = useLoaded(ledgerTime, []).value;
  const members = useLoaded((signal) => loadMembers(who.oid, signal), []).value;
  const reconcile = (
    <Button kind="primary" icon={CalendarCheck} href={to("month")}>
      {books ? say.reconcile(month(books.month)) : say.pages.month}
    </Button>
  );
  return (
    <>
      <PageHeader title={<UserText text={who.name} />} actions={reconcile} />
      <Figures>
        {nowMs &&
          [monthOf(nowMs), monthAfter(monthOf(nowMs), -1)].map((period) => (
            <Turnover key={period} exchange={who.oid} period={period} />
          ))}
        <Figure label={say.members} value={members ? count(members.length) : "—"} href={to("members")} />
      </Figures>
      <ToDo who={who} />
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

function Turnover({ exchange, period }: { exchange: string; period: string }) {
  const say = words();
  const { value, isCutShort } = useLoaded(
    (signal) => loadSales({ exchange, chosen: period, currency }, signal),
    [],
  );
  const sales = isCutShort ? undefined : value?.sales;
  return (
    <Figure
      label={say.turnover(month(period))}
      value={sales ? roughMoney(totalOf(sales, "gross_minor"), currency) : "—"}
      href={to("settlements", { period })}
    >
      {sales ? say.saleCount(sales.length) : isCutShort && say.tooMany}
    </Figure>
  );
}
