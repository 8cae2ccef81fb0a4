import { Plus } from "lucide-preact";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { ReportStatus } from "../../ledger/assessments/ReportTable.tsx";
import { statusOf } from "../../ledger/assessments/reports.ts";
import { words as reportWords } from "../../ledger/assessments/words.ts";
import type { AttestationFields } from "../../ledger/attestation_forms.ts";
import { dayColumn, organisationColumn, titleColumn } from "../../ledger/columns.tsx";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedTo } from "../../ledger/queries.ts";
import { words as shared } from "../../ledger/security/words.ts";
import { objectAddress } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../oversight/security_words.ts";

type Filing = RelatedSubject<AttestationFields>;

/** Erasures appear under completed duties. */
const kinds = ["basis", "risk", "yearly_risk", "export"];

async function load(oid: string, signal: AbortSignal): Promise<Filing[]> {
  const all = await relatedTo<AttestationFields>(`org/${oid}`, ["filing"], signal);
  return all.filter(({ fields }) => kinds.includes(fields.kind));
}

const kindOf = ({ fields }: Filing) => optionLabel("kind", fields.kind);

function claimOf({ fields: { basis, export: exported, scope } }: Filing): string {
  const persons = Number((basis ?? exported)?.persons);
  return [
    basis?.ground && optionLabel("basis.ground", basis.ground),
    exported?.route && optionLabel("route", exported.route),
    persons && words().personCount(count(persons)),
    scope?.year,
  ]
    .filter(Boolean)
    .join(" · ");
}

/** The filings that name an organisation, as provider, recipient or assessor. */
export function Filings({ of, isOwn, nowMs }: { of: string; isOwn: boolean; nowMs: number }) {
  const say = words();
  const columns: Column<Filing>[] = [
    {
      title: say.filing,
      show: (filing) => (
        <>
          <a href={objectAddress(filing.subject)}>{kindOf(filing)}</a>
          <div class="quiet">{claimOf(filing)}</div>
        </>
      ),
      csv: (filing) => `${kindOf(filing)} ${claimOf(filing)}`.trim(),
    },
    titleColumn(shared().data, ({ fields }) => fields.scope?.subject),
    { ...organisationColumn<Filing>(say.issuer, ({ fields }) => fields.issuer), isMinor: true },
    organisationColumn(shared().recipient, ({ fields }) => fields.scope?.recipient),
    dayColumn(say.validUntil, ({ fields }) => Number(fields.to_s) * 1000 - 1),
    {
      title: shared().status,
      show: (filing) => <ReportStatus report={filing} nowMs={nowMs} />,
      csv: (filing) => reportWords().statuses[statusOf(filing, nowMs)],
    },
  ];
  return (
    <>
      <LoadedTable
        of={useLoaded((signal) => load(of, signal), [of])}
        caption={[say.tabs.filings, !isOwn && [" · ", <Organisation oid={of} />]]}
        columns={columns}
        file="security-filings"
        empty={say.noFilings}
      />
      {isOwn && (
        <div class="actions">
          {kinds.map((kind) => (
            <Button icon={Plus} href={to("new", `attest ${kind.replace("_", "-")}`)}>
              {optionLabel("kind", kind)}
            </Button>
          ))}
        </div>
      )}
    </>
  );
}
