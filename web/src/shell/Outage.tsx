import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { UserText } from "../components/UserText.tsx";
import { language } from "../language.ts";
import { isFailedVoter, useNodes } from "../ledger/all_nodes.ts";
import { listed } from "../listed.ts";
import { words } from "./words.ts";

/** The banner on every page during an outage. Readers with access to findings also get the first remedy. */
export function Outage({ route, who }: { route: string; who: Who | undefined }) {
  const { value, problem } = useNodes();
  const say = words().outage;
  const isUnreachable = problem && (problem.status === 0 || problem.status >= 500);
  const { summary, nodes = [] } = (!isUnreachable && value) || {};
  const state = isUnreachable ? "unreachable" : summary?.state;
  const failed = nodes.filter(isFailedVoter);
  const isRunning = state === "running" || state === "at_risk";
  if (!state || (isRunning && failed.length === 0)) return null;

  const findings = failed.flatMap((node) => node.findings?.[0] ?? []);
  const [first] = findings;
  const others = new Set(failed.flatMap(({ oid, name }) => (name && oid !== who?.oid ? name : [])));
  const details = !isUnreachable && route !== "nodes" && <Button href={to("nodes")}>{say.details}</Button>;
  return (
    <aside class="outage" aria-label={say.label}>
      <Banner
        tone={isRunning ? "warning" : "down"}
        title={isRunning ? say.failed(failed.length) : say.titles[state]}
        actions={details}
      >
        <p>{state === "unknown" ? summary?.[language()] : say.effects[state]}</p>
        {first && (
          <p>
            {say.remedy(
              findings.map(({ symptom }) => symptom[language()]),
              first.action[language()].split(/[.;] |[。；]/)[0] ?? "",
            )}
          </p>
        )}
        {first && others.size > 0 && (
          <p>
            {say.contact} {listed([...others].map((name) => <UserText text={name} />))}
          </p>
        )}
      </Banner>
    </aside>
  );
}
