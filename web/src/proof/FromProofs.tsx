// Shows a report that the SDK computes from verified proofs, or why it cannot be computed.
import { LedgerError, type LedgerNode } from "circula";
import type { ComponentChildren } from "preact";
import { ApiProblem, askForText, problemOf, thisNode } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { useLoaded } from "../loaded.ts";
import { checkProof, trustedPolicy, trustThisNode } from "./check.ts";
import { NotChecked } from "./Proof.tsx";
import { words } from "./words.ts";

interface Props<Report> {
  /** A private subject. Its proof renews an expired session, and the trust policy if the voters have changed. */
  readonly first: string;
  readonly compute: (node: LedgerNode, policy: string) => Promise<Report>;
  readonly children: (report: Report) => ComponentChildren;
}

export function FromProofs<Report extends object>({ first, compute, children }: Props<Report>) {
  const loaded = useLoaded(async (signal): Promise<Report | "otherSigners" | "differs"> => {
    const { reason } = await checkProof(await askForText(`/v1/proofs/${first}`, { signal }));
    if (reason === "policy") return "otherSigners";
    return compute(thisNode(signal), await trustedPolicy()).catch((fault) => {
      if (fault instanceof LedgerError && fault.code === "E_PROOF") return "differs" as const;
      throw new ApiProblem(problemOf(fault));
    });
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

export const MatchBadge = () => (
  <span title={words().meaning}>
    <Badge tone="valid">{words().matches}</Badge>
  </span>
);
