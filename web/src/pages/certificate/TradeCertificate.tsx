import type { Shape } from "circula";
import { to } from "../../address.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { day } from "../../time.ts";
import { Check } from "./Check.tsx";
import { Result } from "./Result.tsx";
import { words } from "./words.ts";

/** The public confirmation of a settled sale. */
export function TradeCertificate({ number }: { number: string }) {
  const certificate = useLoaded(
    (signal) =>
      readSubject<Shape<"TradeCertificateState">>(`trade_certificate/${encodeURIComponent(number)}`, signal),
    [number],
  );
  if (certificate.problem?.code === "E_NOT_FOUND") return <Check unknown={number} />;
  return <Answer of={certificate}>{(value) => <Copy certificate={value} />}</Answer>;
}

function Copy({ certificate }: { certificate: Subject<Shape<"TradeCertificateState">> }) {
  const say = words();
  const { seller = "", product = "", exchange = "", contract = "", settled_at_s } = certificate.fields;
  const settled = day(Number(settled_at_s) * 1000);
  return (
    <Result
      kind={say.tradeCertificate}
      number={certificate.id}
      verdictAt={() => ["valid", say.settled, say.settledOn(settled)]}
      subjects={[certificate]}
    >
      <Section>
        <Facts
          rows={[
            [say.product, <TitleName id={product} />],
            [say.seller, <Organisation oid={seller} />],
            [say.exchange, <Organisation oid={exchange} />],
          ]}
        />
        <p class="quiet">{say.private}</p>
        <Button href={to("deal", contract)}>{say.viewDeal}</Button>
      </Section>
    </Result>
  );
}
