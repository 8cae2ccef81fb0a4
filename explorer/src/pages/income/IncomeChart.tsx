import { money } from "../../amount.ts";
import { Section } from "../../components/Layout.tsx";
import { isPhone } from "../../components/Pager.tsx";
import { locale } from "../../language.ts";
import { sumOf } from "../../ledger/income/lines.ts";
import { words as lineWords } from "../../ledger/income/words.ts";
import { day, month } from "../../time.ts";
import { gridStep, roughFigure } from "../market/roughly.ts";
import { placesOf } from "./IncomeFigures.tsx";
import { type Interval, intervalsOf } from "./intervals.ts";
import type { Statement } from "./load.ts";
import { select } from "./selection.ts";
import { words } from "./words.ts";

const plotHeight = 137;

/** Stacked bars that add up to the total income. Widths are percentages, so labels keep their size on a phone. */
export function IncomeChart({ of }: { of: Statement }) {
  const say = words();
  const places = placesOf(of);
  const bars = intervalsOf(of).map((interval) => stack(interval, places));
  const [peak] = bars.toSorted((a, b) => Number(b.minor - a.minor));
  if (!peak) return null;

  const high = Math.max(100, ...bars.map((bar) => bar.high));
  const low = Math.min(...bars.map((bar) => bar.low));
  const step = gridStep(high - low);
  const top = Math.ceil(high / step) * step;
  const ticks = Array.from({ length: Math.floor((top - low) / step) + 1 }, (_, index) => top - index * step);
  const x = (position: number) => `${(100 * position) / bars.length}%`;
  const y = (value: number) => (plotHeight * (top - value)) / (top - low);

  const isDaily = bars.length > 12;
  const labelEvery = isDaily ? 7 : isPhone() ? Math.ceil(bars.length / 6) : 1;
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
        <h2>{`${isDaily ? say.daily : say.monthly} (${of.currency})`}</h2>
        <div class="row quiet">
          {places.map((place) => (
            <span class={`legend series-${place}`}>{lineWords().places[place]}</span>
          ))}
        </div>
      </div>
      <svg class="bar-chart" height={plotHeight + 24} role="img" aria-label={say.peak(describe(peak))}>
        {ticks.map((value) => (
          <g transform={`translate(0 ${y(value)})`}>
            <line x2="100%" />
            <text x={-8} dy="0.35em" text-anchor="end">
              {roughFigure(value, of.currency).replace("-", "−")}
            </text>
          </g>
        ))}
        {bars.map((bar, index) => (
          <g>
            <title>{describe(bar)}</title>
            {bar.segments.map(({ place, upper, lower }) => (
              <rect
                class={`series-${place}`}
                x={x(index + 0.18)}
                width={x(0.64)}
                y={y(upper)}
                height={y(lower) - y(upper)}
                rx={2}
              />
            ))}
            {index % labelEvery === 0 && (
              <text x={x(index + 0.5)} y={plotHeight + 20} text-anchor="middle">
                {axis.format(Date.parse(bar.key))}
              </text>
            )}
          </g>
        ))}
      </svg>
    </Section>
  );
}

/** Positive amounts stack upwards from zero, and negative ones downwards. */
function stack({ key, lines }: Interval, places: readonly string[]) {
  let [high, low] = [0, 0];
  const segments = places.map((place) => {
    const value = Number(sumOf(select(lines, { place })));
    high += Math.max(value, 0);
    low += Math.min(value, 0);
    return value < 0
      ? { place, upper: low - value, lower: low }
      : { place, upper: high, lower: high - value };
  });
  return { key, minor: sumOf(lines), high, low, segments };
}
