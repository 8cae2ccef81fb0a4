import { Check } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { words } from "./words.ts";

interface Props {
  readonly steps: readonly {
    readonly title: ComponentChildren;
    readonly note?: ComponentChildren;
    /** Withholds the tick from an earlier step. */
    readonly hasFailed?: boolean;
  }[];
  /** The index of the current step; `steps.length` when all are complete. */
  readonly current: number;
}

/** Progress through a process with fixed stages. */
export function Stepper({ steps, current }: Props) {
  return (
    <ol class="stepper">
      {steps.map(({ title, note, hasFailed }, index) => (
        <li
          class={index < current && !hasFailed ? "done" : undefined}
          aria-current={index === current ? "step" : undefined}
        >
          <span class="step-mark">
            {index < current && !hasFailed ? <Check role="img" aria-label={words().completed} /> : index + 1}
          </span>
          <div>
            {title}
            {note && <div class="quiet">{note}</div>}
          </div>
        </li>
      ))}
    </ol>
  );
}
