import { fingerprint, type Member, toHex, type Verification } from "circula";
import { Names, type ProofDetails, positionOf, readDetails } from "circula/internal";
import { useMemo } from "preact/hooks";
import { count } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { EnglishDetail } from "../components/errors/EnglishDetail.tsx";
import { Facts } from "../components/Facts.tsx";
import { Id } from "../components/Id.tsx";
import { Disclosure, Section } from "../components/Layout.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { Named } from "../ledger/Named.tsx";
import { words as ledgerWords } from "../ledger/words.ts";
import { checkpointHeading } from "../proof/checkpoint_heading.ts";
import { ProofSteps } from "../proof/ProofSteps.tsx";
import { BundleContent } from "./BundleContent.tsx";
import type { Beside } from "./beside.ts";
import { Changes, DocumentContent } from "./DocumentContent.tsx";
import { Finding } from "./Finding.tsx";
import type { Given } from "./given.ts";
import { ReceiptContent } from "./ReceiptContent.tsx";
import { words } from "./words.ts";

/** The result of verifying one proof or document. */
export function Verdict({ found, given }: { found: Verification; given: Given }) {
  const { policy, earlier, details, founding } = given;
  const names = (found.kind === "document" && found.facts?.details) || details;
  const beside = useMemo(() => {
    const read = names ? readDetails(names, policy ?? "", { earlier }) : undefined;
    return besideOf(found, read, given);
  }, [found, names, founding]);
  const say = words();
  return (
    <>
      {found.verified ? (
        <Banner tone="valid" title={say.verified}>
          <p>
            <b>{checkpointHeading(proofsIn(found).map(positionOf))}</b>
          </p>
          <p>{found.kind === "document" ? say.documentIntact : say.proofValid}</p>
          {found.policyUntil !== undefined && <p>{say.byEarlierPolicy}</p>}
        </Banner>
      ) : (
        <Failure found={found} />
      )}
      <Content found={found} beside={beside} />
      {found.verified && found.kind !== "document" && !names && !founding && (
        <p class="quiet">{say.nameless}</p>
      )}
      <Steps found={found} />
    </>
  );
}

const proofsIn = (found: Verification) =>
  found.kind === "document" ? (found.facts?.proven ?? []) : [found.facts];

function besideOf(found: Verification, details: ProofDetails | undefined, { founding }: Given): Beside {
  const names = new Names();
  if (founding) names.addGenesis(founding.genesis);
  for (const facts of details?.subjects.values() ?? []) names.add(facts);
  for (const facts of proofsIn(found)) if (facts && "subject" in facts) names.add(facts);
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
    return (
      <Finding title={say.titles.checkpoint} claim={say.log(count(found.facts.checkpoint.checkpoint.size))} />
    );
  if (found.kind === "evidence" && found.facts)
    return (
      <Finding
        title={say.titles.evidence}
        claim={say.evidence(found.facts.signers.map(({ node_id }) => node_id).join(", "))}
      >
        <EnglishDetail text={found.shows} />
      </Finding>
    );
  if (found.kind === "voters" && found.facts) return <Voters of={found.facts.voters.now} beside={beside} />;
  return null;
}

function Failure({ found }: { found: Verification }) {
  const say = words();
  const reason = say.reasons[found.reason ?? "other"];
  return (
    <Banner tone="down" title={say.notVerified}>
      <p class="finding">{reason.what}</p>
      <p>{reason.help}</p>
      {(found.reason === "other" || found.reason === "too_large") && <EnglishDetail text={found.advice} />}
    </Banner>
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
      <Finding title={say.titles.voters} claim={say.voters(of.length)} />
      <Table caption={say.node} columns={columns} rows={of} file="voters" />
    </>
  );
}

/** The kinds of proof in a verified file. */
function scopesOf(found: Verification) {
  if (!found.verified || found.kind === "unknown") return [];
  if (found.kind !== "document") return [found.kind === "tlog-proof" ? ("checkpoint" as const) : found.kind];
  const kinds = found.facts?.proven.map((one) =>
    "subject" in one ? "bundle" : "effects" in one ? "receipt" : "checkpoint",
  );
  return [...new Set(kinds)];
}

function Steps({ found }: { found: Verification }) {
  const say = words();
  return (
    <Section title={found.verified && say.scope}>
      {scopesOf(found).map((kind) => (
        <Facts
          key={kind}
          rows={[
            [say.proves, say.scopes[kind].proves],
            [say.omits, say.scopes[kind].omits],
          ]}
        />
      ))}
      <Disclosure title={say.howChecked}>
        <Facts
          rows={[
            [
              say.original,
              found.verified && (
                <span lang="en">
                  {found.shows} {found.doesNotShow}
                </span>
              ),
            ],
          ]}
        />
        <ProofSteps steps={found.steps} />
        <Hashes found={found} />
      </Disclosure>
    </Section>
  );
}

/** For comparison with another copy of the proof. */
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
    rows.unshift([say.ledgerFingerprint, fingerprint(facts.chainId)]);
    rows.push([ledgerWords().kinds.record, toHex(facts.entry.record_id)]);
  }
  return (
    <Facts rows={rows.map(([name, value]) => [name, value.length > 40 ? <Id value={value} /> : value])} />
  );
}
