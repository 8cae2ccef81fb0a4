import type { TitleChange } from "circula";
import type { TitleStory } from "circula/internal";
import { share } from "../../amount.ts";
import type { RightKind } from "../../ledger/titles.ts";
import { shortDay } from "../../time.ts";
import { Party } from "../../titles/Party.tsx";
import { rightName, words } from "../../titles/words.ts";
import "./shares_chart.css";

interface Right {
  readonly kind: RightKind;
  readonly changes: readonly TitleChange[];
}

interface Props {
  readonly story: TitleStory;
  readonly rights: readonly Right[];
  readonly nowMs: number;
  /** When the title ended, or now. */
  readonly endedMs: number;
}

// Heights in pixels. What lies on the axis of time is in percent, so that letters keep their size at any width.
const labelHeight = 22;
const bandHeight = 64;
/** The smallest area that has room for its percentage. */
const labelled = { width: 14, height: 12 };
const laneHeight = labelHeight + bandHeight + 10;
const axisHeight = 20;
const shadesOfHolders = 4;

/** Each right as a band through time, divided among its holders. */
export function SharesChart({ story, rights, nowMs, endedMs }: Props) {
  const say = words();
  const order = holdersOf(rights);
  const fromMs = Math.min(...rights.map(({ changes }) => Number(changes[0]?.timeMs)));
  const place = (at: number) => (100 * (at - fromMs)) / Math.max(nowMs - fromMs, 1);
  const height = rights.length * laneHeight;
  return (
    <figure class="shares-chart card">
      <svg height={height + axisHeight} width="100%" role="img" aria-label={say.chart}>
        {rights.map(({ kind, changes }, lane) => (
          <g key={kind} transform={`translate(0 ${lane * laneHeight})`}>
            <text y={labelHeight - 7}>{rightName(kind)}</text>
            {changes.map((change, at) => {
              const untilMs = Number(changes[at + 1]?.timeMs ?? endedMs);
              const x = place(Number(change.timeMs));
              return <Holding change={change} order={order} x={x} width={place(untilMs) - x} />;
            })}
          </g>
        ))}
        <text y={height + 12}>{shortDay(fromMs)}</text>
        <text y={height + 12} x="100%" text-anchor="end">
          {shortDay(nowMs)}
        </text>
      </svg>
      <figcaption class="row">
        {order.slice(0, shadesOfHolders).map((oid, at) => (
          <span key={oid}>
            <Swatch shade={at} /> <Party id={oid} story={story} />
          </span>
        ))}
        {order.length > shadesOfHolders && (
          <span>
            <Swatch shade={shadesOfHolders} /> {say.otherHolders}
          </span>
        )}
      </figcaption>
    </figure>
  );
}

interface HoldingProps {
  readonly change: TitleChange;
  readonly order: readonly string[];
  readonly x: number;
  readonly width: number;
}

/** Who held how much from one change to the next. */
function Holding({ change: { after }, order, x, width }: HoldingProps) {
  let top = 0;
  const sorted = [...after].sort((a, b) => order.indexOf(a.oid) - order.indexOf(b.oid));
  return (
    <>
      {sorted.map(({ oid, ppm }) => {
        const height = (bandHeight * ppm) / 1_000_000;
        const y = labelHeight + top;
        top += height;
        return (
          <g key={oid}>
            <rect
              class={shadeOf(order.indexOf(oid))}
              x={`${x}%`}
              width={`${Math.max(width, 0)}%`}
              y={y}
              height={height}
            />
            {width >= labelled.width && height >= labelled.height && (
              <text class="share" x={`${x + width / 2}%`} y={y + height / 2} dy="0.35em" text-anchor="middle">
                {share(ppm)}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}

function Swatch({ shade }: { shade: number }) {
  return (
    <svg width="12" height="12" aria-hidden="true">
      <rect class={shadeOf(shade)} width="12" height="12" />
    </svg>
  );
}

const shadeOf = (place: number) => `shade-${Math.min(place, shadesOfHolders)}`;

/** All who ever held some, those with the largest share first. */
function holdersOf(rights: readonly Right[]): string[] {
  const most = new Map<string, number>();
  const tables = rights.flatMap(({ changes }) => changes.flatMap(({ after }) => after));
  for (const { oid, ppm } of tables) most.set(oid, Math.max(ppm, most.get(oid) ?? 0));
  return [...most].sort(([, a], [, b]) => b - a).map(([oid]) => oid);
}
