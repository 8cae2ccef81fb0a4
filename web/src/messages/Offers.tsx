import { useState } from "preact/hooks";
import { currencyUnit, figure, money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { Problem } from "../components/Problem.tsx";
import { useAttempt } from "../identity/use_attempt.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { readAmount } from "../numbers.ts";
import type { Thread } from "../portal/types.ts";
import type { Pricing } from "./pricing.ts";
import type { Send } from "./use_sender.ts";
import { words } from "./words.ts";

interface Props {
  readonly thread: Thread;
  readonly pricing: Pricing;
  readonly send: Send;
}

/** The agreed price and the open offer, with the means to accept it or to make another. */
export function Offers({ thread: { offer, agreed, can_write }, pricing, send }: Props) {
  const { currency, totalMinor, buyer } = pricing;
  const side = can_write ? pricing.side : undefined;
  const say = words();
  const [typed, setTyped] = useState("");
  const [error, setError] = useState<string>();
  const { attempt, isBusy, problem } = useAttempt();
  const propose = async () => {
    const total = readAmount(typed, currency);
    setError(total ? undefined : say.badTotal(figure(totalMinor, currency)));
    if (!total) return;
    await send({ offer_minor: String(total) });
    setTyped("");
  };
  const canAccept = offer && side && (offer.from === buyer) !== (side === "buyer");
  return (
    <>
      {agreed && (
        <Banner tone="valid" title={say.agreed(money(agreed.total_minor, currency))}>
          {agreed.total_minor !== totalMinor && say.notBinding}
        </Banner>
      )}
      {offer && side && (
        <Banner
          tone="pending"
          title={say.openOffer(<Organisation oid={offer.from} />, money(offer.total_minor, currency))}
          actions={
            canAccept && (
              <Button disabled={isBusy} onClick={() => attempt(() => send({ accepts: offer.seq }))}>
                {say.accept(money(offer.total_minor, currency))}
              </Button>
            )
          }
        >
          {!canAccept && say.awaitsOtherSide}
        </Banner>
      )}
      {side && (
        <Disclosure key={offer?.seq} title={say.offerPrice}>
          <Field label={say.total} hint={say.currentTotal(money(totalMinor, currency))} error={error}>
            <TextInput inputMode="decimal" maxLength={40} value={typed} onText={setTyped} />
            <span class="quiet">{currencyUnit(currency)}</span>
          </Field>
          <Button disabled={isBusy} onClick={() => attempt(propose)}>
            {say.sendOffer}
          </Button>
        </Disclosure>
      )}
      {problem && <Problem problem={problem} />}
    </>
  );
}
