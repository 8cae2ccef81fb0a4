import { stateTypeOf, subjectKinds } from "circula";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { type PageProps, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { GetData } from "../../delivery/GetData.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { attestationIn, revocationAddress } from "../../ledger/attestation_forms.ts";
import { type SubjectFields, subjectName } from "../../ledger/describe.ts";
import { schemeOf } from "../../ledger/key_scheme.ts";
import { LinkedFields } from "../../ledger/LinkedFields.tsx";
import { subjectLabel } from "../../ledger/labels/labels.ts";
import { ifReadable, readSubject } from "../../ledger/queries.ts";
import { SeizureStatus } from "../../ledger/SeizureStatus.tsx";
import { Status } from "../../ledger/Status.tsx";
import { SubjectLink } from "../../ledger/SubjectLink.tsx";
import {
  currencyInId,
  objectAddress,
  ownersIn,
  subjectAddress,
  subjectKey,
} from "../../ledger/subject_address.ts";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { ThreadPanel } from "../../messages/ThreadPanel.tsx";
import { SubjectProof } from "../../proof/Proof.tsx";
import { History } from "./History.tsx";
import { Related } from "./Related.tsx";
import { words } from "./words.ts";

const OpenTasks = lazy(() => import("./OpenTasks.tsx"));

/** Others, such as an account, have no documents but can have a long history. */
const kindsWithDocuments =
  `asset attestation certificate contract dispute event filing listing objection operated operation org
  pledge product recall reg_order resolution seizure share title title_request`.split(/\s+/);

async function load(key: string, signal: AbortSignal) {
  const read = (one: string) => readSubject<SubjectFields>(one, signal);
  const isKey =
    /^\w+(\/(?!\.\.?(\/|$))[^/?#%\\\s]+)+$/.test(key) &&
    subjectKinds.some(({ name }) => key.startsWith(`${name}/`));
  if (!isKey) return null;
  const subject = await read(key);
  const { kind, id, fields } = subject;
  // A part of another object, such as a version of an agreement, takes its name and currency from that object.
  const owners = ownersIn(id).filter((owner) => subjectKey(owner) !== `${kind}/${id}`);
  const parent = owners[0] ? (await ifReadable(read(subjectKey(owners[0]))))?.fields : undefined;
  const name = (await subjectName(fields)) || (await subjectName(parent ?? {}));
  return {
    subject,
    owners,
    name,
    currency: fields.currency ?? fields.terms?.currency ?? currencyInId(id) ?? parent?.currency,
  };
}

/** The page for any subject, built from its field definitions. */
export default function ObjectPage({ path, who }: PageProps) {
  const key = subjectKey(path.join("/"));
  const say = words();
  return (
    <Answer of={useLoaded((signal) => load(key, signal), [key])}>
      {(found) => {
        if (!found) return <PageHeader title={say.notFound}>{say.notFoundWhy}</PageHeader>;
        const { subject, owners, name, currency } = found;
        const { kind, id, fields, last } = subject;
        const { status, ...rest } = fields;
        const view = kind === "key" ? { ...rest, scheme: schemeOf(fields) } : rest;
        const type = stateTypeOf(subject.subject);
        const mainPage = subjectAddress(subject.subject);
        const label = subjectLabel(kind, id);
        const attestation = attestationIn(subject);
        const isRevoked = Boolean(attestation?.revoked_by);
        const canRevoke =
          attestation && !isRevoked && (who?.oid === attestation.issuer || who?.kinds.includes("regulator"));
        const hasHistory = kind !== "replay";
        return (
          <>
            <PageHeader
              title={name ? <UserText text={name} /> : label}
              context={name && label}
              status={
                kind === "seizure" ? (
                  <SeizureStatus of={fields as object} />
                ) : (
                  <Status of={isRevoked ? "revoked" : status} />
                )
              }
              actions={[
                canRevoke && (
                  <Button kind="danger" href={revocationAddress(attestation)}>
                    {say.revoke}
                  </Button>
                ),
                mainPage !== objectAddress(subject.subject) && <Button href={mainPage}>{say.open}</Button>,
                subjectKey(id) === `${kind}/${id}` && <ObjectActions id={id} by={who?.oid} more={[]} />,
              ]}
              proof={<SubjectProof of={subject} covers={say.covers} />}
            />
            <Columns side={hasHistory && <History subject={subject.subject} currency={currency} />}>
              <OpenTasks subject={subject.subject} reader={who?.oid} />
              {kind === "grant" && who && fields.licensee === who.oid && <GetData of={subject} />}
              <Section title={say.overview}>
                <div>
                  <Facts
                    rows={[
                      [
                        say.belongsTo,
                        owners.length > 0 && listed(owners.map((owner) => <SubjectLink id={owner} />)),
                      ],
                    ]}
                  />
                  <LinkedFields type={type} view={view} currency={currency} />
                </div>
                <Disclosure title={say.details}>
                  <Facts
                    rows={[
                      [say.id, <Id value={id} />],
                      [say.version, count(subject.version)],
                      [
                        say.lastBlock,
                        hasHistory && <a href={to("block", last.height)}>{count(last.height)}</a>,
                      ],
                    ]}
                  />
                  <LinkedFields type={type} view={fields} currency={currency} withHashes />
                </Disclosure>
              </Section>
              {kindsWithDocuments.includes(kind) && <Documents of={[subject.subject]} />}
              {kind === "title_request" && <ThreadPanel id={id} />}
              <Related subject={subject.subject} />
            </Columns>
          </>
        );
      }}
    </Answer>
  );
}
