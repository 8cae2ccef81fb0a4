import { money } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { sumOf } from "../../ledger/income/lines.ts";
import { words } from "../../statements/words.ts";
import type { Statement } from "./load.ts";
import { linesAddress, select } from "./selection.ts";

/** Explains a negative total by its parts. */
export function NegativeIncome({ of }: { of: Statement }) {
  const say = words();
  if (sumOf(of.lines) >= 0n) return null;
  const part = ([cause, name]: [string, string]) => {
    const amount = sumOf(select(of.lines, { cause }));
    return (
      amount !== 0n && (
        <a href={linesAddress(of, { cause })}>
          {name} {money(amount, of.currency)}
        </a>
      )
    );
  };
  return (
    <Banner tone="info" title={say.negative}>
      <p>{say.negativeHint}</p>
      <p class="row">{Object.entries(say.causes).map(part)}</p>
    </Banner>
  );
}
