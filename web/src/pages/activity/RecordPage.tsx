import { type Code, toHex } from "circula";
import { outcomes } from "circula/internal";
import { type PageProps, signInLink, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Cause } from "../../components/errors/Cause.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { imported, lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { language } from "../../language.ts";
import { recordTypeLabel } from "../../ledger/labels/labels.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { Receipt } from "../../proof/Receipt.tsx";
import { moment } from "../../time.ts";
import { Inclusion } from "./Inclusion.tsx";
import { type FinalRecord, loadRecord, numberIn, useRefreshWhile } from "./load.ts";
import { ActivityLink, BlockLink, entryColumns, NotFound, Outcome } from "./parts.tsx";
import { words } from "./words.ts";

const Effects = lazy(async () => ({ default: (await import("./Effects.tsx")).Effects }));
const People = lazy(() => import("./People.tsx"), { isQuiet: true });

export default function RecordPage({ path: [id = ""], query, who }: PageProps) {
  const index = numberIn(query.get("entry"));
  const page = useLoaded((signal) => loadRecord(id.toLowerCase(), index, Boolean(who), signal), [id, index]);
  useRefreshWhile(page.value?.state === "pending", page);
  const say = words();
  return (
    <Answer of={page}>
      {(found) => {
        switch (found.state) {
          case "final":
            return <Final record={found} reader={who?.oid} />;
          case "envelope":
            return (
              <>
                <PageHeader title={say.envelope} context={<ActivityLink />} />
                <Table caption={say.records} columns={entryColumns()} rows={found.events} />
              </>
            );
          case "pending":
            return (
              <PageHeader
                title={say.record}
                context={<ActivityLink />}
                status={<Badge tone="pending">{say.notFinal}</Badge>}
              >
                {say.notFinalWhy}
              </PageHeader>
            );
          default:
            return <NotFound title={say.noRecord} />;
        }
      }}
    </Answer>
  );
}

function Final({ record, reader }: { record: FinalRecord; reader: string | undefined }) {
  const { entry, block, effects, full } = record;

  const say = words();

  const isInBlock = Number(block.first) <= Number(entry.index) && Number(entry.index) < Number(block.index);
  const isConsistent = isInBlock && (!full || toHex(full.decoded.id) === entry.record);
  return (
    <>
      <PageHeader
        title={recordTypeLabel(entry.type_name ?? String(entry.type))}
        context={[<ActivityLink />, ` / ${say.record}`]}
        status={
          entry.outcome === 0 ? (
            <Badge tone="valid">{say.recordExecuted}</Badge>
          ) : (
            <Outcome of={entry.outcome} />
          )
        }
        actions={full?.receipt && <Receipt id={entry.record} />}
        proof={<Inclusion entries={[entry, block]} isConsistent={isConsistent} covers={say.recordCovers} />}
      />

      {entry.outcome !== 0 && (
        <Banner tone="down" title={outcomes[entry.code as Code]?.[language()] ?? entry.code}>
          {full?.detail && <Cause of={full} />}
        </Banner>
      )}
      <Columns side={<Overview {...record} reader={reader} />}>
        {full ? (
          <Content full={full} />
        ) : (
          <Banner tone="info" actions={!reader && <Button href={signInLink()}>{say.signIn}</Button>}>
            {record.isWithheld ? say.withheld : say.restricted}
          </Banner>
        )}
        {entry.outcome === 0 && <Effects title={full ? say.effects : say.publicEffects} effects={effects} />}
      </Columns>
    </>
  );
}

const loadSummaries = () => imported(import("../../draft/Contents.tsx"));

function Content({ full }: { full: NonNullable<FinalRecord["full"]> }) {
  return (
    <Section title={words().content}>
      <Answer of={useLoaded(loadSummaries, [])} isPart>
        {({ Contents }) => <Contents records={[full.decoded]} />}
      </Answer>
    </Section>
  );
}

function Overview({ entry, block, full, reader = "" }: FinalRecord & { reader: string | undefined }) {
  const say = words();
  const own = full
    ? [full.author, ...full.signers].flatMap(({ key, oid }) => (oid === reader ? key : []))
    : [];
  const signers =
    full &&
    new Map(
      [full.author, ...full.signers].map(({ key, oid }) => [
        oid ?? key,
        <div>{oid ? <Organisation oid={oid} /> : <Id value={key} />}</div>,
      ]),
    );
  return (
    <Section title={say.overview}>
      <Facts
        rows={[
          [say.time, moment(block.time_ms)],
          [say.block, <BlockLink height={block.height} />],
          [say.author, full?.author.oid && <Organisation oid={full.author.oid} />],
          [
            say.signedBy,
            signers && [...signers.values(), own.length > 0 && <People keys={own} reader={reader} />],
          ],
        ]}
      />
      <Disclosure title={say.details}>
        <Facts
          rows={[
            [say.recordId, <Id value={entry.record} />],
            [say.envelopeId, <Id value={entry.envelope} href={to("record", entry.envelope)} />],
            [say.index, count(entry.index)],
            [say.code, entry.code],
          ]}
        />
      </Disclosure>
    </Section>
  );
}
