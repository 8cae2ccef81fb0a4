import { useState } from "preact/hooks";
import type { Subject } from "../api_types.ts";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { ConfirmedButton } from "../components/ConfirmedButton.tsx";
import { isSigningApp } from "../connection.ts";
import { downloadText } from "../download.ts";
import { trustThisNode } from "./check.ts";
import { OtherNode } from "./compare/OtherNode.tsx";
import { detailsOf } from "./details.ts";
import { ProofSteps } from "./ProofSteps.tsx";
import { type Coverage, MatchBadge, Scope } from "./Scope.tsx";
import { valueProof } from "./same.ts";
import { type Checkable, type NotCheckedReason, type ProofState, useProof } from "./use_proof.ts";
import { words } from "./words.ts";

/** Whether what the page shows matches what the voters have signed; opens the steps. */
export function Proof({ covers, ...item }: Coverage & Checkable) {
  const [round, setRound] = useState(0);
  const proof = useProof(item, round);
  const trust = async () => {
    await trustThisNode();
    setRound(round + 1);
  };
  return <ProofNote proof={proof} trust={trust} covers={covers} />;
}

/** The same of a proof that the page has checked itself. */
export function ProofNote(props: Coverage & { readonly proof: ProofState; readonly trust: () => void }) {
  return (
    <div class={`proof proof-${props.proof.state}`} role="status">
      <State {...props} />
    </div>
  );
}

/** For what `GET /v1/subjects/…` has answered, as it came. */
export function SubjectProof({ of, covers }: Coverage & { of: Subject<object> }) {
  return <Proof {...valueProof(of)} covers={covers} />;
}

function State({ proof, trust, covers }: Coverage & { proof: ProofState; trust: () => void }) {
  const say = words();
  switch (proof.state) {
    case "checking":
      return <p class="loading">{say.checking}</p>;
    case "waiting":
      return <Badge tone="pending">{say.waiting}</Badge>;
    case "not-checked":
      return <NotChecked why={proof.why} trust={trust} />;
    case "matches":
      return (
        <>
          <details>
            <summary title={say.meaning}>
              <MatchBadge />
            </summary>
            <div class="card stack">
              <p>{say.meaning}</p>
              <ProofDetails {...proof} />
              <Independent />
            </div>
          </details>
          <Scope of={[proof.checked.position]} covers={covers} />
        </>
      );
    case "differs":
      return (
        <Banner tone="down" title={say.differs}>
          <p>{proof.checked.contradicts ? say.altered : say.differsWhy}</p>
          <details>
            <summary>{say.howChecked}</summary>
            <div class="card stack">
              <ProofDetails {...proof} />
              <Independent />
            </div>
          </details>
        </Banner>
      );
  }
}

export function NotChecked({ why, trust }: { why: NotCheckedReason; trust: () => void }) {
  const say = words();
  return (
    <div class="stack">
      <p>
        <Badge tone="warning">{say.notChecked(say[why])}</Badge>{" "}
        {why === "changed" && (
          <button type="button" onClick={() => location.reload()}>
            {say.reload}
          </button>
        )}
        {why === "otherSigners" && say.otherSignersHow}
      </p>
      {why === "otherSigners" && (
        <ConfirmedButton condition={say.signersConfirmed} onClick={trust}>
          {isSigningApp ? say.replacePolicy : say.trust}
        </ConfirmedButton>
      )}
    </div>
  );
}

export function ProofDetails({ file, checked }: Extract<ProofState, { file: string }>) {
  const say = words();
  const { kind, proven, sale } = checked;
  const about = proven?.subject.replaceAll("/", "-") ?? (sale ? `sale-${sale.event}` : "proof");
  const save = async () => {
    const name = kind === "tlog-proof" ? "entry.tlog-proof" : `${about}.${kind}.json`;
    downloadText(name, "application/json", file);
    const details = proven && (await detailsOf(proven));
    if (details) downloadText(`${name}.details`, "text/plain", details);
  };
  return (
    <>
      <ProofSteps steps={checked.steps} />
      {(kind === "bundle" || kind === "receipt") && <p>{say.doesNotShow[kind]}</p>}
      <button type="button" onClick={save}>
        {say.save}
      </button>
    </>
  );
}

/** The checks that do not rely on this node. */
export function Independent() {
  return (
    <>
      <p>{words().served}</p>
      <OtherNode />
    </>
  );
}
