import type { Shape } from "circula";
import type { ComponentChildren } from "preact";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { SubjectProof } from "../../proof/Proof.tsx";
import { day } from "../../time.ts";
import { words } from "./words.ts";

interface Props {
  readonly number: string;
  /** Shown when no trade has this number either. */
  readonly otherwise: ComponentChildren;
}

/** That something was sold, for whoever was given the number. */
export function TradeCertificate({ number, otherwise }: Props) {
  const certificate = useLoaded(
    (signal) =>
      ask<Subject<Shape<"TradeCertificateState">>>(
        `/v1/subjects/trade_certificate/${encodeURIComponent(number)}`,
        { signal },
      ),
    [number],
  );
  if (certificate.problem?.code === "E_NOT_FOUND") return <>{otherwise}</>;
  return <Answer of={certificate}>{(value) => <Copy certificate={value} />}</Answer>;
}

function Copy({ certificate }: { certificate: Subject<Shape<"TradeCertificateState">> }) {
  const say = words();
  const { seller = "", product = "", exchange = "", contract = "", settled_at_s } = certificate.fields;
  const settled = day(Number(settled_at_s) * 1000);
  return (
    <>
      <Sentence title={say.trade}>
        {say.sold(<Organisation oid={seller} />, <TitleName id={product} />, settled)}
      </Sentence>
      <SubjectProof of={certificate} />
      <p>{say.tradeSays}</p>
      <Facts
        rows={[
          [say.exchange, <Organisation key="exchange" oid={exchange} />],
          [say.number, <Id key="number" value={certificate.id} />],
          [
            say.deal,
            <>
              <Id value={contract} href={to("deal", contract)} /> <span class="quiet">{say.forParties}</span>
            </>,
          ],
        ]}
      />
    </>
  );
}
