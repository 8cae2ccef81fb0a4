import { Badge } from "../../components/Badge.tsx";
import type { OperationFields } from "../../ledger/operation/terms.ts";
import { words } from "./words.ts";

/** The last moment at which the operation runs. */
export const endMs = ({ ended_at_s, to_s }: OperationFields) =>
  Number(ended_at_s) * 1000 || Number(to_s) * 1000 - 1;

export const stageOf = (fields: OperationFields, nowMs: number) =>
  fields.ended_at_s !== "0" ? "ended" : nowMs > endMs(fields) ? "expired" : "running";

export function Stage({ of, nowMs }: { of: OperationFields; nowMs: number }) {
  const stage = stageOf(of, nowMs);
  return <Badge tone={stage === "running" ? "valid" : "inactive"}>{words()[stage]}</Badge>;
}
