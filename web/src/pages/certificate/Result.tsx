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
  /** `provenMs` is the time of the newest proof, or 0. */
  readonly verdictAt: (provenMs: number) => Verdict;
  /** The part of the verdict that no proof covers. */
  readonly unverified?: string | undefined;
  readonly subjects: readonly Subject<object>[];
  readonly otherProofs?: readonly Checkable[];
  readonly children: ComponentChildren;
}

/** The result of a check. The verdict is green only once it is proven, and is withdrawn if a proof contradicts it. */
export function Result({ kind, number, verdictAt, unverified, subjects, otherProofs = [], children }: Props) {
  const say = words();
  const proofs = [...subjects.map(valueProof), ...otherProofs];
  const found = useProofs(proofs);
  const matches = found.flatMap((one) => (one.state === "matches" ? [one.checked.position] : []));
  const isProven = matches.length === proofs.length;
  const [tone, headline, explanation] = verdictAt(
    Math.max(0, ...matches.map((one) => one?.block?.timeMs ?? 0)),
  );
  return (
    <div class="stack narrow">
      <PageHeader
        context={kind}
        title={number}
        proof={<ProofsNote found={found} wanted={proofs.length} covers={say.covers} />}
      />
      {found.every(({ state }) => state !== "differs") && (
        <Banner
          tone={tone === "valid" && !isProven ? "pending" : tone}
          title={<span class="key-value">{headline}</span>}
        >
          <p>{explanation}</p>
          <p>{isProven ? unverified : say.unverifiedResult}</p>
        </Banner>
      )}
      {children}
      <Button href={to("certificate")}>{say.another}</Button>
    </div>
  );
}
