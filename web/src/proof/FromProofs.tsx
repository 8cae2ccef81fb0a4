// Shows a report that the SDK computes from verified proofs, or why it cannot be computed.

import { type BlockEntry, LedgerError, type LedgerNode } from "circula";
import type { ComponentChildren } from "preact";
import { thisNode } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { useLoaded } from "../loaded.ts";
import { failProof, fetchProof, trustedPolicy, trustThisNode } from "./check.ts";
import { NotChecked } from "./Proof.tsx";
import { MatchBadge, Scope } from "./Scope.tsx";
import { words } from "./words.ts";

interface Props<Report> {
  /** A private subject. Its proof renews an expired session, and the trust policy if the voters have changed. */
  readonly first: string;
  readonly compute: (node: LedgerNode, policy: string) => Promise<Report>;
  readonly children: (report: Report) => ComponentChildren;
}

export function FromProofs<Report extends object>({ first, compute, children }: Props<Report>) {
  const loaded = useLoaded(async (signal): Promise<Report | "otherSigners" | "differs"> => {
    const { reason } = (await fetchProof(`/v1/proofs/${first}`, signal)).checked;
    if (reason === "policy") return "otherSigners";
    try {
      return await compute(thisNode(signal), await trustedPolicy());
    } catch (fault) {
      const isInvalid = fault instanceof LedgerError && fault.code === "E_PROOF";
      return isInvalid ? "differs" : failProof(fault, signal);
    }
  }, []);
  return (
    <Answer of={loaded} isPart>
      {(result) => {
        if (result === "otherSigners")
          return <NotChecked why={result} trust={() => void trustThisNode().then(loaded.again)} />;
        if (result === "differs")
          return (
            <Banner tone="down" title={words().differs}>
              {words().differsWhy}
            </Banner>
          );
        return children(result);
      }}
    </Answer>
  );
}

/** The indicator of such a report. */
export const ReportProof = ({ block }: { block: BlockEntry }) => (
  <div class="proof" title={words().meaning}>
    <MatchBadge />
    <Scope of={[{ block: { height: Number(block.height), timeMs: Number(block.time_ms) } }]} />
  </div>
);
