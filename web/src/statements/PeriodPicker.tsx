import { ChevronLeft, ChevronRight } from "lucide-preact";
import { currencyName } from "../amount.ts";
import { Button } from "../components/Button.tsx";
import { allPages } from "../ledger/all_pages.ts";
import { useLoaded } from "../loaded.ts";
import { momentsOf, monthAfter, monthOf, monthsOf, periodAfter, periodText, quarterOf } from "./periods.ts";
import { words } from "./words.ts";

interface Props {
  readonly period: string;
  readonly nowMs: number;
  readonly href: (period: string) => string;
  readonly monthsOnly?: boolean;
}

/** Offers the periods within two years of the selected one, up to the present. */
export function PeriodPicker({ period, nowMs, href, monthsOnly }: Props) {
  const say = words();
  const [first = period] = monthsOf(period);
  const months = Array.from({ length: 49 }, (_, index) => monthAfter(first, 24 - index)).filter(
    (month) => month === first || month <= monthOf(nowMs),
  );
  const group = (label: string, periods: string[]) => (
    <optgroup label={label}>
      {[...new Set(periods)].map((each) => (
        <option value={each}>{periodText(each)}</option>
      ))}
    </optgroup>
  );
  return (
    <div class="actions">
      <Button icon={ChevronLeft} label={say.previous} href={href(periodAfter(period, -1))} />
      <select
        aria-label={say.period}
        value={period}
        onChange={(event) => location.assign(href(event.currentTarget.value))}
      >
        {!monthsOnly &&
          group(
            say.year,
            months.map((month) => month.slice(0, 4)),
          )}
        {!monthsOnly && group(say.quarter, months.map(quarterOf))}
        {group(say.month, months)}
      </select>
      <Button
        icon={ChevronRight}
        label={say.next}
        href={href(periodAfter(period))}
        disabled={nowMs < momentsOf(period).toMs}
      />
    </div>
  );
}

/** Hidden if exchanges settle in no other currency. */
export function CurrencyPicker({ currency, href }: { currency: string; href: (currency: string) => string }) {
  const banks = useLoaded(
    (signal) => allPages<{ id: string }>("/v1/subjects?prefix=bank/&limit=1000", signal),
    [],
  );
  const all = new Set([currency, ...(banks.value ?? []).map(({ id }) => id.slice(-3))]);
  if (all.size === 1) return null;
  return (
    <select
      aria-label={words().currency}
      value={currency}
      onChange={(event) => location.assign(href(event.currentTarget.value))}
    >
      {[...all].sort().map((code) => (
        <option value={code}>{currencyName(code)}</option>
      ))}
    </select>
  );
}
