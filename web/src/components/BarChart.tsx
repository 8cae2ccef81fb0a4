// Charts are SVG, so that they print sharply.
import { roughFigure } from "../amount.ts";

export interface Bar {
  /** The tooltip. */
  readonly title: string;
  /** Minor units by series. Positive values stack upwards, and negative ones downwards. */
  readonly values: readonly (readonly [series: string, minor: number])[];
  /** The index of its first slot, and the number of slots that it covers. */
  readonly slot: number;
  readonly span?: number;
}

interface Props {
  /** The text for screen readers. */
  readonly summary: string;
  readonly currency: string;
  /** One label for each slot of the horizontal axis. */
  readonly labels: readonly string[];
  readonly labelEvery: number;
  readonly bars: readonly Bar[];
}

const plotHeight = 137;

/** Horizontal positions are percentages, so that labels keep their size on a phone. */
export function BarChart({ summary, currency, labels, labelEvery, bars }: Props) {
  const stacks = bars.map(stack);
  const high = Math.max(100, ...stacks.map((bar) => bar.high));
  const low = Math.min(0, ...stacks.map((bar) => bar.low));
  const step = gridStep(high - low);
  const top = Math.ceil(high / step) * step;
  const ticks = Array.from({ length: Math.floor((top - low) / step) + 1 }, (_, index) => top - index * step);
  const x = (slots: number) => `${(100 * slots) / labels.length}%`;
  const y = (value: number) => (plotHeight * (top - value)) / (top - low);
  return (
    <svg class="bar-chart" height={plotHeight + 24} role="img" aria-label={summary}>
      {ticks.map((value) => (
        <g transform={`translate(0 ${y(value)})`}>
          <line x2="100%" />
          <text x={-8} dy="0.35em" text-anchor="end">
            {roughFigure(value, currency)}
          </text>
        </g>
      ))}
      {stacks.map(({ title, slot, span = 1, segments }) => (
        <g>
          <title>{title}</title>
          {segments.map(({ series, upper, lower }) => (
            <rect
              class={`series-${series}`}
              x={x(slot + 0.18)}
              width={x(span - 0.36)}
              y={y(upper)}
              height={y(lower) - y(upper)}
              rx={2}
            />
          ))}
        </g>
      ))}
      {labels.map(
        (label, slot) =>
          slot % labelEvery === 0 && (
            <text x={x(slot + 0.5)} y={plotHeight + 20} text-anchor="middle">
              {label}
            </text>
          ),
      )}
    </svg>
  );
}

function stack(bar: Bar) {
  let [high, low] = [0, 0];
  const segments = bar.values.map(([series, value]) => {
    high += Math.max(value, 0);
    low += Math.min(value, 0);
    return value < 0
      ? { series, upper: low - value, lower: low }
      : { series, upper: high, lower: high - value };
  });
  return { ...bar, high, low, segments };
}

/** The distance between grid lines: 1, 2 or 5 times a power of ten, for at most five intervals. */
function gridStep(most: number): number {
  const power = 10 ** Math.floor(Math.log10(most / 5));
  return [1, 2, 5, 10].map((by) => by * power).find((step) => most / step <= 5) ?? most;
}
