import { Badge } from "../components/Badge.tsx";
import { inBothLanguages } from "../language.ts";

const words = inBothLanguages(
  { announced: "Announced", seized: "Carried out", stopped: "Stopped" },
  { announced: "已公告", seized: "已划转", stopped: "已终止" },
);

const tones = { announced: "pending", seized: "down", stopped: "inactive" } as const;

/** Decoded, or in the API's JSON view. */
interface Seizure {
  readonly seized_at_s?: string | bigint;
  readonly stopped_with?: string;
}

export const seizureStage = ({ seized_at_s, stopped_with }: Seizure) =>
  Number(seized_at_s) ? "seized" : stopped_with ? "stopped" : "announced";

export function SeizureStatus({ of }: { of: Seizure }) {
  const stage = seizureStage(of);
  return <Badge tone={tones[stage]}>{words()[stage]}</Badge>;
}
