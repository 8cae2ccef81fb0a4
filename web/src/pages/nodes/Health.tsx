import type { NodesAnswer } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { isFailedVoter } from "../../ledger/all_nodes.ts";
import { words } from "./words.ts";

const tones = {
  running: "valid",
  at_risk: "warning",
  not_final: "down",
  stopped: "down",
  unknown: "inactive",
} as const;

export function Health({
  of: {
    summary: { state },
    nodes,
  },
}: {
  of: NodesAnswer;
}) {
  const isDegraded = (state === "running" || state === "at_risk") && nodes.some(isFailedVoter);
  if (isDegraded) return <Badge tone="warning">{words().degraded}</Badge>;
  return <Badge tone={tones[state]}>{words().states[state]}</Badge>;
}
