import { useEffect } from "preact/hooks";
import { money } from "../amount.ts";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { AddFunds } from "./AddFunds.tsx";
import type { AccountAt } from "./address.ts";
import { rememberAwaited } from "./awaited.ts";
import { useAvailable } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly buyer: string;
  readonly at: AccountAt;
  readonly required: bigint;
  /** The address at which the purchase continues. By default, the present one. */
  readonly next?: string;
  readonly onCovered: () => void;
}

/** Shows where to transfer the missing money, until it has arrived. */
export function Shortfall({
  buyer,
  at: { exchange, currency },
  required,
  next = location.hash,
  onCovered,
}: Props) {
  const loaded = useAvailable(buyer, { exchange, currency });
  const isCovered = loaded.value !== undefined && loaded.value >= required;
  useEffect(
    () => rememberAwaited(buyer, { exchange, currency, requiredMinor: String(required), next }),
    [next],
  );
  useEffect(() => void (isCovered && onCovered()), [isCovered]);
  const say = words();
  return (
    <Answer of={loaded} isPart>
      {(balance) =>
        !isCovered && (
          <>
            <Banner tone="pending" title={say.shortfall(money(required - balance, currency))}>
              {say.continuesHere}
            </Banner>
            <AddFunds oid={buyer} at={{ exchange, currency }} missing={required - balance} isBrief />
          </>
        )
      }
    </Answer>
  );
}
