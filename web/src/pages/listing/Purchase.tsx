// A purchase under a standing offer: the buyer's choices, if it has any, above the summary.
import { objectText, type Shape } from "circula";
import { useEffect, useState } from "preact/hooks";
import { readAddress, to } from "../../address.ts";
import { count, money, titleWithUnit } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Select } from "../../components/FilterBar.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { justBought } from "../../delivery/just_bought.ts";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { Refused } from "../../draft/new_record.ts";
import { forgetAwaited } from "../../funds/awaited.ts";
import { Shortfall } from "../../funds/Shortfall.tsx";
import { unitName } from "../../ledger/deal/quantity.ts";
import { endsWithPaidMonths } from "../../ledger/deal/standing_offer.ts";
import { priceOf } from "../../ledger/listing_price.ts";
import { TariffTable } from "../../ledger/metering/TariffTable.tsx";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { words } from "../../listings/listing_words.ts";
import { readAmount, readCount } from "../../numbers.ts";
import { monthAfter, monthOf } from "../../statements/periods.ts";
import { month } from "../../time.ts";
import type { ProductPage } from "./load.ts";
import { OpenOrders } from "./OpenOrders.tsx";
import { purposeOptions } from "./OrderForm.tsx";
import type { Renewed } from "./Renewal.tsx";

/** The offer cannot be used, but the seller may still accept an order. */
const callsForOrder = ({ code, field }: Refused) =>
  ["E_NO_RIGHT", "E_TERMS", "E_DUPLICATE"].includes(code) ||
  (code === "E_POLICY" && field?.endsWith("listing"));

const typingMs = 400;

interface Props {
  readonly page: ProductPage;
  readonly standing: Shape<"OfferState">;
  readonly buyer: string;
  readonly renewed: Renewed | undefined;
  readonly reload: () => void;
}

export function Purchase({ page, standing, buyer, renewed, reload }: Props) {
  const { id, offer, product, tariff, nowMs } = page;
  const { quantity_min: least = 1, quantity_max: most = 1, snapshot_months } = standing.terms ?? {};
  const say = words();
  const metering = meteringWords();
  const forbidsTraining = page.purposes.length === 0 && !standing.terms?.acts?.includes("train");
  const purposes = purposeOptions(page).filter(
    ([code]) => code && !(forbidsTraining && code === "model-training"),
  );
  const { query } = readAddress(location.hash);
  const asked = query.get("quantity") ?? String(Math.min(Math.max(renewed?.quantity ?? least, least), most));
  const purpose = query.get("purpose") ?? renewed?.purpose;
  const choosesQuantity = least < most || asked !== String(least);
  const months = [monthOf(nowMs), monthAfter(monthOf(nowMs), 1)] as const;
  const [typed, setTyped] = useState({
    purpose: purposes.find(([code]) => purposes.length === 1 || code === purpose)?.[0] ?? "",
    quantity: asked,
    budget: query.get("budget") ?? "",
    first: months.find((one) => one === query.get("first")) ?? months[0],
  });
  const hasChoices = purposes.length > 1 || choosesQuantity || tariff !== undefined;
  // The summary follows the choices once the typing pauses.
  const [settled, setSettled] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(setSettled, typingMs, typed);
    return () => clearTimeout(timer);
  }, [typed]);
  const [deposits, setDeposits] = useState(0);
  const versions = `${offer.price_version} ${standing.version}`;
  const attempt = JSON.stringify([versions, typed, deposits]);
  const [refused, setRefused] = useState<Refused & { attempt: string }>();
  const [seen] = useState({ versions, offer });

  const quantity = Number(readCount(typed.quantity));
  const isInRange = quantity >= least && quantity <= most;
  const total = tariff
    ? (readAmount(typed.budget, offer.currency) ?? 0n)
    : priceOf(page, BigInt(isInRange ? quantity : 0));
  const lacksBudget = tariff && total === 0n;
  const isValid = typed.purpose !== "" && isInRange && !lacksBudget;
  const edit = (name: keyof typeof typed) => (text: string) => setTyped({ ...typed, [name]: text });
  const errorIf = (isWrong: unknown, error: string) => (typed === settled && isWrong ? error : undefined);
  const order = <Button href={to("listing", id, "order")}>{say.orderInstead}</Button>;
  const refusal = refused?.attempt === attempt ? refused : undefined;
  const buy = {
    listing: id,
    price_version: offer.price_version,
    offer_version: standing.version ?? 0,
    quantity,
    purpose: typed.purpose,
    total_minor: String(total),
    ...(tariff && { first_month: typed.first }),
  };
  const review = (
    <>
      {refusal && callsForOrder(refusal) && (
        <Banner tone="info" actions={order}>
          {say.needsOrder}
        </Banner>
      )}
      <DraftToSign
        key={attempt}
        by={buyer}
        records={[{ body: "OfferedContract", fields: { buy } }]}
        onRefused={(outcome) => {
          setRefused(outcome && { ...outcome, attempt });
          if (outcome?.code === "E_PRICE_CHANGED" || outcome?.code === "E_STATE") reload();
        }}
        onAccepted={([created]) => {
          if (!created) return;
          forgetAwaited(buyer);
          if (renewed?.isRunning) return location.replace(to("purchases"));
          justBought.add(objectText("contract", created));
          location.replace(to("deal", objectText("contract", created)));
        }}
      />
      {refusal?.code === "E_FUNDS" && (
        <div class="narrow stack">
          <Shortfall
            buyer={buyer}
            at={offer}
            required={total}
            next={to("listing", id, "buy", { ...Object.fromEntries(query), ...typed })}
            onCovered={() => setDeposits(deposits + 1)}
          />
        </div>
      )}
    </>
  );
  const form = (
    <div class="narrow">
      <Section>
        <Field label={say.purpose} hint={typed.purpose ? undefined : say.choosePurpose}>
          <select value={typed.purpose} onChange={(event) => edit("purpose")(event.currentTarget.value)}>
            {[...(purposes.length > 1 ? [["", say.choose]] : []), ...purposes].map(([code, label]) => (
              <option value={code}>{label}</option>
            ))}
          </select>
        </Field>
        {choosesQuantity && (
          <Field
            label={tariff ? metering.months : say.quantity(unitName(product.unit))}
            hint={
              renewed?.isRunning
                ? undefined
                : endsWithPaidMonths(standing.terms ?? {})
                  ? say.paidMonths
                  : snapshot_months
                    ? say.subscription(snapshot_months)
                    : undefined
            }
            error={errorIf(!isInRange, say.inRange(count(least), count(most)))}
          >
            <TextInput inputMode="numeric" maxLength={12} value={typed.quantity} onText={edit("quantity")} />
          </Field>
        )}
        {tariff && (
          <>
            <Select
              label={metering.firstMonth}
              value={typed.first}
              onChange={edit("first")}
              options={months.map((one) => [one, month(one)])}
            />
            <Field
              label={titleWithUnit(metering.budget, offer.currency)}
              hint={metering.budgetHint}
              error={errorIf(lacksBudget && typed.budget, metering.badBudget)}
            >
              <TextInput inputMode="decimal" maxLength={40} value={typed.budget} onText={edit("budget")} />
            </Field>
          </>
        )}
      </Section>
    </div>
  );
  const prices = [seen.offer, offer].map(({ price_minor, currency }) => money(price_minor, currency));
  return (
    <>
      <PageHeader
        context={<a href={to("listing", id)}>{say.viewListing}</a>}
        title={<UserText text={product.title ?? id} />}
      />
      {seen.versions !== versions && (
        <Banner tone="warning" title={say.changed}>
          {prices[0] === prices[1] ? say.termsChanged : say.priceChanged(prices[0] ?? "", prices[1] ?? "")}
        </Banner>
      )}
      {!renewed && <OpenOrders buyer={buyer} product={offer.product} />}
      {hasChoices && form}
      {isValid && typed === settled && review}
      {tariff && <TariffTable of={tariff} currency={offer.currency} />}
    </>
  );
}
