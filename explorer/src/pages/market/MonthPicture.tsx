import { money } from "../../amount.ts";
import type { Period } from "./figures.ts";
import { monthOnly, monthsBetween, spanText } from "./periods.ts";
import { gridStep, roughFigure } from "./roughly.ts";
import { words } from "./words.ts";

interface Props {
  readonly periods: readonly Period[];
  readonly currency: string;
}

const [width, height] = [1100, 240];
const [left, top, bottom] = [70, 16, 44];

/**
 * A bar for each month. Months that are told together have one, as high as a month of them on average, so that the area
 * is always the value.
 */
export function MonthPicture({ periods, currency }: Props) {
  const bars = periods.map((period) => {
    const months = monthsBetween(period.from, period.to).length;
    return { period, months, height: Number(period.value_minor) / months };
  });
  const months = monthsBetween(periods[0]?.from ?? "", periods.at(-1)?.to ?? "");
  const step = (width - left) / months.length;
  const gap = step * 0.4;
  const line = gridStep(Math.max(...bars.map((bar) => bar.height), 1));
  const lines = Math.ceil(Math.max(...bars.map((bar) => bar.height), 1) / line);
  const y = (value: number) => height - bottom - ((height - bottom - top) * value) / (line * lines);
  const x = (month: string) => left + months.indexOf(month) * step;
  return (
    <svg
      class="flow"
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={sentenceOf(periods, currency)}
    >
      {Array.from({ length: lines + 1 }, (_, at) => (
        <g key={at}>
          <line
            stroke="var(--line)"
            x1={left}
            x2={left + months.length * step}
            y1={y(at * line)}
            y2={y(at * line)}
          />
          <text x={left - 10} y={y(at * line)} dy="0.35em" text-anchor="end">
            {roughFigure(at * line, currency)}
          </text>
        </g>
      ))}
      {bars.map((bar) => (
        <rect
          key={bar.period.to}
          class="flow-end"
          rx={3}
          x={x(bar.period.from) + gap / 2}
          y={y(bar.height)}
          width={bar.months * step - gap}
          height={height - bottom - y(bar.height)}
        />
      ))}
      {months.map((month) => (
        <text key={month} x={x(month) + step / 2} y={height - bottom + 18} text-anchor="middle">
          {monthOnly(month.slice(5), "short")}
        </text>
      ))}
      {months
        .filter((month, at) => at === 0 || month.endsWith("-01"))
        .map((month) => (
          <text key={month} x={x(month) + step / 2} y={height - 6} text-anchor="middle">
            {month.slice(0, 4)}
          </text>
        ))}
    </svg>
  );
}

function sentenceOf(periods: readonly Period[], currency: string): string {
  const [most] = [...periods].sort((a, b) => Number(BigInt(b.value_minor) - BigInt(a.value_minor)));
  return most ? words().picture(spanText(most.from, most.to), money(most.value_minor, currency)) : "";
}
