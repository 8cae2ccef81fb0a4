import type { NodeFinding, NodeMember } from "../../api_types.ts";
import { Facts } from "../../components/Facts.tsx";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

/** One thing that is wrong with a node, from what one sees to what one does. */
export function FindingOf({ node, finding }: { node: NodeMember; finding: NodeFinding }) {
  const say = words();
  const spoken = language();
  return (
    <section>
      <h2>{finding.symptom[spoken]}</h2>
      <Facts
        rows={[
          [say.impact, finding.impact[spoken]],
          [say.cause, finding.cause[spoken]],
          [
            say.action,
            <>
              {finding.action[spoken]}
              {finding.command && (
                <>
                  <br />
                  <code>{finding.command}</code>
                </>
              )}
            </>,
          ],
          [say.runBy, node.name && <UserText text={node.name} most={80} />],
          [say.since, moment(finding.since_ms)],
          [say.until, finding.until_ms && moment(finding.until_ms)],
        ]}
      />
    </section>
  );
}
