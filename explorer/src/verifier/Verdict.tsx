import {
  fingerprint,
  type Member,
  Names,
  type ProofDetails,
  readDetails,
  readRecovery,
  toHex,
  type Verification,
  verify,
} from "circula";
import { useMemo } from "preact/hooks";
import { count } from "../amount.ts";
import { Id } from "../components/Id.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { Named } from "../ledger/Named.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { ProofSteps } from "../proof/ProofSteps.tsx";
import { words as proofWords } from "../proof/words.ts";
import { BundleContent } from "./BundleContent.tsx";
import type { Beside } from "./beside.ts";
import { Changes, DocumentContent } from "./DocumentContent.tsx";
import type { Given } from "./given.ts";
import { ReceiptContent } from "./ReceiptContent.tsx";
import { words } from "./words.ts";

/** What was proven, in sentences; or why nothing was. */
export function Verdict({ given }: { given: Given }) {
  const { proof, policy, earlier, details, founding, recoveries } = given;
  const found = useMemo(() => {
    const accepted = founding ? recoveries.map((text) => readRecovery(founding, text)) : [];
    const options = { earlier, recoveries: accepted, ...(founding && { founding }) };
    return verify(proof?.bytes ?? "", policy?.text ?? "", options);
  }, [proof, policy, earlier, founding, recoveries]);
  const names = (found.kind === "document" && found.facts?.details) || details;
  const beside = useMemo(() => {
    const read = names ? readDetails(names, policy?.text ?? "", { earlier }) : undefined;
    return besideOf(found, read, given);
  }, [found, names, founding]);
  const say = words();
  return (
    <article class={found.verified ? "verdict" : "verdict verdict-bad"}>
      <p class="verdict-word">
        {found.verified ? "✓" : "✗"} {found.verified ? say.verified : say.notVerified}
      </p>
      <Content found={found} beside={beside} />
      {found.verified && found.kind !== "document" && !names && !founding && (
        <p class="quiet">{say.nameless}</p>
      )}
      <Steps found={found} />
    </article>
  );
}

function besideOf(found: Verification, details: ProofDetails | undefined, { founding }: Given): Beside {
  const names = new Names();
  if (founding) names.addGenesis(founding.genesis);
  for (const facts of details?.subjects.values() ?? []) names.add(facts);
  const proven = found.kind === "document" ? (found.facts?.proven ?? []) : [found.facts];
  for (const facts of proven) if (facts && "subject" in facts) names.add(facts);
  return { names, timeOf: (entry) => details?.timesMs.get(entry) };
}

function Content({ found, beside }: { found: Verification; beside: Beside }) {
  const say = words();
  if (found.kind === "document") {
    if (found.facts) return <DocumentContent facts={found.facts} beside={beside} />;
    if (found.changes) return <Changes of={found.changes} />;
  }
  if (found.kind === "bundle" && found.facts) return <BundleContent facts={found.facts} beside={beside} />;
  if (found.kind === "receipt" && found.facts) return <ReceiptContent facts={found.facts} beside={beside} />;
  if ((found.kind === "checkpoint" || found.kind === "tlog-proof") && found.facts)
    return <h1>{say.log(count(found.facts.checkpoint.checkpoint.size))}</h1>;
  if (found.kind === "evidence" && found.facts)
    return <h1>{say.evidence(found.facts.signers.map(({ node_id }) => node_id).join(", "))}</h1>;
  if (found.kind === "voters" && found.facts) return <Voters of={found.facts.voters.now} beside={beside} />;
  const last = found.steps.at(-1);
  const reason = say.reasons[found.reason ?? "other"];
  const isOther = found.reason === "other" || found.reason === "too_large";
  return (
    <>
      <h1>{reason.what}</h1>
      {!isOther && <p>{reason.help}</p>}
      {last && (
        <p lang="en">
          {wordFor(proofWords().steps, last.name)}: {last.text}
        </p>
      )}
      {isOther && <p lang="en">{found.advice}</p>}
    </>
  );
}

function Voters({ of, beside: { names } }: { of: readonly Member[]; beside: Beside }) {
  const say = words();
  const columns: Column<Member>[] = [
    { title: say.node, show: ({ node_id }) => node_id, csv: ({ node_id }) => String(node_id) },
    {
      title: say.organisation,
      show: ({ oid }) => <Named id={oid} names={names} />,
      csv: ({ oid }) => names.nameOf(oid) ?? oid,
    },
  ];
  return (
    <>
      <h1>{say.voters(of.length)}</h1>
      <Table caption={say.node} columns={columns} rows={of} file="voters" />
    </>
  );
}

function Steps({ found }: { found: Verification }) {
  const say = words();
  return (
    <section class="how">
      {found.verified && (
        <>
          <h2>{say.shows}</h2>
          <p lang="en">{found.shows}</p>
          <p lang="en">{found.doesNotShow}</p>
        </>
      )}
      <details>
        <summary>{say.howChecked}</summary>
        <ProofSteps steps={found.steps} />
        <Hashes found={found} />
      </details>
    </section>
  );
}

/** What two people who hold the same proof can read to each other. */
function Hashes({ found }: { found: Verification }) {
  const say = words();
  const { facts } = found;
  if (!facts || !("checkpoint" in facts)) return null;
  const { checkpoint } = facts.checkpoint;
  const rows: [string, string][] = [
    [say.size, String(checkpoint.size)],
    [say.root, toHex(checkpoint.root)],
  ];
  if ("block" in facts) {
    rows.push([say.blockHash, toHex(facts.block.block_hash)], [say.stateRoot, toHex(facts.block.state_root)]);
    if (facts.value) rows.push([say.historyRoot, toHex(facts.value.history_root)]);
  }
  if ("chainId" in facts) {
    rows.unshift([say.fingerprint, fingerprint(facts.chainId)]);
    rows.push([ledgerWords().kinds.record, toHex(facts.entry.record_id)]);
  }
  return (
    <dl class="facts">
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value.length > 40 ? <Id value={value} /> : value}</dd>
        </div>
      ))}
    </dl>
  );
}
