// Containers. Their children are spaced automatically, so pages need no margins.
import type { ComponentChildren } from "preact";
import { useIsPhone } from "./screen.ts";

interface Props {
  readonly children: ComponentChildren;
}

interface SectionProps extends Props {
  readonly title?: ComponentChildren;
  readonly actions?: ComponentChildren;
}

/** A card with a heading. A table is already a card. */
export function Section({ title, actions, children }: SectionProps) {
  return (
    <section class="card stack">
      {title && (
        <div class="spread">
          <h2>{title}</h2>
          {actions && <div class="actions">{actions}</div>}
        </div>
      )}
      {children}
    </section>
  );
}

/** The main content with a narrow column after it, or before it for facets. They stack on a phone. */
export function Columns({
  side,
  sideFirst,
  children,
}: Props & { side: ComponentChildren; sideFirst?: boolean }) {
  const narrow = <div class="stack side">{side}</div>;
  return (
    <div class={sideFirst ? "columns side-first" : "columns"}>
      {sideFirst && narrow}
      <div class="stack">{children}</div>
      {!sideFirst && narrow}
    </div>
  );
}

/** Cards of equal width, as many in a row as fit. */
export function Grid({ children }: Props) {
  return <div class="grid">{children}</div>;
}

interface DisclosureProps extends Props {
  readonly title: ComponentChildren;
  readonly open?: boolean;
  /** For long content: the text of a closing button that stays in view. */
  readonly done?: string;
}

/** Secondary content, such as identifiers or optional fields. */
export function Disclosure({ title, open, done, children }: DisclosureProps) {
  const close = (details: HTMLElement | null) => {
    details?.removeAttribute("open");
    details?.querySelector("summary")?.focus();
  };
  return (
    <details class="disclosure" open={open}>
      <summary>{title}</summary>
      <div class="stack">
        {children}
        {done && (
          <button
            type="button"
            class="disclosure-done"
            onClick={(event) => close(event.currentTarget.closest("details"))}
          >
            {done}
          </button>
        )}
      </div>
    </details>
  );
}

/** On a phone, its content waits behind a disclosure. */
export const Secondary = ({ title, children }: Props & { title: string }) =>
  useIsPhone() ? <Disclosure title={title}>{children}</Disclosure> : children;
