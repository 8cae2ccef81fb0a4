import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Section } from "../../components/Layout.tsx";
import { memberLinks } from "../../navigation.ts";
import { words } from "../../statements/words.ts";
import type { Payee } from "./load.ts";

export const canSell = (who: Who) => memberLinks(who).includes("products");

/** For a payee that has never had income in this currency. */
export function NoIncome({ of, who }: { of: Payee; who: Who }) {
  const say = words();
  const isSeller = of.oid === who.oid && canSell(who);
  const action = isSeller && (
    <Button kind="primary" href={to("sell")}>
      {say.sell}
    </Button>
  );
  return (
    <Section>
      <EmptyState title={say.never(of.currency)} action={action}>
        {isSeller ? say.sellHint : say.neverHint}
      </EmptyState>
    </Section>
  );
}
