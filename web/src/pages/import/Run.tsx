// Checks the rows against the ledger, and takes them through the stages that the organisation can sign.

import { toHex } from "circula";
import type { Reading } from "circula/internal";
import { fromBase64Url } from "circula/internal";
import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Option } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { downloadText } from "../../download.ts";
import { words as draftWords } from "../../draft/words.ts";
import { type Language, language as pageLanguage } from "../../language.ts";
import { draftStages, isOwn } from "./batches.ts";
import { importWord, type Kind } from "./definition.ts";
import { type PlannedRow, planRows } from "./plan.ts";
import { ProblemTable, StatusTable } from "./RowTables.tsx";
import { handoverText, type InputRow } from "./rows.ts";
import { type Check, StageCycle } from "./StageCycle.tsx";
import { isOvertaken } from "./stages.ts";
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
  readonly onBack: () => void;
}

const allFixes = ["shorten", "redact", "links"] as const;

export function Run({ kind, who, input, reading, language, headingOf, onBack }: Props) {
  const say = words();
  const [chosen, setChosen] = useState<Partial<Record<keyof typeof say.options, boolean>>>({});
  const notes = reading.lines(pageLanguage());
  const fixes = allFixes.filter((fix) => chosen[fix]);
  const plan = async (job: Check) => {
    const { rows, times } = await planRows(
      { kind, language, fixes, ...(chosen.exact && { exact_numbers: true }) },
      input,
      job,
    );
    return {
      rows,
      stages: await draftStages(
        rows.filter((row) => isOwn(row, who)),
        { ...job, kind, times },
      ),
    };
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
    <StageCycle check={check} settings={[...fixes, chosen.exact ?? false].join()}>
      {({ rows }, { review, again, handedOver }) => {
        const statusOf = (row: PlannedRow) => {
          if (row.problems.length > 0) return "problem";
          if (!row.step) return row.status;
          const isHandedOver =
            handedOver.size > 0 && handedOver.has(toHex(fromBase64Url(row.step.body) ?? new Uint8Array()));
          return isOwn(row, who) && !isHandedOver ? "ready" : "waiting";
        };
        const statuses = rows.map(statusOf);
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
                {hasProblems && !chosen.skip && <p>{say.correct}</p>}
                {offered.map(option)}
                {offersExact && option("exact")}
                {hasProblems && valid.length > 0 && option("skip")}
              </Section>
            )}
            <ProblemTable rows={rows} list="fixed" headingOf={headingOf} />
            {(!hasProblems || chosen.skip) && review(rowsOf)}
            {valid.some((row) => row.step && !isOwn(row, who)) && (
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
              actions={
                <>
                  <Button onClick={onBack}>{say.editColumns}</Button>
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
