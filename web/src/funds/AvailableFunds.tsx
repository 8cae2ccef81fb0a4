import { money } from "../amount.ts";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Organisation } from "../ledger/NameLinks.tsx";
import { type AccountAt, addFundsAddress } from "./address.ts";
import { useAvailable } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly buyer: string;
  readonly at: AccountAt;
  readonly required: bigint;
  /** What the buyer can do in spite of a shortfall. */
  readonly ifShort?: string;
}

/** The buyer's balance at an exchange, and any shortfall. */
export function AvailableFunds({ buyer, at, required, ifShort }: Props) {
  const loaded = useAvailable(buyer, at);
  const say = words();
  const text = (minor: bigint) => money(minor, at.currency);
  const available = (balance: bigint) => say.availableAt(text(balance), <Organisation oid={at.exchange} />);
  return (
    <Answer of={loaded} isPart>
      {(balance) =>
        balance >= required ? (
          <p class="quiet">{available(balance)}</p>
        ) : (
          <Banner
            tone="warning"
            title={say.shortfall(text(required - balance))}
            actions={<Button href={addFundsAddress(at, required - balance)}>{say.addFunds}</Button>}
          >
            {available(balance)} {ifShort}
          </Banner>
        )
      }
    </Answer>
  );
}
