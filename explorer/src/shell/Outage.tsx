import { to } from "../address.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { language } from "../language.ts";
import { findingsOf, isFailedVoter, useNodes } from "../ledger/all_nodes.ts";
import { words } from "./words.ts";

/** The banner on every page during an outage. Readers with access to findings also get the first remedy. */
export function Outage({ route }: { route: string }) {
  const { value, problem } = useNodes();
  const say = words().outage;
  const isUnreachable = problem && (problem.status === 0 || problem.status >= 500);
  const { summary, nodes = [] } = (!isUnreachable && value) || {};
  const state = isUnreachable ? "unreachable" : summary?.state;
  const failed = nodes.filter(isFailedVoter).length;
  const isRunning = state === "running" || state === "at_risk";
  if (!state || (isRunning && failed === 0)) return null;

  const first = findingsOf(nodes)[0]?.finding;
  const details = !isUnreachable && route !== "nodes" && <Button href={to("nodes")}>{say.details}</Button>;
  return (
    <aside class="outage" aria-label={say.label}>
      <Banner
        tone={isRunning ? "warning" : "down"}
        title={isRunning ? say.failed(failed) : say.titles[state]}
        actions={details}
      >
        <p>{state === "unknown" ? summary?.[language()] : say.effects[state]}</p>
        {first && (
          <p>
            {say.remedy(first.symptom[language()], first.action[language()].split(/[.;] |[。；]/)[0] ?? "")}
          </p>
        )}
      </Banner>
    </aside>
  );
}
