import { money, titleWithUnit } from "../../amount.ts";
import { BarChart } from "../../components/BarChart.tsx";
import { Section } from "../../components/Layout.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { locale } from "../../language.ts";
import { sumOf } from "../../ledger/income/lines.ts";
import { words as lineWords } from "../../ledger/income/words.ts";
import { words } from "../../statements/words.ts";
import { day, month } from "../../time.ts";
import { placesOf } from "./IncomeFigures.tsx";
import { intervalsOf } from "./intervals.ts";
import type { Statement } from "./load.ts";
import { select } from "./selection.ts";
import { Unverified } from "./Unverified.tsx";

/** Stacked bars by posting date, because they add up to the statement's total and can be negative. */
export function IncomeChart({ of }: { of: Statement }) {
  const isPhone = useIsPhone();
  const say = words();
  const places = placesOf(of);
  const bars = intervalsOf(of).map((interval) => ({ ...interval, minor: sumOf(interval.lines) }));
  const [peak] = bars.toSorted((a, b) => Number(b.minor - a.minor));
  if (!peak) return null;

  const isDaily = bars.length > 12;
  const labelEvery = isDaily ? 7 : isPhone ? Math.ceil(bars.length / 6) : 1;
  const axis = new Intl.DateTimeFormat(locale(), {
    timeZone: "UTC",
    month: "short",
    day: isDaily ? "numeric" : undefined,
  });
  const describe = ({ key, minor }: typeof peak) =>
    `${isDaily ? day(Date.parse(key)) : month(key)}: ${money(minor, of.currency)}`;
  return (
    <Section>
      <div class="spread">
        <h2>
          <Unverified parts="dates">
            {titleWithUnit(isDaily ? say.daily : say.monthly, of.currency)}
          </Unverified>
        </h2>
        <div class="row quiet">
          {places.map((place) => (
            <span class={`legend series-${place}`}>{lineWords().places[place]}</span>
          ))}
        </div>
      </div>
      <BarChart
        summary={say.peak(describe(peak))}
        currency={of.currency}
        labels={bars.map(({ key }) => axis.format(Date.parse(key)))}
        labelEvery={labelEvery}
        bars={bars.map((bar, slot) => ({
          slot,
          title: describe(bar),
          values: places.map((place) => [place, Number(sumOf(select(bar.lines, { place })))]),
        }))}
      />
    </Section>
  );
}
