import { ask } from "../api.ts";
import type { NodeFinding, NodeMember, NodesAnswer } from "../api_types.ts";
import { type Loaded, useLoaded } from "../loaded.ts";

const everyMs = 5000;

/** The health of all nodes, refreshed while the tab is visible. */
export function useNodes(): Loaded<NodesAnswer> {
  return useLoaded((signal) => ask<NodesAnswer>("/v1/nodes", { signal }), [], { everyMs });
}

export const isFailedVoter = ({ role, counts }: NodeMember) => role === "voter" && !counts;

/** Findings on failed voters come first. The list is empty for a reader without access to findings. */
export function findingsOf(nodes: readonly NodeMember[]): { node: NodeMember; finding: NodeFinding }[] {
  return nodes
    .toSorted((a, b) => Number(isFailedVoter(b)) - Number(isFailedVoter(a)))
    .flatMap((node) => (node.findings ?? []).map((finding) => ({ node, finding })));
}

/** "3 / 4" */
export function votersAvailable(nodes: readonly NodeMember[]): string {
  return `${nodes.filter(({ counts }) => counts).length} / ${nodes.filter(({ role }) => role === "voter").length}`;
}
