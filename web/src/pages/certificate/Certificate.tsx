import type { Holder, Shape } from "circula";
import { type PageProps, to } from "../../address.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { type PledgeHistory, pledgeHistory, pledgesAt } from "../../ledger/pledged.ts";
import { ifFound, ledgerTime, readSubject } from "../../ledger/queries.ts";
import { type Restriction, restrictionOf } from "../../ledger/restriction/load.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { type RightKind, rightKinds } from "../../ledger/titles.ts";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { absenceProof, historyProof } from "../../proof/same.ts";
import { day, lastValid } from "../../time.ts";
import { Shares } from "../../titles/Holders.tsx";
import { PledgeLine } from "../../titles/PledgeLine.tsx";
import { rightName } from "../../titles/words.ts";
import { Check } from "./Check.tsx";
import type { Verdict } from "./Result.tsx";
import { Result } from "./Result.tsx";
import { TradeCertificate } from "./TradeCertificate.tsx";
import { words } from "./words.ts";

type CertificateFields = Required<Shape<"CertificateState">>;
type TitleFields = Required<Shape<"TitleState">>;

interface HeldRight {
  readonly kind: RightKind;
  readonly right: Subject<{ holders: Holder[] }>;
}

interface Shown {
  readonly certificate: Subject<CertificateFields>;
  readonly named: Subject<object>;
  /** Chains that still run by rules 1 have none. */
  readonly title: Subject<TitleFields> | undefined;
  readonly held: readonly HeldRight[];
  readonly pledges: PledgeHistory | undefined;
  readonly restriction: Restriction | undefined;
  readonly nowMs: string;
}

/** The public check of a certificate. QR codes link to it. */
export default function Certificate({ path: [number] }: PageProps) {
  return number ? <Lookup number={number} /> : <Check />;
}

function Lookup({ number }: { number: string }) {
  const shown = useLoaded((signal) => load(number, signal), [number]);
  if (shown.problem?.code === "E_REQUEST") return <Check unknown={number} />;
  if (shown.problem?.code === "E_NOT_FOUND") return <TradeCertificate number={number} />;
  return <Answer of={shown}>{(value) => <TitleCertificate {...value} />}</Answer>;
}

async function load(number: string, signal: AbortSignal): Promise<Shown> {
  const subject = <Fields,>(key: string) => readSubject<Fields>(key, signal);
  const certificate = await subject<CertificateFields>(`certificate/${encodeURIComponent(number)}`);
  const { asset } = certificate.fields;
  const [named, title, restriction, nowMs, ...held] = await Promise.all([
    subject<object>(titleSubject(asset)),
    ifFound(subject<TitleFields>(`title/${asset}`)),
    restrictionOf(titleSubject(asset)),
    ledgerTime(signal),
    ...Object.entries(rightKinds).map(async ([letter, kind]) => {
      const right = await ifFound(subject<{ holders: Holder[] }>(`right/${asset}/${letter}`));
      return right ? [{ kind, right }] : [];
    }),
  ]);
  const pledges = await pledgeHistory(named.subject, signal);
  return { certificate, named, title, held: held.flat(), pledges, restriction, nowMs: String(nowMs) };
}

function TitleCertificate(shown: Shown) {
  const say = words();
  const { certificate, named, title, pledges, restriction } = shown;
  const pledged = pledgesAt(pledges).map((one) => <PledgeLine of={one} />);
  const { asset, registrar, issued_at_s, valid_to_s } = certificate.fields;
  const { rights = [], national_no, remarks = [] } = title?.fields ?? {};
  const [tone] = verdictOf(shown, 0);
  const id = named.subject.split("/")[1];
  const missing = [
    ...(title ? [] : [`title/${id}`]),
    ...Object.entries(rightKinds).flatMap(([letter, kind]) =>
      shown.held.some((one) => one.kind === kind) ? [] : `right/${id}/${letter}`,
    ),
  ];
  // An expired or revoked certificate has no current holders.
  const held = tone === "down" ? [] : shown.held;
  return (
    <Result
      kind={say.title}
      number={certificate.id}
      verdictAt={(provenMs) => verdictOf(shown, provenMs)}
      unverified={restriction ? say.restrictionUnverified : tone === "valid" ? say.noRestriction : undefined}
      subjects={[certificate, named, ...(title ? [title] : []), ...held.map(({ right }) => right)]}
      otherProofs={[...(pledges ? [historyProof(pledges)] : []), ...missing.map(absenceProof)]}
    >
      <Section>
        <Facts
          rows={[
            [say.subject, <TitleName id={asset} />],
            [say.rights, listed(rights.map((right) => wordFor(ledgerWords().rights, right))).join("")],
            [say.registrar, <Organisation oid={registrar} />],
            [say.issued, dayOf(issued_at_s)],
            [say.until, !certificate.fields.revoked && lastValid(valid_to_s)],
            [say.pages.pledges, pledges && (pledged.length > 0 ? pledged : say.none)],
            [say.nationalNumber, national_no && <UserText text={national_no} />],
            [
              say.remarks,
              remarks.length > 0 &&
                remarks.map((remark) => (
                  <p>
                    <UserText text={remark} />
                  </p>
                )),
            ],
          ]}
        />
        {held.length > 0 && (
          <>
            <h2>{say.holders}</h2>
            <Facts
              rows={held.map(({ kind, right }) => [rightName(kind), <Shares of={right.fields.holders} />])}
            />
          </>
        )}
        <Button kind="primary" href={to("title", asset)}>
          {say.viewTitle}
        </Button>
      </Section>
      {restriction && <RestrictionNotice of={restriction} />}
    </Result>
  );
}

function verdictOf({ certificate: { fields }, restriction, nowMs }: Shown, provenMs: number): Verdict {
  const say = words();
  const until = lastValid(fields.valid_to_s);
  if (fields.revoked) return ["down", say.invalid, say.revoked(dayOf(fields.revoked_at_s))];
  // The node's clock is unverified, and must not make an expired certificate valid.
  if (Math.max(Number(nowMs), provenMs) / 1000 >= Number(fields.valid_to_s))
    return ["down", say.expired, say.wasValid(until)];
  if (restriction?.freeze?.recall) return ["down", say.recalled, say.titleRecalled];
  if (restriction?.freeze)
    return ["frozen", say.frozen, restriction.freeze.inherited ? say.sourceFrozen : say.titleFrozen];
  if (restriction) return ["warning", say.saleBlocked, say.cannotBeSold];
  return ["valid", say.valid, say.validUntil(until)];
}

const dayOf = (seconds: string) => day(BigInt(seconds) * 1000n);
