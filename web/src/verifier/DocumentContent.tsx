import type { ChangedPassage, DocumentFacts } from "circula";
import { count } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { AssetTables } from "../ledger/asset_report/AssetTables.tsx";
import { words as assetWords } from "../ledger/asset_report/words.ts";
import { ReportTables } from "../ledger/operation/ReportTables.tsx";
import { words as operationWords } from "../ledger/operation/words.ts";
import { BundleContent } from "./BundleContent.tsx";
import type { Beside } from "./beside.ts";
import { Finding } from "./Finding.tsx";
import { ReceiptContent } from "./ReceiptContent.tsx";
import { StoryContent } from "./StoryContent.tsx";
import { words } from "./words.ts";

/** The proofs inside a document. */
export function DocumentContent({ facts, beside }: { facts: DocumentFacts; beside: Beside }) {
  const say = words();
  if (facts.story) return <StoryContent story={facts.story} />;
  if (facts.assets) {
    const { holder, holder_name } = facts.assets;
    return (
      <section class="stack">
        <Finding title={assetWords().report} claim={[<UserText text={holder_name} />, ` (${holder})`]} />
        <AssetTables report={facts.assets} />
      </section>
    );
  }
  if (facts.operation)
    return (
      <section class="stack">
        <Finding
          title={operationWords().report(facts.operation.year)}
          claim={[<UserText text={facts.operation.operator.name} />, ` (${facts.operation.operator.id})`]}
        />
        <ReportTables report={facts.operation} />
      </section>
    );
  const isAudit = facts.report !== undefined;
  return (
    <>
      {isAudit && (
        <Banner tone="warning" title={say.audit}>
          {say.auditHow}
        </Banner>
      )}
      {facts.proven.map((one) => (
        <section class="stack">
          {"subject" in one ? (
            <BundleContent facts={one} beside={beside} />
          ) : "effects" in one ? (
            <ReceiptContent facts={one} beside={beside} />
          ) : (
            <Finding title={say.titles.checkpoint} claim={say.log(count(one.checkpoint.checkpoint.size))} />
          )}
        </section>
      ))}
    </>
  );
}

/** The altered passages of a document. */
export function Changes({ of }: { of: readonly ChangedPassage[] }) {
  const say = words();
  const shown = (text: string) => (text ? <UserText text={text} most={200} /> : say.none);
  return (
    <Table
      caption={say.passages}
      columns={[
        { title: say.said, show: ({ said }) => shown(said) },
        { title: say.proven, show: (passage) => shown(passage.shown) },
      ]}
      rows={of}
    />
  );
}
