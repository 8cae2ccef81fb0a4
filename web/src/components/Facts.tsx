import type { ComponentChildren } from "preact";

interface Props {
  readonly rows: readonly (readonly [ComponentChildren, ComponentChildren])[];
  /** Two columns, where there is room. */
  readonly isPaired?: boolean;
}

/** What is known of one thing, line by line: a term and what it is. Rows without a value are left out. */
export function Facts({ rows, isPaired }: Props) {
  return (
    <dl class={isPaired ? "facts paired" : "facts"}>
      {rows.map(
        ([term, value], at) =>
          value && (
            <div key={typeof term === "string" ? term : at}>
              <dt>{term}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
