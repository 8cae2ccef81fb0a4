import type { ComponentChildren } from "preact";
import { currencyUnit } from "../amount.ts";

/** A row of key figures. */
export function Figures({ children }: { children: ComponentChildren }) {
  return <dl class="key-figures">{children}</dl>;
}

interface Props {
  readonly label: ComponentChildren;
  readonly value: ComponentChildren;
  /** Or a currency code. */
  readonly unit?: string;
  /** Opens the items behind the figure. */
  readonly href?: string | undefined;
  /** A badge or a short note. */
  readonly children?: ComponentChildren;
}

export function Figure({ label, value, unit, href, children }: Props) {
  return (
    <div class="card">
      <dt>{label}</dt>
      <dd class="key-value">
        {href ? <a href={href}>{value}</a> : value}
        {unit && <small>{`\u00a0${currencyUnit(unit)}`}</small>}
      </dd>
      {children && <dd class="quiet">{children}</dd>}
    </div>
  );
}
