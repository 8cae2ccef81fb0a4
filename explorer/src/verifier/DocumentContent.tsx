import type { ChangedPassage, DocumentFacts } from "circula";
import { count } from "../amount.ts";
import { Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { BundleContent } from "./BundleContent.tsx";
import type { Beside } from "./beside.ts";
import { ReceiptContent } from "./ReceiptContent.tsx";
import { words } from "./words.ts";

/** A page that somebody was mailed, and each proof inside it. */
export function DocumentContent({ facts, beside }: { facts: DocumentFacts; beside: Beside }) {
  const say = words();
  const isAudit = facts.report !== undefined;
  return (
    <>
      <h1>{isAudit ? say.audit : say.document}</h1>
      <p>{isAudit ? say.auditHow : say.documentHow}</p>
      {facts.proven.map((one) => (
        <section class="document-part">
          {"subject" in one ? (
            <BundleContent facts={one} beside={beside} />
          ) : "effects" in one ? (
            <ReceiptContent facts={one} beside={beside} />
          ) : (
            <h1>{say.log(count(one.checkpoint.checkpoint.size))}</h1>
          )}
        </section>
      ))}
    </>
  );
}

/** What it says in place of what is proven. */
export function Changes({ of }: { of: readonly ChangedPassage[] }) {
  const say = words();
  const shown = (text: string) => (text ? <UserText text={text} most={200} /> : say.nothingThere);
  return (
    <>
      <h1>{say.reasons.changed.what}</h1>
      <p>{say.reasons.changed.help}</p>
      <Table
        caption={say.passages}
        columns={[
          { title: say.said, show: ({ said }) => shown(said) },
          { title: say.proven, show: (passage) => shown(passage.shown) },
        ]}
        rows={of}
      />
    </>
  );
}
