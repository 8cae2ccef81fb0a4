import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { currencyUnit, money } from "../../../amount.ts";
import { Field, TextInput } from "../../../components/Field.tsx";
import { firstSale } from "../../../ledger/income/first_sale.ts";
import { words as incomeWords } from "../../../ledger/income/words.ts";
import { Organisation, TitleName } from "../../../ledger/NameLinks.tsx";
import { wordFor } from "../../../ledger/words.ts";
import { readAmount } from "../../../numbers.ts";
import { words } from "../../../selling/form_words.ts";

interface Props {
  readonly terms?: Shape<"AgreementTerms"> | undefined;
  readonly confidential?: boolean;
  /** As typed. Without it, the preview asks for a sample price. */
  readonly price: string | undefined;
  readonly currency: string;
}

export function SplitPreview({ terms, confidential, price, currency }: Props) {
  const say = words();
  const [sample, setSample] = useState("10,000");
  const amount = readAmount(price ?? sample, currency);
  const lines = terms && amount ? firstSale(terms, amount) : undefined;
  return (
    <div class="split-preview stack">
      <h3>{confidential ? say.confidentialPreview : say.preview}</h3>
      {price === undefined && (
        <Field label={say.samplePrice}>
          <TextInput inputMode="decimal" value={sample} onText={setSample} />
          <span class="quiet">{currencyUnit(currency)}</span>
        </Field>
      )}
      {lines?.map(({ payee, source, kind, amount }) => (
        <p class="spread">
          <span>
            {source ? <TitleName id={source} /> : <Organisation oid={payee} />}{" "}
            <span class="quiet">{wordFor(incomeWords().kinds, kind)}</span>
          </span>
          <strong>{money(amount, currency)}</strong>
        </p>
      )) ?? <p class="quiet">{say.previewIncomplete}</p>}
    </div>
  );
}
