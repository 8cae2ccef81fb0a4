import type { Shape } from "circula";
import { type PageProps, to } from "../../address.ts";
import { ApiProblem, ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { type Restriction, restrictionOf } from "../../ledger/restriction/load.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { SubjectProof } from "../../proof/Proof.tsx";
import { day, lastValid } from "../../time.ts";
import { TradeCertificate } from "./TradeCertificate.tsx";
import { words } from "./words.ts";

type CertificateFields = Required<Shape<"CertificateState">>;
type TitleFields = Required<Shape<"TitleState">>;

interface Shown {
  readonly certificate: Subject<CertificateFields>;
  readonly named: Subject<object>;
  /** Chains that still run by rules 1 have none. */
  readonly title: Subject<TitleFields> | undefined;
  readonly restriction: Restriction | undefined;
  readonly nowMs: string;
}

/** What whoever scans the code on a certificate wants to know: is it valid, for what, since when. */
export default function Certificate({ path: [number = ""] }: PageProps) {
  const shown = useLoaded((signal) => load(number, signal), [number]);
  if (shown.problem?.code === "E_NOT_FOUND")
    return <TradeCertificate number={number} otherwise={<Unknown number={number} />} />;
  return <Answer of={shown}>{(value) => <Copy {...value} />}</Answer>;
}

async function load(number: string, signal: AbortSignal): Promise<Shown> {
  const subject = <Fields,>(key: string) => ask<Subject<Fields>>(`/v1/subjects/${key}`, { signal });
  const certificate = await subject<CertificateFields>(`certificate/${encodeURIComponent(number)}`);
  const { asset } = certificate.fields;
  const [named, title, restriction, clock] = await Promise.all([
    subject<object>(titleSubject(asset)),
    subject<TitleFields>(`title/${asset}`).catch(undefinedIfNone),
    restrictionOf(titleSubject(asset)),
    ask<{ ledger_time_ms: string }>("/v1/clock", { signal }),
  ]);
  return { certificate, named, title, restriction, nowMs: clock.ledger_time_ms };
}

function undefinedIfNone(fault: unknown): undefined {
  if (!(fault instanceof ApiProblem) || fault.problem.code !== "E_NOT_FOUND") throw fault;
}

function Unknown({ number }: { number: string }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.unknown}</Sentence>
      <p>
        <UserText text={number} />
      </p>
      <p>{say.unknownHow}</p>
      <p>
        <a href={to("find", number)}>{say.search}</a>
      </p>
    </>
  );
}

function Copy({ certificate, named, title, restriction, nowMs }: Shown) {
  const say = words();
  const { asset, registrar, issued_at_s } = certificate.fields;
  const { rights = [], national_no, remarks = [] } = title?.fields ?? {};
  return (
    <>
      <Sentence title={say.title} at={nowMs}>
        {standing(certificate.fields, restriction, BigInt(nowMs) / 1000n)}
      </Sentence>
      {restriction && <RestrictionNotice of={restriction} />}
      <SubjectProof of={certificate} />
      <Facts
        rows={[
          [
            say.for,
            <>
              <TitleName id={asset} />
              <SubjectProof of={named} />
            </>,
          ],
          [say.rights, rights.map((right) => wordFor(ledgerWords().rights, right)).join(" · ")],
          [say.issued, dayOf(issued_at_s)],
          [say.registrar, <Organisation key="registrar" oid={registrar} />],
          [say.number, <Id key="number" value={certificate.id} />],
          [say.nationalNumber, national_no && <Id value={national_no} />],
          [
            say.remarks,
            remarks.length > 0 && remarks.map((remark) => <UserText key={remark} text={remark} />),
          ],
        ]}
      />
    </>
  );
}

function standing(certificate: CertificateFields, restriction: Restriction | undefined, now: bigint): string {
  const say = words();
  if (certificate.revoked) return say.revoked(dayOf(certificate.revoked_at_s));
  if (now >= BigInt(certificate.valid_to_s)) return say.ended(lastValid(certificate.valid_to_s));
  if (restriction?.freeze) return restriction.freeze.inherited ? say.sourceFrozen : say.stopped;
  if (restriction) return say.blocked;
  return say.in_force(lastValid(certificate.valid_to_s));
}

const dayOf = (seconds: string) => day(BigInt(seconds) * 1000n);
