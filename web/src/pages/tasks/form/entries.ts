import { count } from "../../../amount.ts";
import { soleArbitrator } from "../../../forms/kinds/standing_offers.ts";
import type { Input } from "../../../forms/model.ts";
import { prefill } from "../../../forms/prefill.ts";
import { type FormSpec, formSpec } from "../../../forms/spec.ts";
import type { BatchEntry } from "../../../forms/use_batch.tsx";
import { orderNumber } from "../../../ledger/deal/order_number.ts";
import { type Item, stateOf } from "../../../tasks/form/items.ts";
import type { TaskResponse } from "../../../tasks/form/response.ts";
import { responsesTo } from "../../../tasks/form/responses.ts";
import { words } from "../../../tasks/form/words.ts";
import { isDeal, itemKey } from "../../../tasks/task.ts";

/** One response to one task, ready to be filled in. */
export interface Entry extends BatchEntry {
  readonly item: Item;
  readonly response: TaskResponse;
}

const lacksInvoice = (item: Item, by: string) =>
  item.next.action === "settle" && item.next.late && stateOf(item, "contract")?.seller !== by;

function specOf(
  { kind, fixed, shared = [], each = [], more = [], assistants }: TaskResponse,
  by: string,
  item: Item,
): FormSpec {
  const { currency, amountMinor, ordered, usage } = item;
  const required = [...shared, ...each];
  const say = words().hints;
  const hints = {
    "sign.licence.to_s": assistants
      ? say.subscribedTerm
      : ordered?.unit === "month"
        ? say.orderedTerm
        : say.defaultTerm,
    "accept.score_ppm": say.score,
    "reject.score_ppm": say.score,
    "sign.licence.purposes": say.purposes,
    "sign.licence.acts": say.acts,
    "sign.forum": say.forum,
    "count.units": say.runningCounts(count(usage?.seller_count?.units ?? 0)),
    invoice: lacksInvoice(item, by) ? say.lateInvoice : say.invoice,
  };
  const only = [...required, ...more];
  const spec = formSpec(kind, {
    by,
    currency,
    fixed,
    hints,
    only,
    required: required.filter((path) => path !== "sign.text"),
  });
  const inputs = spec.inputs.map((input) => {
    const Assistant = assistants?.[input.path];
    if (Assistant) return { ...input, Assistant };
    return more.includes(input.path) ? { ...input, required: false, prominent: false } : input;
  });
  return { ...spec, inputs: amountMinor === "0" ? inputs.map(withoutAmounts) : inputs };
}

/** For the milestones of a free deal. */
const withoutAmounts = (input: Input): Input => ({
  ...input,
  members: input.members.filter(({ kind }) => kind !== "amount"),
});

/** The only response to a blocked step of a deal is to reject its order. */
const possibleResponses = (item: Item) =>
  responsesTo(item).filter(({ name }) => !isDeal(item) || !item.next.blocked || name === "rejectOrder");

/** Stands in for the seller's late invoice, so that the other payees need not wait for it. */
function settlementNote(item: Item, { fixed }: TaskResponse): File {
  const say = words();
  const number = `${orderNumber(item)}-${item.next.milestone}`;
  const { amount_minor: amount } = fixed;
  return new File(
    [say.settlementNote(number, item.id, `${amount} ${item.currency}`)],
    say.settlementNoteFile(number),
  );
}

export function loadEntries(items: readonly Item[], by: string): Promise<Entry[]> {
  const entry = async (item: Item, response: TaskResponse): Promise<Entry> => {
    const spec = specOf(response, by, item);
    const stored = await prefill(spec, response.fixed);
    const forum = response.kind === "contract sign" && (await soleArbitrator());
    const payout = stateOf(item, "payout");
    const account = payout && `${payout.exchange}/${payout.currency}`;
    const contract = stateOf(item, "contract");
    const initial = {
      ...stored,
      ...(forum && { "sign.forum": forum }),
      ...(lacksInvoice(item, by) && { invoice: settlementNote(item, response) }),
      ...response.initial,
    };
    const sides = contract && `${contract.seller} ${contract.buyer}`;
    return { key: itemKey(item), item, response, spec, initial, account, sides };
  };
  return Promise.all(
    items.flatMap((item) => possibleResponses(item).map((response) => entry(item, response))),
  );
}
