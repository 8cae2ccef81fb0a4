import { count } from "../amount.ts";
import type { ProofState } from "./use_proof.ts";
import { type Checkable, useProofs } from "./use_proofs.ts";
import { words } from "./words.ts";

/** Whether everything that a table shows matches what the voters have signed. */
export function AllProofs({ of: items }: { of: readonly Checkable[] }) {
  return <ProofsNote found={useProofs(items)} wanted={items.length} />;
}

interface Props {
  readonly found: readonly ProofState[];
  /** How many there will be. */
  readonly wanted: number;
}

/** The same for a page that needs the proofs itself. */
export function ProofsNote({ found, wanted }: Props) {
  const say = words();
  const all = count(wanted);
  const having = (state: string) => found.filter((one) => one.state === state).length;
  const differ = having("differs");
  const isDone = found.length === wanted;
  if (wanted === 0) return null;
  return (
    <div class={differ > 0 ? "proof proof-differs" : "proof"} role="status">
      {differ > 0 ? (
        <p>{say.someDiffer(count(differ), all)}</p>
      ) : !isDone ? (
        <p class="loading">{say.checkingAll(count(found.length), all)}</p>
      ) : having("matches") === wanted ? (
        <p>{say.allMatch(all)}</p>
      ) : (
        <p>{say.someNotChecked(count(wanted - having("matches")), all)}</p>
      )}
    </div>
  );
}
