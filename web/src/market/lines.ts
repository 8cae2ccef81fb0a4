import type { Answer } from "circula";
import { allPages } from "../ledger/all_pages.ts";
import { ledgerTime } from "../ledger/queries.ts";
import { wasCutShort } from "../loaded.ts";
import { offsetMs } from "../time.ts";
import type { Figure } from "./lines_address.ts";

export type Line<Fields> = Omit<Answer<"listMarketLines">["subjects"][number], "fields"> & {
  readonly fields: Fields;
};

export interface Asked {
  readonly figure: Figure;
  /** None: all of them. */
  readonly of: string | undefined;
  /** Of sales alone, as an address has them (`Choice`). */
  readonly exchange: string | undefined;
  readonly role: string | undefined;
  readonly from: string;
  readonly to: string;
}

export interface Lines extends Asked {
  readonly lines: readonly Line<never>[];
  /** The last moment for which that is true. */
  readonly atMs: number;
  readonly isWhole: boolean;
}

const figures: Readonly<Record<Figure, true>> = {
  institutions: true,
  products: true,
  listed: true,
  certified: true,
  dormant: true,
  sales: true,
};

export const isFigure = (name: string): name is Figure => Object.hasOwn(figures, name);

export async function readLines(asked: Asked, signal: AbortSignal): Promise<Lines> {
  const { figure, of, exchange, role, from, to } = asked;
  const query = new URLSearchParams(
    Object.entries({ figure, of, exchange, role, from, to, limit: "1000" }).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, value]],
    ),
  );
  const [nowMs, lines] = await Promise.all([
    ledgerTime(signal),
    allPages<Line<never>>(`/v1/market/lines?${query}`, signal),
  ]);
  const atMs = Math.min(nowMs, endOfMonth(to));
  lines.sort((a, b) => b.since.localeCompare(a.since));
  return { ...asked, lines, atMs, isWhole: !wasCutShort(signal) };
}

function endOfMonth(month: string): number {
  const [year = 0, number = 0] = month.split("-").map(Number);
  return Date.UTC(year, number) - offsetMs - 1;
}
