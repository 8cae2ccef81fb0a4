import type { Shape } from "circula";
import { Banner } from "../components/Banner.tsx";
import { subjectFields } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { words } from "./words.ts";

const hourMs = 3_600_000;

export function RecoveryDelay() {
  const say = words();
  const { value } = useLoaded(
    (signal) => subjectFields<Shape<"Parameters">>("config/parameters", signal),
    [],
  );
  if (!value) return null;
  const hours = Math.ceil(Number(value.key_recovery_delay_ms) / hourMs);
  return <Banner tone="info">{hours > 0 ? say.recoveryDelay(hours) : say.noRecoveryDelay}</Banner>;
}
