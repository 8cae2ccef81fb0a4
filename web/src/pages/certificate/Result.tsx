import type { ComponentChildren } from "preact";
import { to } from "../../address.ts";
import type { Subject } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import type { Tone } from "../../components/tone.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";
import { type Checkable, useProofs } from "../../proof/use_proofs.ts";
import { words } from "./words.ts";

export type Verdict = readonly [tone: Tone, headline: string, explanation: string];

interface Props {
  readonly kind: string;
  readonly number: string;
  readonly verdict: Verdict;
  readonly subjects: readonly Subject<object>[];
  readonly otherProofs?: readonly Checkable[];
  readonly at?: string;
  readonly children: ComponentChildren;
}

/** The result of a check. The verdict is withdrawn if the node's response contradicts a proof. */
export function Result({
  kind,
  number,
  verdict: [tone, headline, explanation],
  subjects,
  otherProofs = [],
  at,
  children,
}: Props) {
  const say = words();
  const proofs = [...subjects.map(valueProof), ...otherProofs];
  const found = useProofs(proofs);
  return (
    <div class="stack narrow">
      <PageHeader
        context={kind}
        title={number}
        at={at}
        proof={<ProofsNote found={found} wanted={proofs.length} covers={say.covers} />}
      />
      {found.every(({ state }) => state !== "differs") && (
        <Banner tone={tone} title={<span class="key-value">{headline}</span>}>
          {explanation}
        </Banner>
      )}
      {children}
      <Button href={to("certificate")}>{say.another}</Button>
    </div>
  );
}
