import { money } from "../../amount.ts";
import { type Bar, BarChart } from "../../components/BarChart.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { locale } from "../../language.ts";
import type { Period } from "../../market/figures.ts";
import { monthsBetween, spanText } from "./periods.ts";
import { words } from "./words.ts";

interface Props {
  readonly periods: readonly Period[];
  readonly currency: string;
}

/** Merged months share one wider bar at their average height. */
export function MonthPicture({ periods, currency }: Props) {
  const isPhone = useIsPhone();
  const months = monthsBetween(periods[0]?.from ?? "", periods.at(-1)?.to ?? "");
  const bars = periods.map(({ from, to, value_minor }): Bar => {
    const span = monthsBetween(from, to).length;
    const title = `${spanText(from, to)}: ${money(value_minor, currency)}`;
    return { title, slot: months.indexOf(from), span, values: [["total", Number(value_minor) / span]] };
  });
  const axis = new Intl.DateTimeFormat(locale(), { timeZone: "UTC", year: "numeric", month: "short" });
  return (
    <BarChart
      summary={sentenceOf(periods, currency)}
      currency={currency}
      bars={bars}
      labels={months.map((month) => axis.format(Date.parse(month)))}
      labelEvery={Math.ceil(months.length / (isPhone ? 3 : 8))}
    />
  );
}

function sentenceOf(periods: readonly Period[], currency: string): string {
  const [most] = [...periods].sort((a, b) => Number(BigInt(b.value_minor) - BigInt(a.value_minor)));
  return most ? words().picture(spanText(most.from, most.to), money(most.value_minor, currency)) : "";
}
