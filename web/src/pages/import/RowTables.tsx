// The problems and the status of each row.
import { excerpt, rowList } from "circula/tables";
import type { ComponentChildren } from "preact";
import { EnglishDetail } from "../../components/errors/EnglishDetail.tsx";
import { useExplain } from "../../components/errors/explain.ts";
import { Loading } from "../../components/Loading.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { wordFor } from "../../ledger/words.ts";
import { importWord, type RowProblem } from "./definition.ts";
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

export function ProblemTable({ rows, list, headingOf }: ProblemProps) {
  const say = words();
  const hasRefusal = rows.some((row) => row[list].some(({ problem }) => problem === "refused"));
  const explain = useExplain(hasRefusal);
  if (hasRefusal && !explain) return <Loading />;
  const describe = ({ problem, cause = problem, value, detail, message }: RowProblem) => {
    const shown = ["refused", "too_many"].includes(problem) ? value : excerpt(value);
    const refusal = problem === "refused" ? explain?.({ code: value, detail, message }) : undefined;
    const reason = refusal?.original ? refusal.cause + refusal.remedy : (refusal?.cause ?? detail);
    const text = importWord(list === "fixed" ? "changes" : "problems", cause).replace(
      /\{value\}|\{detail\}/g,
      (name) => (name === "{value}" ? shown : reason),
    );
    const hasRemedy = list === "problems" && cause in say.remedies;
    return {
      text: hasRemedy ? `${text} ${wordFor(say.remedies, cause)}` : text,
      original: refusal?.original ?? "",
    };
  };
  // Rows with the same message share a line.
  const lines = new Map<string, { numbers: number[]; column: string; text: string; original: string }>();
  for (const row of rows) {
    for (const problem of row[list]) {
      const line = { numbers: [row.row], column: problem.column, ...describe(problem) };
      const key = `${line.column} ${line.text} ${line.original}`;
      if (!lines.get(key)?.numbers.push(row.row)) lines.set(key, line);
    }
  }
  const found = [...lines.values()];
  if (found.length === 0) return null;
  const columns: Column<(typeof found)[number]>[] = [
    textColumn(say.row, ({ numbers }) => rowList(numbers, numbers.length)),
    textColumn(say.column, ({ column }) => headingOf(column)),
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
  readonly actions: ComponentChildren;
}

export function StatusTable({ rows, statusOf, actions }: StatusProps) {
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
      importWord("statuses", (statusOf(row) === "waiting" && row.waiting) || statusOf(row)),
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
