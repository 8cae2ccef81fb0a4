import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { money } from "../../amount.ts";
import type { Line } from "../../ledger/income/lines.ts";
import type { KnownNames } from "../../ledger/Named.tsx";
import { chartTotals, flowsOf } from "./flows.ts";
import { words } from "./words.ts";

interface Props {
  readonly lines: readonly Line[];
  readonly currency: string;
  readonly names: KnownNames;
}

/** The picture comes after the figures, and only where there is more than one way that money took. */
export function Flows({ lines, currency, names }: Props) {
  const flows = flowsOf(lines);
  const isNeeded = flows.length > 0;
  const [Picture, setPicture] = useState<ComponentType<Omit<Props, "lines"> & { flows: typeof flows }>>();
  useEffect(() => {
    // Without it the table says the same.
    if (isNeeded)
      import("./FlowPicture.tsx").then(
        ({ FlowPicture }) => setPicture(() => FlowPicture),
        () => undefined,
      );
  }, [isNeeded]);
  if (!isNeeded || !Picture) return null;
  const totals = chartTotals(lines, flows);
  const omitted = (["guarantees", "otherRefunds"] as const).filter((part) => totals[part] !== 0n);
  const parts = (["charted", ...omitted, "income"] as const).map(
    (part) => `${words().chartTotals[part]} ${money(totals[part], currency)}`,
  );
  return (
    <figure class="flows">
      <figcaption>{words().flows}</figcaption>
      <Picture flows={flows} currency={currency} names={names} />
      {omitted.length > 0 && <p class="quiet">{parts.join(" · ")}</p>}
    </figure>
  );
}
