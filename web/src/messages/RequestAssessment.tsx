import type { ComponentChildren } from "preact";
import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { hasPortal } from "../documents/with_portal.tsx";
import { loadAssessors, requestAddress } from "../ledger/assessments/assessors.ts";
import { words } from "../ledger/assessments/words.ts";
import { useLoaded } from "../loaded.ts";

interface Props {
  readonly title: string;
  readonly activity: string;
  /** Replaces the button on a ledger without a portal. */
  readonly children: ComponentChildren;
}

/** Opens the thread with the only accredited assessor, or else the list to choose from. */
export function RequestAssessment({ title, activity, children }: Props) {
  const { value, problem } = useLoaded(
    async (signal) => (await hasPortal()) && loadAssessors(activity, signal),
    [activity],
  );
  if (value === false || problem) return <>{children}</>;
  if (!value) return null;
  const [only, ...others] = value;
  const list = to("assessments", { tab: "assessors", for: activity, title });
  return (
    <Button href={only && others.length === 0 ? requestAddress(title, only.id, activity) : list}>
      {words().request}
    </Button>
  );
}
