import { share } from "../../amount.ts";
import { Facts } from "../../components/Facts.tsx";
import { Grid, Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { day, lastValid } from "../../time.ts";
import { Organisation } from "../NameLinks.tsx";
import { ReportStatus, ReportTable } from "./ReportTable.tsx";
import { type Attestation, dimensions, earlierReports, type Report, scoresOf } from "./reports.ts";
import { Standard } from "./Standard.tsx";
import { words } from "./words.ts";

interface Props {
  readonly attestations: readonly Attestation[];
  /** The displayed version of a product; 0 for an asset. */
  readonly version: number;
  readonly claimed?: readonly string[];
  readonly nowMs: number;
  readonly reader: string | undefined;
}

export default function TitleAssessments({ attestations, version, claimed = [], nowMs, reader }: Props) {
  const say = words();
  const applies = ({ fields }: Report) => (fields.scope?.version || version) === version;
  const current = (...kinds: string[]) =>
    attestations.filter((one) => applies(one) && kinds.includes(one.fields.kind ?? ""));
  const earlier = attestations.flatMap((one) => [...(applies(one) ? [] : [one]), ...earlierReports(one)]);
  const common = { nowMs, reader, omit: "object" } as const;
  return (
    <>
      {current("quality").map((report) => (
        <Quality report={report} nowMs={nowMs} />
      ))}
      <ReportTable caption={say.reviews} rows={current("compliance", "deidentification")} {...common} />
      <ReportTable caption={say.attested} rows={current("conformity")} {...common} />
      {claimed.length > 0 && (
        <Section title={say.claimed}>
          <ul>
            {claimed.map((code) => (
              <li key={code}>
                <Standard code={code} />
              </li>
            ))}
          </ul>
          <p class="quiet">
            {say.claimedHint} {say.unofficial}
          </p>
        </Section>
      )}
      <ReportTable caption={say.valuations} rows={current("valuation")} {...common} />
      {current("valuation").length > 0 && <p class="quiet">{say.valuationHint}</p>}
      <ReportTable caption={say.earlier} rows={earlier} {...common} />
    </>
  );
}

function Quality({ report, nowMs }: { report: Report; nowMs: number }) {
  const say = words();
  const { issuer = "", from_s, to_s = "0", note } = report.fields;
  const scores = scoresOf(report.fields);
  return (
    <Section title={say.kinds.quality}>
      <Grid>
        <Facts
          rows={[
            [say.status, <ReportStatus report={report} nowMs={nowMs} />],
            [say.assessor, <Organisation oid={issuer} />],
            [say.from, day(Number(from_s) * 1000)],
            [say.validUntil, lastValid(to_s)],
            [say.note, note && <UserText text={note} />],
          ]}
        />
        <Facts rows={dimensions.map((name, index) => [say.scores[name], share(scores[index] ?? 0)])} />
      </Grid>
    </Section>
  );
}
