import type { Shape } from "circula";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { subjectFields } from "../../ledger/subject_fields.ts";
import { useLoaded } from "../../loaded.ts";
import { type AccountAt, addFundsAddress } from "../balance/address.ts";
import { words } from "./words.ts";

interface Props {
  readonly buyer: string;
  readonly at: AccountAt;
  readonly required: bigint;
}

/** The buyer's balance at an exchange, and any shortfall. */
export function AvailableFunds({ buyer, at: { exchange, currency }, required }: Props) {
  const key = `account/avail/${buyer}@${exchange}/${currency}`;
  const loaded = useLoaded(
    async (signal) => BigInt((await subjectFields<Shape<"AccountState">>(key, signal))?.balance_minor ?? 0),
    [key],
  );
  const say = words();
  return (
    <Answer of={loaded} isPart>
      {(balance) =>
        balance >= required ? (
          <Banner tone="valid">{say.balance(money(balance, currency))}</Banner>
        ) : (
          <Banner
            tone="info"
            actions={
              <Button href={addFundsAddress({ exchange, currency }, required - balance)}>
                {say.addFunds}
              </Button>
            }
          >
            {say.balance(money(balance, currency))} {say.shortfall(money(required - balance, currency))}
          </Banner>
        )
      }
    </Answer>
  );
}
