import { money } from "../../../amount.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { addFundsAddress } from "../../balance/address.ts";
import type { Item } from "./items.ts";
import { words } from "./words.ts";

/** Warns about each account whose balance does not cover the holds on it. */
export function Shortfall({ items }: { items: readonly Item[] }) {
  const say = words();
  const warning = (item: Item) => {
    const { funds, currency } = item;
    const holds = items.filter((other) => other.funds?.account === funds?.account);
    if (!funds || holds[0] !== item) return null;
    const needed = holds.reduce((sum, { amountMinor = "0" }) => sum + BigInt(amountMinor), 0n);
    const missing = needed - funds.availableMinor;
    return (
      missing > 0n && (
        <Banner
          tone="warning"
          title={say.shortfall(money(missing, currency))}
          actions={<Button href={addFundsAddress({ ...funds, currency }, missing)}>{say.addFunds}</Button>}
        >
          <p>
            {say.shortfallWhy(
              money(needed, currency),
              money(funds.availableMinor, currency),
              <Organisation oid={funds.exchange} />,
            )}
          </p>
        </Banner>
      )
    );
  };
  return <>{items.map(warning)}</>;
}
