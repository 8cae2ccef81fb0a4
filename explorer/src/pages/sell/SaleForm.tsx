import { objectText } from "circula";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { useLoaded } from "../../loaded.ts";
import { PartTable } from "./PartTable.tsx";
import { recordsOf } from "./records.ts";
import { SaleFields } from "./SaleFields.tsx";
import { partsOf } from "./sharing.ts";
import { type Form, mistakesIn, priceOf, termsOf } from "./terms.ts";
import { deciders, type Market, sharingOf } from "./wares.ts";
import { words } from "./words.ts";

interface Props {
  readonly oid: string;
  readonly market: Market;
  /** Asked for by the address. */
  readonly product: string | undefined;
}

const usualPriceMinor = 1_000_000n;

/** While somebody fills it in, the sentence and the table say who gets what of a sale. */
export function SaleForm({ oid, market, product }: Props) {
  const { wares, exchanges, nowMs } = market;
  const say = words();
  const [chosen, setChosen] = useState(product ?? wares[0]?.id);
  const [form, setForm] = useState<Form>({
    price: "",
    exchange: exchanges[0]?.exchange ?? "",
    fee: "2",
    parties: [{ oid, percent: "100" }],
    purposes: "",
    offer: "",
  });
  const [isAsked, setAsked] = useState(false);
  const [isDraft, setDraft] = useState(false);
  const [listing, setListing] = useState<Uint8Array>();
  const ware = wares.find(({ id }) => id === chosen) ?? wares[0];
  const sharing = useLoaded(
    async (signal) => ({ agreed: await sharingOf(ware?.id ?? "", nowMs, signal) }),
    [ware?.id],
  );
  if (!ware) return null;

  const agreed = sharing.value?.agreed;
  const isAgreed = sharing.value && agreed !== undefined;
  const currency = agreed?.currency ?? "CNY";
  const mistakes = mistakesIn(form, ware, nowMs, { currency, isAgreed: isAgreed === true });
  const price = priceOf(form.price, currency);
  const amount = price ?? usualPriceMinor;
  const terms = isAgreed === false ? termsOf(form) : agreed?.terms;
  const parts = terms && partsOf(terms, amount);
  const own = parts?.filter(({ payee }) => payee === oid).reduce((sum, part) => sum + part.amount, 0n);

  const fill = (change: Partial<Form>) => setForm({ ...form, ...change });
  const prepare = (event: Event) => {
    event.preventDefault();
    setAsked(true);
    setDraft(Object.values(mistakes).every((mistake) => !mistake) && isAgreed !== undefined);
  };
  return (
    <>
      <Sentence title={say.title} at={String(nowMs)}>
        {own === undefined
          ? say.question
          : say.youGet(<UserText text={ware.title} />, money(own, currency), money(amount, currency))}
      </Sentence>
      {isDraft && terms && price ? (
        <>
          <DraftToSign
            by={oid}
            signers={deciders(ware.holders, oid)}
            records={recordsOf({ form, ware, terms, price, currency, agreement: agreed?.agreement })}
            onAccepted={(created) => setListing(created.at(-1))}
          />
          <p>
            {listing ? (
              <a href={to("listing", objectText("listing", listing))}>{say.seeOffer}</a>
            ) : (
              <button type="button" onClick={() => setDraft(false)}>
                {say.change}
              </button>
            )}
          </p>
        </>
      ) : (
        <div class="sale">
          <SaleFields
            {...{ market, ware, form, fill, mistakes, currency, isAgreed, isAsked }}
            choose={setChosen}
            prepare={prepare}
          />
          {sharing.problem && <Problem problem={sharing.problem} again={sharing.again} />}
          <PartTable parts={parts} amount={amount} currency={currency} />
          {agreed?.isConfidential && <p class="quiet">{say.confidential}</p>}
        </div>
      )}
    </>
  );
}
