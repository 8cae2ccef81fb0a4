import type { ComponentChildren } from "preact";
import { figure } from "../../amount.ts";
import { Figure, Figures } from "../../components/Figure.tsx";
import { sumOf } from "../../ledger/income/lines.ts";
import { words as lineWords } from "../../ledger/income/words.ts";
import { periodText } from "../../statements/periods.ts";
import { words } from "../../statements/words.ts";
import type { Statement } from "./load.ts";
import { NegativeIncome } from "./NegativeIncome.tsx";
import { linesAddress, select } from "./selection.ts";

export const placesOf = ({ lines }: Statement) =>
  (["account", "reported", "suspense"] as const).filter((place) =>
    lines.some((line) => line.place === place),
  );

/** The total and its parts by payment route, followed by the page's own figures. */
export function IncomeFigures({ of, children }: { of: Statement; children: ComponentChildren }) {
  const say = words();
  const { lines, currency, period, isOpen } = of;
  return (
    <>
      <Figures>
        <Figure label={say.totalIncome} value={figure(sumOf(lines), currency)} unit={currency}>
          {isOpen ? say.toDate(periodText(period)) : periodText(period)}
        </Figure>
        {placesOf(of).map((place) => (
          <Figure
            label={lineWords().places[place]}
            value={figure(sumOf(select(lines, { place })), currency)}
            unit={currency}
            href={linesAddress(of, { place })}
          >
            {say.placeHints[place]}
          </Figure>
        ))}
        {children}
      </Figures>
      <NegativeIncome of={of} />
    </>
  );
}
