import { useState } from "preact/hooks";
import { count, money } from "../../amount.ts";
import { Field, TextInput } from "../../components/Field.tsx";
import { Section } from "../../components/Layout.tsx";
import { unitName } from "../../ledger/deal/quantity.ts";
import { maxQuantity, priceOf } from "../../ledger/listing_price.ts";
import { tiersOf } from "../../ledger/metering/tariff.ts";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { words } from "../../listings/listing_words.ts";
import { readDecimal } from "../../numbers.ts";
import type { ProductPage } from "./load.ts";

const maxCalls = 1_000_000_000_000n;

/** `units` is the quantity, or a month's calls, if the text is valid. */
export function useCalculator(page: ProductPage) {
  const { offer, product, tariff } = page;
  const max = tariff ? (tiersOf(tariff).at(-1)?.upTo ?? maxCalls) : BigInt(maxQuantity);
  const [typed, setTyped] = useState(tariff ? "" : "1");
  const number = readDecimal(typed, 0);
  const units = number && number <= max ? number : undefined;
  const say = words();
  const calculator = (
    <Section title={say.calculator}>
      <Field
        label={tariff ? meteringWords().callsPerMonth : say.quantity(unitName(product.unit))}
        error={typed && !units ? say.wholeNumber(count(max)) : undefined}
      >
        <TextInput inputMode="numeric" maxLength={20} value={typed} onText={setTyped} />
      </Field>
      <p class="spread">
        {tariff ? say.perMonth : say.total}
        <output class="key-value">{units ? money(priceOf(page, units), offer.currency) : "—"}</output>
      </p>
    </Section>
  );
  return { units, calculator: offer.model !== "free" && offer.model !== "negotiated" && calculator };
}
