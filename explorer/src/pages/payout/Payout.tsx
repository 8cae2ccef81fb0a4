import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadPurse, type Place, type Purse } from "./load.ts";
import { PayoutForm } from "./PayoutForm.tsx";
import { words } from "./words.ts";

/** "#/payout/<exchange>/CNY": what an exchange can pay out, and the order for it. */
export default function Payout({ path: [exchange = "", currency = "CNY"], who }: PageProps) {
  if (!who) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} isWholePage />;
  return <PayoutOf place={{ payee: who.oid, exchange, currency }} />;
}

function PayoutOf({ place }: { place: Place }) {
  const { payee, exchange, currency } = place;
  const loaded = useLoaded((signal) => loadPurse(place, signal), [payee, exchange, currency]);
  return (
    <Answer of={loaded}>
      {(purse) =>
        purse === "no exchange" ? <NoExchange id={exchange} /> : <Room place={place} purse={purse} />
      }
    </Answer>
  );
}

function NoExchange({ id }: { id: string }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.noExchange}</Sentence>
      {id && (
        <p>
          <UserText text={id} />
        </p>
      )}
      <p>{say.noExchangeHow}</p>
      <p>
        <a href={to("income")}>{say.income}</a>
      </p>
    </>
  );
}

function Room({ place, purse }: { place: Place; purse: Purse }) {
  const { exchange, currency, payee } = place;
  const { availableMinor, nowMs } = purse;
  const [order, setOrder] = useState<Shape<"PayoutOrder">>();
  const [isOrdered, setOrdered] = useState(false);
  const say = words();
  const at = <Organisation oid={exchange} />;
  const hasMoney = availableMinor > 0n;
  return (
    <>
      <Sentence title={say.title} at={String(nowMs)}>
        {hasMoney ? say.available(money(availableMinor, currency), at) : say.nothing(at)}
      </Sentence>
      {hasMoney && !order && <PayoutForm place={place} purse={purse} order={setOrder} />}
      {order && (
        <DraftToSign
          by={payee}
          records={[{ body: "Payout", fields: { order } }]}
          onAccepted={() => setOrdered(true)}
        />
      )}
      {order && !isOrdered && (
        <button type="button" onClick={() => setOrder(undefined)}>
          {say.change}
        </button>
      )}
      {isOrdered && (
        <p>
          {say.ordered} <a href={to("income")}>{say.income}</a>
        </p>
      )}
    </>
  );
}
