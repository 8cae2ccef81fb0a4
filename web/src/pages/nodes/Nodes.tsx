import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import type { NodesAnswer } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { findingsOf, useNodes, votersAvailable } from "../../ledger/all_nodes.ts";
import { FindingOf } from "./FindingOf.tsx";
import { Health } from "./Health.tsx";
import { NodeTable } from "./NodeTable.tsx";
import { firstSentence } from "./summary.ts";
import { words } from "./words.ts";

export default function Nodes() {
  const answer = useNodes();
  // The last response before a failure would show this node as up.
  const current = answer.problem ? { ...answer, value: undefined } : answer;
  return <Answer of={current}>{(value) => <Cluster of={value} />}</Answer>;
}

function Cluster({ of }: { of: NodesAnswer }) {
  const { summary, nodes, leader, final_height } = of;
  const say = words();
  return (
    <>
      <PageHeader title={say.pages.nodes} status={<Health of={of} />}>
        {summary.state !== "stopped" && firstSentence(summary)}
      </PageHeader>
      <Figures>
        <Figure label={say.voters} value={votersAvailable(nodes)} />
        <Figure label={say.leader} value={leader ? say.node(leader) : "—"} />
        <Figure label={say.finalBlock} value={count(final_height)} href={to("block", final_height)} />
      </Figures>
      <NodeTable nodes={nodes} />
      {findingsOf(nodes).map((found) => (
        <FindingOf {...found} />
      ))}
      {nodes.some(({ findings }) => !findings) && <p class="quiet">{say.why}</p>}
    </>
  );
}
