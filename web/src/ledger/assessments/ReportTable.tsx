import type { ComponentChildren } from "preact";
import { money, share } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserNote } from "../../components/UserText.tsx";
import { type AttestationFields, revocationAddress } from "../attestation_forms.ts";
import { dayColumn, organisationColumn, titleColumn } from "../columns.tsx";
import { Organisation } from "../NameLinks.tsx";
import { objectAddress } from "../subject_address.ts";
import { wordFor } from "../words.ts";
import { attestedId, dimensions, type Report, scoresOf, statusOf } from "./reports.ts";
import { Standard } from "./Standard.tsx";
import { words } from "./words.ts";

const tones = { valid: "valid", expired: "warning", revoked: "down", replaced: "inactive" } as const;

export function ReportStatus({ report, nowMs }: { report: Report; nowMs: number }) {
  const status = statusOf(report, nowMs);
  const { reason } = report.fields;
  return (
    <>
      <Badge tone={tones[status]}>{words().statuses[status]}</Badge>
      {report.isUnverified && <Badge tone="warning">{words().unverified}</Badge>}
      <UserNote text={reason} />
    </>
  );
}

function result(fields: AttestationFields): ComponentChildren {
  const { kind, scope = {}, valuation, conformity } = fields;
  const say = words();
  if (kind === "quality")
    return dimensions
      .map((name, index) => `${say.scores[name]} ${share(scoresOf(fields)[index] ?? 0)}`)
      .join(" · ");
  if (kind === "credential") return wordFor(say.kinds, scope.activity);
  if (scope.standard)
    return [
      <Standard code={scope.standard} />,
      conformity?.level ? <p>{say.level(conformity.level)}</p> : null,
    ];
  if (!valuation)
    return kind === "compliance" || kind === "deidentification" ? say.passed : scope.year || "—";
  const amount = (minor = "0") => money(minor, valuation.currency ?? "");
  return (
    <>
      {amount(valuation.value_minor)}
      {Number(valuation.high_minor) > 0 && (
        <p class="quiet">{`${amount(valuation.low_minor)} – ${amount(valuation.high_minor)}`}</p>
      )}
      <p class="quiet">
        {say.client}
        <Organisation oid={scope.client ?? ""} />
      </p>
    </>
  );
}

function objectColumn(title: string): Column<Report> {
  const of = ({ fields }: Report) =>
    (fields.scope?.subject ? titleColumn : organisationColumn)(title, attestedId);
  return { title, show: (row) => of(row).show(row), text: (row) => of(row).text?.(row) ?? "" };
}

interface Props {
  readonly caption: string;
  readonly rows: readonly Report[];
  readonly nowMs: number;
  /** The column that all rows have in common. */
  readonly omit?: "object" | "issuer";
  /** Adds Revoke links to the attestations that this organisation issued. */
  readonly reader?: string | undefined;
  /** Without it, a table with no rows is hidden. */
  readonly empty?: ComponentChildren;
}

export function ReportTable({ caption, rows, nowMs, omit, reader, empty }: Props) {
  if (rows.length === 0 && !empty) return null;
  const say = words();
  const type = ({ fields }: Report) => wordFor(say.kinds, fields.kind);
  const columns: (Column<Report> | false)[] = [
    omit !== "object" && objectColumn(say.concerns),
    {
      title: say.type,
      show: (row) => [
        <a href={objectAddress(row.subject)}>{type(row)}</a>,
        row.fields.scope?.version ? <p class="quiet">{say.version(row.fields.scope.version)}</p> : null,
      ],
      text: type,
    },
    {
      title: say.details,
      show: ({ fields }) => [result(fields), <UserNote text={fields.note} />],
    },
    omit !== "issuer" && organisationColumn(say.issuer, ({ fields }) => fields.issuer),
    dayColumn(say.from, ({ fields }) => Number(fields.from_s) * 1000),
    dayColumn(say.validUntil, ({ fields }) => Number(fields.to_s) * 1000 - 1),
    {
      title: say.status,
      show: (row) => [
        <ReportStatus report={row} nowMs={nowMs} />,
        row.fields.issuer === reader && statusOf(row, nowMs) === "valid" && (
          <p>
            <a href={revocationAddress(row.fields)}>{say.revoke}</a>
          </p>
        ),
      ],
      text: (row) => say.statuses[statusOf(row, nowMs)],
    },
  ];
  return (
    <>
      <Table
        caption={caption}
        columns={columns.filter((column) => column !== false)}
        rows={rows}
        empty={empty}
      />
      {rows.some(({ fields }) => fields.scope?.standard) && <p class="quiet">{say.unofficial}</p>}
    </>
  );
}
