import type { Shape } from "circula";
import { count } from "../amount.ts";
import { lastValid } from "../time.ts";
import { words } from "./words.ts";

export interface PanelProps {
  readonly of: Shape<"Entitlement">;
  /** The connector's origin, if the ledger has it. */
  readonly proven: string | undefined;
}

export function accessRows({ files, api }: Shape<"Entitlement">) {
  const say = words();
  const endS = Math.max(Number(files.end_s ?? 0), Number(api.end_s ?? 0));
  return [
    [say.until, endS > 0 && lastValid(String(endS))],
    [say.calls, api.units_max && say.callsOf(count(api.units ?? 0), count(api.units_max))],
  ] as const;
}
