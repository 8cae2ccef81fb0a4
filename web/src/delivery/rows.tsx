import type { Shape } from "circula";
import { count } from "../amount.ts";
import { lastValid } from "../time.ts";
import { words } from "./words.ts";

export interface PanelProps {
  readonly of: Shape<"Entitlement">;
  /** The connector's origin, if the ledger has it. */
  readonly proven: string | undefined;
}

export function accessRows({ files, api, subscription }: Shape<"Entitlement">) {
  const say = words();
  const endS = Math.max(Number(files.end_s ?? 0), Number(api.end_s ?? 0));
  return [
    // An API's access advances with each delivered month, up to the date until which it is paid.
    [say.until, endS > 0 && subscription?.form !== "api" && lastValid(String(endS))],
    [say.calls, api.units_max && say.callsOf(count(api.units ?? 0), count(api.units_max))],
  ] as const;
}
