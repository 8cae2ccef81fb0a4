import { type LedgerRecord, objectText } from "circula";
import { money } from "../amount.ts";
import { UserText } from "../components/UserText.tsx";
import { firstSale } from "../ledger/income/first_sale.ts";
import { words as incomeWords } from "../ledger/income/words.ts";
import { wordFor } from "../ledger/words.ts";
import { createdBy } from "./created.ts";
import { agreementIn, offerIn } from "./requests.ts";
import { nameIn, type ProvenState } from "./review/proven.ts";
import { Party } from "./review/Summary.tsx";
import { words } from "./words.ts";

interface Props {
  readonly record: LedgerRecord;
  /** All records in the review. A listing under the agreement supplies the price. */
  readonly records: readonly LedgerRecord[];
  readonly state: ProvenState;
}

const samplePriceMinor = 1_000_000n;

/** Each payee's amount from one sale, if the record registers a revenue agreement. */
export function SampleSplit({ record, records, state }: Props) {
  const { terms, currency } = agreementIn({ record }) ?? {};
  if (!terms || !currency) return null;
  const listing = records
    .map((other) => offerIn({ record: other }))
    .find((list) => list?.agreement === objectText("agreement", createdBy(record)));
  const price = BigInt(listing?.price_minor ?? 0) || samplePriceMinor;
  const lines = firstSale(terms, price);
  if (!lines) return null;
  return (
    <>
      <p class="quiet">{words().sampleSplit(money(price, currency))}</p>
      <dl>
        {lines.map(({ payee, source, kind, amount }) => (
          <div class="spread">
            <dt>
              {source ? (
                <UserText text={nameIn(state, source) ?? source} />
              ) : (
                <Party oid={payee} state={state} />
              )}
              <span class="quiet"> · {wordFor(incomeWords().kinds, kind)}</span>
            </dt>
            <dd>{money(amount, currency)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
