import type { LedgerRecord } from "circula";
import { Banner } from "../../components/Banner.tsx";
import { words } from "./words.ts";

const clockErrorMs = 10_000;

interface Props {
  readonly records: readonly LedgerRecord[];
  /** The chain's time, which a scripted clock can set ahead of the browser's. */
  readonly chainTimeMs?: bigint;
}

/** The ledger refuses a transfer or pledge if the title changed after its creation time, which the drafter chooses. */
export function Postdated({ records, chainTimeMs = 0n }: Props) {
  const latestMs = Math.max(Date.now(), Number(chainTimeMs)) + clockErrorMs;
  if (records.every(({ fields }) => Number(fields.created_at_ms) <= latestMs)) return null;
  return <Banner tone="warning">{words().postdated}</Banner>;
}
