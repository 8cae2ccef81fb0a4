import { Circle } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { type Milliseconds, moment } from "../time.ts";
import { usePaged } from "./Pager.tsx";
import { type Tone, toneIcons } from "./tone.ts";

export interface TimelineEvent {
  readonly title: ComponentChildren;
  readonly at?: Milliseconds | undefined;
  readonly detail?: ComponentChildren;
  readonly tone?: Tone | undefined;
}

export function Timeline({ events }: { events: readonly TimelineEvent[] }) {
  const { items, pager } = usePaged(events, 10);
  return (
    <>
      <ol class="timeline">
        {items.map(({ title, at, detail, tone }) => {
          const Icon = tone ? toneIcons[tone] : Circle;
          return (
            <li data-tone={tone ?? "inactive"}>
              <Icon />
              <div>
                <div>{title}</div>
                {detail && <div class="quiet">{detail}</div>}
                {at !== undefined && <div class="quiet">{moment(at)}</div>}
              </div>
            </li>
          );
        })}
      </ol>
      {pager}
    </>
  );
}
