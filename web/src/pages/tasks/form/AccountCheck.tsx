import { Badge } from "../../../components/Badge.tsx";
import { Field, TextInput } from "../../../components/Field.tsx";
import { digestOf } from "../../../forms/reference.ts";
import { type Item, stateOf } from "../../../tasks/form/items.ts";
import { words } from "../../../tasks/form/words.ts";
import { PayoutDetails } from "./BankDetails.tsx";
import { RunNotice } from "./RunNotice.tsx";

interface Props {
  readonly item: Item;
  readonly text: string;
  readonly onText: (text: string) => void;
}

export const accountDiffers = (item: Item, text = "") =>
  text.trim() !== "" && digestOf(text)?.digest !== stateOf(item, "payout")?.account?.digest;

/** Shows a registered account's details, or compares the bank's own with the account typed in a payout request. */
export function AccountCheck({ item, text, onText }: Props) {
  const say = words().accountCheck;
  const { account, exchange = "" } = stateOf(item, "payout") ?? {};
  const lastFour = item.next.action === "pay" && item.paid_to?.last_four;
  if (lastFour)
    return (
      <>
        <RunNotice id={item.id} exchange={exchange} />
        <PayoutDetails subject={item.subject} lastFour={lastFour} />
      </>
    );
  if (!account?.digest || account.salted) return null;
  const matches = digestOf(text)?.digest === account.digest;
  return (
    <Field
      label={say.label}
      optional
      hint={say.hint}
      error={accountDiffers(item, text) ? say.differs : undefined}
    >
      <TextInput autocomplete="off" maxLength={200} value={text} onText={onText} />
      <span role="status">{matches && <Badge tone="valid">{say.matches}</Badge>}</span>
    </Field>
  );
}
