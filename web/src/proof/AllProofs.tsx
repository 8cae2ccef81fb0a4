import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { usePaged } from "../components/Pager.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { trustThisNode } from "./check.ts";
import { Independent, NotChecked, ProofDetails } from "./Proof.tsx";
import { type Coverage, MatchBadge, Scope } from "./Scope.tsx";
import type { ProofState } from "./use_proof.ts";
import { type Checkable, useProofs } from "./use_proofs.ts";
import { words } from "./words.ts";

/** One indicator for several proofs. It shows the worst result. */
export function AllProofs({ of: items, covers }: Coverage & { of: readonly Checkable[] }) {
  return <ProofsNote found={useProofs(items)} wanted={items.length} covers={covers} />;
}

interface Props extends Coverage {
  readonly found: readonly ProofState[];
  /** The number of results once all checks have finished. */
  readonly wanted: number;
}

/** The same indicator, for a page that runs the checks itself. */
export function ProofsNote({ found, wanted, covers }: Props) {
  const [isOpen, setOpen] = useState(false);
  if (wanted === 0) return null;
  const say = words();
  const all = count(wanted);
  const done = found.filter(({ state }) => state !== "checking");
  const differing = done.filter(({ state }) => state === "differs").length;
  const unmatched = wanted - done.filter(({ state }) => state === "matches").length;
  const state =
    differing > 0 ? "differs" : done.length < wanted ? "checking" : unmatched > 0 ? "not-checked" : "matches";
  return (
    <div class={`proof proof-${state}`} role="status">
      {state === "differs" && (
        <Banner tone="down" title={say.differs}>
          {say.someDiffer(count(differing), all)} {say.differsWhy}
        </Banner>
      )}
      {state === "checking" ? (
        <p class="loading">{say.checkingAll(count(done.length), all)}</p>
      ) : (
        <details onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary title={state === "matches" ? say.meaning : undefined}>
            {state === "matches" && <MatchBadge />}
            {state === "not-checked" && (
              <Badge tone="warning">{say.someNotChecked(count(unmatched), all)}</Badge>
            )}
            {state === "differs" && say.howChecked}
          </summary>
          {isOpen && <Results found={done} />}
        </details>
      )}
      {state === "matches" && (
        <Scope
          of={done.map((one) => ("checked" in one ? one.checked.position : undefined))}
          covers={covers}
        />
      )}
    </div>
  );
}

const worstFirst = ["differs", "not-checked", "waiting", "matches"];

function Results({ found }: Pick<Props, "found">) {
  const sorted = found.toSorted((a, b) => worstFirst.indexOf(a.state) - worstFirst.indexOf(b.state));
  const { items, pager } = usePaged([...sorted.entries()], 10);
  return (
    <div class="card stack">
      {sorted[0]?.state === "matches" && <p>{words().meaning}</p>}
      {items.map(([index, proof]) => (
        <Result key={index} proof={proof} number={index + 1} />
      ))}
      {pager}
      <Independent />
    </div>
  );
}

function Result({ proof, number }: { proof: ProofState; number: number }) {
  const say = words();
  const trust = () => void trustThisNode().then(() => location.reload());
  if (proof.state === "not-checked") return <NotChecked why={proof.why} trust={trust} />;
  if (!("file" in proof)) return <p>{say.waiting}</p>;
  const kind = wordFor(ledgerWords().kinds, proof.checked.proven?.subject.split("/")[0] ?? "record");
  const title = [
    `${say.numbered(number)} · ${kind} `,
    proof.state === "differs" && <Badge tone="down">{say.differs}</Badge>,
  ];
  return (
    <Disclosure title={title} open={number === 1}>
      <ProofDetails {...proof} />
    </Disclosure>
  );
}
