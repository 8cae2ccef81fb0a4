// Checks the rows against the ledger, and takes them through the stages that the organisation can sign.

import type { Reading } from "circula/internal";
import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { useAddress } from "../../address.ts";
import { count } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Option } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { downloadText } from "../../download.ts";
import { words as transferWords } from "../../draft/transfers/words.ts";
import { words as draftWords } from "../../draft/words.ts";
import { type Language, language as pageLanguage } from "../../language.ts";
import { draftStages, isOwn } from "./batches.ts";
import { importWord, type Kind, sentDigest } from "./definition.ts";
import { OwnerHandover } from "./OwnerHandover.tsx";
import { Payers } from "./Payers.tsx";
import { type PlannedRow, planRows } from "./plan.ts";
import { ProblemTable, StatusTable } from "./RowTables.tsx";
import { handoverText, type InputRow } from "./rows.ts";
import { type Check, StageCycle } from "./StageCycle.tsx";
import { endTask, ownerOf, requestedBodies, type Tracked, trackProducts } from "./sent_rows.ts";
import { isOvertaken, plannedBody } from "./stages.ts";
import { type Assignment, planStatement } from "./statement.ts";
import type { StageRows } from "./Totals.tsx";
import { words } from "./words.ts";

interface Props {
  readonly kind: Kind;
  readonly who: Who;
  readonly input: readonly InputRow[];
  readonly reading: Reading;
  /** Preferred in multilingual values. */
  readonly language: Language;
  readonly headingOf: (column: string) => string;
  readonly onBack?: () => void;
  /** Set if the rows are the portal's list of unmatched money. */
  readonly onListChanged?: () => void;
}

const allFixes = ["shorten", "redact", "links"] as const;

export function Run({ kind, who, input, reading, language, headingOf, onBack, onListChanged }: Props) {
  const say = words();
  const [chosen, setChosen] = useState<Partial<Record<keyof typeof say.options, boolean>>>({});
  const [assignments, setAssignments] = useState<ReadonlyMap<number, Assignment>>(new Map());
  const notes = reading.lines(pageLanguage());
  const fixes = allFixes.filter((fix) => chosen[fix]);
  const { query } = useAddress();
  // The exchange can open the rows too, but only to see their progress.
  const sent = input.every((row) => ownerOf(row) === who.oid) ? sentDigest(query) : undefined;
  const [tracked] = useState<Tracked>(() => new Map());
  const plan = async (job: Check) => {
    const options = { kind, language, fixes, ...(chosen.exact && { exact_numbers: true }) };
    if (kind === "deposits") {
      const statement = await planStatement(options, input, assignments, who, job);
      return { ...statement, statement, isRequested: () => false };
    }
    const { rows, times } = await planRows(options, input, job);
    const requested = sent ? await requestedBodies(who.oid, job.signal) : undefined;
    const isRequested = (row: PlannedRow) => requested?.has(plannedBody(row)) ?? false;
    const stages = await draftStages(
      rows.filter((row) => isOwn(row, who)).filter((row) => !isRequested(row)),
      { ...job, kind, times },
    );
    if (sent) await trackProducts(rows, sent, isRequested, tracked);
    if (sent && stages.length === 0 && rows.every(({ subject }) => subject)) await endTask(sent);
    return { rows, stages, isRequested, statement: undefined };
  };
  const check = async (job: Check) => {
    const first = await plan(job);
    const isStale = first.rows.some(({ step, problems }) =>
      problems.some(({ problem, value }) => problem === "refused" && isOvertaken(step?.stage, value)),
    );
    return isStale ? plan(job) : first;
  };
  const option = (name: keyof typeof chosen) => (
    <Option
      key={name}
      checked={chosen[name] ?? false}
      onChange={(checked) => setChosen({ ...chosen, [name]: checked })}
    >
      {say.options[name]}
    </Option>
  );
  return (
    <StageCycle
      check={check}
      usesInbox={Boolean(sent) || kind === "deposits"}
      settings={JSON.stringify([fixes, chosen.exact ?? false, [...assignments]])}
    >
      {({ rows, isRequested, statement }, { review, again, handedOver }) => {
        const statusOf = (row: PlannedRow) => {
          if (row.problems.length > 0) return "problem";
          if (!row.step) return row.status;
          const isHandedOver = isRequested(row) || (handedOver.size > 0 && handedOver.has(plannedBody(row)));
          return isOwn(row, who) && !isHandedOver ? "ready" : "waiting";
        };
        const statuses = rows.map(statusOf);
        const requested = rows.filter(({ waiting }) => waiting === "requested").length;
        const valid = rows.filter(({ problems }) => problems.length === 0);
        const hasProblems = valid.length < rows.length;
        const offered = allFixes.filter(
          (fix) => chosen[fix] || rows.some(({ problems }) => problems.some((one) => one.fix === fix)),
        );
        const offersExact =
          chosen.exact ||
          rows.some(({ problems }) => problems.some(({ cause }) => cause === "maybe_rounded"));
        const rowsOf = (stage: string): StageRows => {
          const groups = new Map<string, PlannedRow[]>();
          for (const row of rows) {
            const status = statusOf(row);
            const group = status === "ready" && row.step?.stage !== stage ? "other_stage" : status;
            if (!groups.get(group)?.push(row)) groups.set(group, [row]);
          }
          const included = groups.get("ready") ?? [];
          groups.delete("ready");
          return { included, omitted: groups };
        };
        const handOver = () =>
          downloadText(`${kind}.jsonl`, "application/jsonl", handoverText(kind, valid, who.oid));
        return (
          <>
            <Figures>
              {["ready", "waiting", "done", "problem"].map((status) => (
                <Figure
                  key={status}
                  label={importWord("statuses", status)}
                  value={count(statuses.filter((one) => one === status).length)}
                />
              ))}
            </Figures>
            {statement?.unavailable && (
              <Banner tone="warning" title={transferWords().unavailable[statement.unavailable]}>
                {transferWords().notShared}
              </Banner>
            )}
            {requested > 0 && (
              <Banner tone="pending" title={say.requested(count(requested))}>
                {say.requestedHow}
              </Banner>
            )}
            {notes.length > 0 && (
              <Banner tone="info" title={say.howRead}>
                <ul>
                  {notes.map((text) => (
                    <li key={text}>
                      <UserText text={text} most={600} />
                    </li>
                  ))}
                </ul>
              </Banner>
            )}
            <ProblemTable rows={rows} list="problems" headingOf={headingOf} />
            {(hasProblems || offered.length > 0 || offersExact) && (
              <Section>
                {hasProblems && !chosen.skip && <p>{sent ? say.sentRows.correct : say.correct}</p>}
                {offered.map(option)}
                {offersExact && option("exact")}
                {hasProblems && valid.length > 0 && option("skip")}
              </Section>
            )}
            <ProblemTable rows={rows} list="fixed" headingOf={headingOf} />
            {statement && (
              <Payers
                of={statement.unmatched}
                bank={who.oid}
                onAssign={(row, assignment) => setAssignments(new Map(assignments).set(row, assignment))}
                onSaved={onListChanged ?? again}
                isList={Boolean(onListChanged)}
              />
            )}
            {(!hasProblems || chosen.skip) && review(rowsOf)}
            {kind === "products" && who.kinds.includes("exchange") && (
              <OwnerHandover rows={valid} exchange={who.oid} />
            )}
            {sent && statuses.includes("waiting") && (
              <Banner tone="pending">{say.sentRows.othersTurn}</Banner>
            )}
            {!sent && valid.some((row) => row.step && !isOwn(row, who)) && (
              <Banner
                tone="pending"
                title={say.handover}
                actions={
                  <Button icon={Download} onClick={handOver}>
                    {say.handoverFile}
                  </Button>
                }
              >
                {say.handoverHow}
              </Banner>
            )}
            <StatusTable
              rows={rows}
              statusOf={statusOf}
              isProducts={kind === "products"}
              actions={
                <>
                  {onBack && <Button onClick={onBack}>{say.editColumns}</Button>}
                  <Button onClick={again}>{draftWords().recheck}</Button>
                </>
              }
            />
          </>
        );
      }}
    </StageCycle>
  );
}
