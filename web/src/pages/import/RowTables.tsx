// The problems and the status of each row.
import { excerpt, excerpts, rowList } from "circula/internal";
import type { ComponentChildren } from "preact";
import { EnglishDetail } from "../../components/errors/EnglishDetail.tsx";
import { useExplain } from "../../components/errors/explain.ts";
import { outcomeOf } from "../../components/errors/outcome.ts";
import { Loading } from "../../components/Loading.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { wordFor } from "../../ledger/words.ts";
import { importWord, limits, type RowProblem } from "./definition.ts";
import type { PlannedRow } from "./plan.ts";
import { words } from "./words.ts";

const textColumn = <Row,>(title: string, csv: (row: Row) => string): Column<Row> => ({
  title,
  csv,
  show: (row) => <UserText text={csv(row)} most={600} />,
});

interface ProblemProps {
  readonly rows: readonly PlannedRow[];
  readonly list: "problems" | "fixed";
  readonly headingOf: (column: string) => string;
}

interface Line {
  readonly numbers: number[];
  readonly problem: RowProblem;
  readonly text: string;
  readonly original: string;
}

/** Each organisation keeps its line, because somebody has to contact it. */
function joined(lines: Line[]): Line[] {
  const [first, ...others] = lines;
  if (!first || lines.length <= limits.messages_per_cause) return lines;
  if (["not_member", "unknown_owner"].includes(first.problem.problem)) return lines;
  const numbers = lines.flatMap((line) => line.numbers).sort((a, b) => a - b);
  const values = excerpts(others.flatMap(({ problem }) => problem.value || []));
  return [{ ...first, numbers, text: `${first.text} ${words().otherValues(others.length, values)}` }];
}

export function ProblemTable({ rows, list, headingOf }: ProblemProps) {
  const say = words();
  const hasRefusal = rows.some((row) => row[list].some(({ problem }) => problem === "refused"));
  const explain = useExplain(hasRefusal);
  if (hasRefusal && !explain) return <Loading />;
  const describe = ({ problem, cause = problem, value, detail, message }: RowProblem, row: PlannedRow) => {
    const quoted =
      problem === "refused"
        ? `“${outcomeOf(value)?.[language()] ?? value}”`
        : problem === "too_many"
          ? value
          : excerpt(value);
    const shown = problem === "not_member" && detail ? `${quoted} (${detail})` : quoted;
    const refusal = problem === "refused" ? explain?.({ code: value, detail, message }) : undefined;
    const reason = refusal?.original ? refusal.cause + refusal.remedy : (refusal?.cause ?? detail);
    const id = row.subject?.split("/").at(-1);
    const named = reason.replace(/(pd-\w+)@\d+/, (version, product) =>
      product === id ? excerpt(row.label) : version,
    );
    const text = importWord(list === "fixed" ? "changes" : "problems", cause).replace(
      /\{value\}|\{detail\}/g,
      (name) => (name === "{value}" ? shown : named),
    );
    const hasRemedy = list === "problems" && cause in say.remedies;
    return {
      text: hasRemedy ? `${text} ${wordFor(say.remedies, cause)}` : text,
      original: refusal?.original ?? "",
    };
  };
  // Rows with the same message share a line, and so do many messages with one cause.
  const causes = new Map<string, Map<string, Line>>();
  for (const row of rows) {
    for (const problem of row[list]) {
      const cause = [
        problem.column,
        problem.problem,
        problem.cause,
        problem.problem === "refused" && problem.value,
      ].join();
      const lines = causes.get(cause) ?? new Map<string, Line>();
      const line = { numbers: [row.row], problem, ...describe(problem, row) };
      if (!lines.get(line.text + line.original)?.numbers.push(row.row))
        lines.set(line.text + line.original, line);
      causes.set(cause, lines);
    }
  }
  const found = [...causes.values()].flatMap((lines) => joined([...lines.values()]));
  if (found.length === 0) return null;
  const columns: Column<Line>[] = [
    {
      title: say.row,
      show: ({ numbers }) => rowList(numbers),
      csv: ({ numbers }) => rowList(numbers, numbers.length),
    },
    textColumn(say.column, ({ problem }) => headingOf(problem.column)),
    {
      title: say.details,
      show: ({ text, original }) => [<UserText text={text} most={600} />, <EnglishDetail text={original} />],
      csv: ({ text, original }) => (original ? `${text} (${original})` : text),
    },
  ];
  return <Table caption={say[list]} file={`import-${list}`} rows={found} pageSize={10} columns={columns} />;
}

interface StatusProps {
  readonly rows: readonly PlannedRow[];
  readonly statusOf: (row: PlannedRow) => string;
  readonly isProducts: boolean;
  readonly actions: ComponentChildren;
}

export function StatusTable({ rows, statusOf, isProducts, actions }: StatusProps) {
  const say = words();
  const name = ({ label, subject }: PlannedRow) =>
    subject ? (
      <a href={subjectAddress(subject)} target="_blank" rel="noopener">
        <UserText text={label} most={60} />
      </a>
    ) : (
      <UserText text={label} most={60} />
    );
  const columns: Column<PlannedRow>[] = [
    { title: say.row, figures: true, show: ({ row }) => row, csv: ({ row }) => String(row) },
    { title: say.name, show: name, csv: ({ label }) => label },
    textColumn(say.status, (row) =>
      row.waiting === "owner" && statusOf(row) === "waiting" && isProducts
        ? say.sentRows.status
        : importWord("statuses", (statusOf(row) === "waiting" && row.waiting) || statusOf(row)),
    ),
    textColumn(say.next, ({ step }) => (step ? importWord("stages", step.stage) : "")),
    {
      title: say.responsible,
      show: ({ step }) => step && (step.party ? <Organisation oid={step.party} /> : say.anyRegistrar),
      isMinor: true,
    },
  ];
  return (
    <Table
      caption={say.rows}
      file="import-rows"
      rows={rows}
      rowKey={({ row }) => String(row)}
      pageSize={10}
      columns={columns}
      actions={actions}
    />
  );
}
