import { objectText, type Shape } from "circula";
import { basicTerms } from "circula/internal";
import { useState } from "preact/hooks";
import standard from "../../../../definitions/contract_defaults.json";
import { readAddress, to } from "../../address.ts";
import { count, money, titleWithUnit } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Select } from "../../components/FilterBar.tsx";
import { Form } from "../../components/Form.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { usePrincipal } from "../../forms/use_principal.tsx";
import { AvailableFunds } from "../../funds/AvailableFunds.tsx";
import { offeredModes } from "../../ledger/deal/modes.ts";
import { unitName } from "../../ledger/deal/quantity.ts";
import { SubscriptionSchedule } from "../../ledger/deal/SubscriptionSchedule.tsx";
import { endOfDayAfter } from "../../ledger/deal/schedule.ts";
import { isSubscription, standardTerms } from "../../ledger/deal/subscription.ts";
import { maxQuantity, priceOf } from "../../ledger/listing_price.ts";
import { TariffTable } from "../../ledger/metering/TariffTable.tsx";
import { callsWithin } from "../../ledger/metering/tariff.ts";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { Organisation, Organisations } from "../../ledger/NameLinks.tsx";
import { publicPurposes } from "../../ledger/operation/terms.ts";
import { codeLabel } from "../../ledger/words.ts";
import { words } from "../../listings/listing_words.ts";
import { Price } from "../../listings/offer.tsx";
import { readAmount, readCount } from "../../numbers.ts";
import type { ProductPage } from "./load.ts";
import { OpenOrders } from "./OpenOrders.tsx";

const maxDays = 365;

function wholeNumber(text: string, max: number): number | undefined {
  const number = Number(readCount(text));
  return number >= 1 && number <= max ? number : undefined;
}

/** "public-interest" has the same Chinese name as "public-welfare", and is the code that the rules know. */
const usualPurposes = Object.keys(basicTerms.en.purposes).filter((code) => code !== "public-welfare");

function purposeChoices({ purposes, operated }: ProductPage): readonly string[] {
  if (operated) return [...new Set([...purposes, ...publicPurposes])];
  return purposes.length > 0 ? purposes : ["", ...usualPurposes];
}

export const purposeOptions = (page: ProductPage) =>
  purposeChoices(page).map(
    (code) => [code, code ? (codeLabel("purposes", code) ?? code) : words().noPurpose] as const,
  );

function pricingFor(page: ProductPage, purpose: string): Pick<ProductPage, "offer" | "tariff"> {
  if (!page.operated || !publicPurposes.includes(purpose)) return page;
  return { offer: { ...page.offer, model: "free", price_minor: "0" }, tariff: undefined };
}

export function OrderForm({ page, buyer }: { page: ProductPage; buyer: string }) {
  const { id, product } = page;
  const { query } = readAddress(location.hash);
  const [typed, setTyped] = useState({
    quantity: query.get("quantity") ?? "1",
    days: String(standard.order_days),
  });
  const [purpose, setPurpose] = useState(page.purposes[0] ?? "");
  const { offer, tariff } = pricingFor(page, purpose);
  const [budget, setBudget] = useState("");
  const [showsErrors, setShowsErrors] = useState(false);
  const [place, setPlace] = useState<Shape<"OrderPlace">>();
  const { onBehalf, picker } = usePrincipal(buyer, "Order");
  const hasPortal = useHasPortal();
  const say = words();
  const quantity = tariff ? 1 : wholeNumber(typed.quantity, maxQuantity);
  const isOnRequest = offer.model === "negotiated";
  const asksTotal = tariff !== undefined || isOnRequest;
  const total = asksTotal
    ? (readAmount(budget, offer.currency) ?? 0n)
    : priceOf({ offer }, BigInt(quantity ?? 0));
  const lacksBudget = asksTotal && total === 0n;
  const subscribes = !tariff && isSubscription(product.unit, offeredModes({ ...page, ordered: product }));
  const startS = endOfDayAfter(page.nowMs, 0);
  const schedule = subscribes && quantity && !lacksBudget && (
    <SubscriptionSchedule
      milestones={standardTerms({ months: quantity, totalMinor: total, startS }).milestones}
      currency={offer.currency}
    />
  );

  const review = () => {
    setShowsErrors(true);
    const days = wholeNumber(typed.days, maxDays);
    if (!quantity || !days || lacksBudget) return;
    const open_until_s = String(endOfDayAfter(page.nowMs, days));
    setPlace({
      listing: id,
      price_version: offer.price_version,
      quantity,
      total_minor: String(total),
      purpose,
      open_until_s,
    });
  };
  const numberField = (name: keyof typeof typed, label: string, max: number, hint?: string) => (
    <Field
      label={label}
      hint={hint}
      error={showsErrors && !wholeNumber(typed[name], max) ? say.wholeNumber(count(max)) : undefined}
    >
      <TextInput
        inputMode="numeric"
        maxLength={12}
        value={typed[name]}
        onText={(text) => setTyped({ ...typed, [name]: text })}
      />
    </Field>
  );
  const metering = meteringWords();
  const covered = tariff && callsWithin(tariff, total);
  const totalField = asksTotal && (
    <Field
      label={titleWithUnit(tariff ? metering.budget : say.proposedTotal, offer.currency)}
      hint={tariff ? metering.budgetHint : say.proposedTotalHint}
      error={showsErrors && lacksBudget ? metering.badBudget : undefined}
    >
      <TextInput inputMode="decimal" maxLength={40} value={budget} onText={setBudget} />
    </Field>
  );
  const side = (
    <Section title={say.next}>
      <ol>
        <li>{say.nextContract}</li>
        <li>{offer.model === "free" ? say.nextSign : say.nextFund}</li>
        <li>{tariff ? metering.payment : say.nextAccept}</li>
      </ol>
    </Section>
  );
  return (
    <>
      <PageHeader context={say.newOrder} title={<UserText text={product.title ?? id} />} />
      {place && schedule}
      {place ? (
        <DraftToSign
          by={buyer}
          onBehalf={onBehalf}
          records={[{ body: "Order", fields: { place } }]}
          onBack={() => setPlace(undefined)}
          onAccepted={([order]) => order && location.replace(to("deal", objectText("order", order)))}
        />
      ) : (
        <Columns side={side}>
          {!onBehalf && <OpenOrders buyer={buyer} product={offer.product} />}
          <Section>
            <Form
              submit={say.review}
              onSubmit={review}
              actions={<Button href={to("listing", id)}>{say.cancel}</Button>}
            >
              {picker}
              <Select
                label={say.purpose}
                value={purpose}
                onChange={setPurpose}
                options={purposeOptions(page)}
              />
              {!tariff && numberField("quantity", say.quantity(unitName(product.unit)), maxQuantity)}
              {totalField}
              {schedule}
              {/* A subscription's months count from the order's end, so a shorter order would lose updates. */}
              {!subscribes && numberField("days", say.days, maxDays, say.daysHint)}
              <Facts
                rows={[
                  [say.seller, <Organisations of={page.sellers} />],
                  [say.exchange, <Organisation oid={offer.exchange} />],
                  [
                    say.price,
                    <Price of={offer} unit={product.unit} details={page.details} tariff={tariff} />,
                  ],
                  [
                    metering.covers,
                    tariff && total > 0n && (covered === undefined ? metering.unlimited : count(covered)),
                  ],
                  [
                    say.total,
                    <output class="key-value">
                      {quantity && !lacksBudget ? money(total, offer.currency) : "—"}
                    </output>,
                  ],
                ]}
              />
              {offer.model !== "free" && !onBehalf && (
                <AvailableFunds
                  buyer={buyer}
                  at={offer}
                  required={total}
                  ifShort={tariff ? say.fundMonthly : say.fundLater}
                />
              )}
              {hasPortal && !asksTotal && total > 0n && <p class="quiet">{say.negotiable}</p>}
            </Form>
          </Section>
          {tariff && <TariffTable of={tariff} currency={offer.currency} />}
        </Columns>
      )}
    </>
  );
}
