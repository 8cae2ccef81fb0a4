import { type Consequence, consequenceSummary, type DryRun } from "circula";
import { Banner } from "../components/Banner.tsx";
import { Facts } from "../components/Facts.tsx";
import { language } from "../language.ts";
import { Organisation, TitleName } from "../ledger/NameLinks.tsx";
import { Value } from "./review/Summary.tsx";
import { words } from "./words.ts";

const consequencesIn = (forecast: DryRun["records"]): Consequence[] =>
  forecast.flatMap(({ consequences = [] }) => consequences);

/** An arbitrating exchange gets a warning, but is not a value that the signer could have mistyped. */
export const hasUnusualValue = (forecast: DryRun["records"]) =>
  consequencesIn(forecast).some(({ kind, code }) => kind === "unusual" && code !== "host_is_forum");

/** The last second before a deadline decides the matter, or infinity. */
export function deadlineMs(forecast: DryRun["records"]): number {
  const deadlines = consequencesIn(forecast).flatMap(({ kind, values }) => {
    const { due_s, otherwise, overdue }: { due_s?: string; otherwise?: string; overdue?: boolean } = values;
    return kind === "deadline" && otherwise && !overdue ? (Number(due_s) - 1) * 1000 : [];
  });
  return Math.min(...deadlines);
}

/** What a record would do, according to the node's dry run. */
export function Consequences({
  outcome,
  only,
}: {
  outcome: DryRun["records"][number];
  only?: "warnings" | "effects" | undefined;
}) {
  const reported = consequencesIn([outcome]).filter(
    ({ kind }) => !only || (kind === "unusual") === (only === "warnings"),
  );
  // A purchase's review has one amount, which is in its summary.
  const isPurchase = reported.some(({ code }) => code === "purchase");
  const all = reported.flatMap((one) => {
    if (isPurchase && one.kind === "money") return [];
    const summary = consequenceSummary(one, { language: language() });
    return summary ? { ...summary, kind: one.kind } : [];
  });
  const linesOf = (kind: string) =>
    all
      .filter((one) => one.kind === kind)
      .map(({ line }) => (
        <p>
          {line.map((part) => {
            if (typeof part === "string") return part;
            if (part.kind === "organisation") return <Organisation oid={part.value} />;
            if (part.kind === "object") return <TitleName id={part.value} />;
            return <Value {...part} state={() => undefined} />;
          })}
        </p>
      ));
  const labels = new Map(all.map(({ kind, label }) => [kind, label]));
  const isUnusual = labels.delete("unusual");
  return (
    <>
      {isUnusual && (
        <Banner tone="warning" title={words().unusual}>
          {linesOf("unusual")}
        </Banner>
      )}
      {labels.size > 0 && (
        <div class="consequences">
          <p class="quiet">{words().consequences}</p>
          <Facts rows={Array.from(labels, ([kind, label]) => [label, linesOf(kind)])} />
        </div>
      )}
    </>
  );
}
