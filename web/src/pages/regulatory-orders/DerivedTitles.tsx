import { Disclosure } from "../../components/Layout.tsx";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { words } from "../../oversight/order_words.ts";

const listedMax = 20;

/** The titles that an order also covers if it includes derived products. */
export function DerivedTitles({ ids }: { ids: readonly string[] }) {
  const say = words();
  return (
    <Disclosure title={say.derivedTitles} open>
      <ul>
        {ids.slice(0, listedMax).map((id) => (
          <li key={id}>
            <TitleName id={id} />
          </li>
        ))}
      </ul>
      {ids.length > listedMax && <p class="quiet">{say.moreDerived}</p>}
    </Disclosure>
  );
}
