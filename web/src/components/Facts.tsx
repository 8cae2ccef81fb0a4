import type { ComponentChildren } from "preact";

/** What is known of one thing, line by line: a term and what it is. Rows without a value are left out. */
export function Facts({ rows }: { rows: readonly (readonly [ComponentChildren, ComponentChildren])[] }) {
  return (
    <dl class="facts">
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
