import { Badge } from "../components/Badge.tsx";
import type { Tone } from "../components/tone.ts";
import { wordFor } from "../ledger/words.ts";
import { words } from "./words.ts";

const tones: Readonly<Record<string, Tone>> = {
  open: "pending",
  executed: "valid",
  declined: "down",
  failed: "down",
};

export function RequestStatus({ of }: { of: string }) {
  return <Badge tone={tones[of] ?? "inactive"}>{wordFor(words().statuses, of)}</Badge>;
}
