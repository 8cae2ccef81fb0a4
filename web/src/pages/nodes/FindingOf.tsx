import type { NodeFinding, NodeMember } from "../../api_types.ts";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

export function FindingOf({ node, finding }: { node: NodeMember; finding: NodeFinding }) {
  const say = words();
  const spoken = language();
  return (
    <Section title={finding.symptom[spoken]}>
      {" "}
      <Facts
        rows={[
          [say.impact, finding.impact[spoken]],
          [say.cause, finding.cause[spoken]],
          [
            say.action,
            finding.action[spoken].split("`").map((part, index) => (index % 2 ? <code>{part}</code> : part)),
          ],
          [
            finding.finding === "unreachable" ? say.onHost(node.node_id) : say.command,
            finding.command && <code>{finding.command}</code>,
          ],
          [say.runBy, node.name && <UserText text={node.name} most={80} />],
          [say.since, moment(finding.since_ms)],
          [say.until, finding.until_ms && moment(finding.until_ms)],
        ]}
      />
    </Section>
  );
}
