import { to } from "../address.ts";
import { money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";
import { agreedTotal } from "../messages/agreed_price.ts";
import { loadPricing } from "../messages/pricing.ts";
import { readEvent } from "../messages/unread.ts";
import { words } from "../messages/words.ts";

interface Props {
  readonly order: string;
  readonly reader: string;
}

async function load({ order, reader }: Props, signal: AbortSignal) {
  const agreed = await agreedTotal(order, signal);
  const pricing = agreed && (await loadPricing(order, signal));
  if (!agreed || !pricing || agreed === BigInt(pricing.totalMinor)) return undefined;
  if (!pricing.contract) return { ...pricing, agreed, request: undefined };
  const { pendingRequests, bodyOf } = await imported(import("../draft/requests.ts"));
  const request = (await pendingRequests(reader, signal)).find((one) => {
    const { contract, total_minor } = bodyOf(one, "Contract")?.amend ?? {};
    return contract === pricing.contract && total_minor === String(agreed);
  });
  return { ...pricing, agreed, request: request?.id };
}

/** Empty unless an order's thread has agreed another total than the ledger has. */
export default function PriceStatus(props: Props) {
  const { value } = useLoaded((signal) => load(props, signal), [props.order], {
    everyMs: 15_000,
    on: readEvent,
  });

  if (!value) return null;
  const say = words();
  const { contract, side, currency, request } = value;
  const [agreed, recorded] = [money(value.agreed, currency), money(value.totalMinor, currency)];
  if (!contract)
    return side ? (
      <Banner tone="info" title={say.agreed(agreed)}>
        {say.insteadOf(recorded)}
      </Banner>
    ) : null;
  const action = request ? (
    <Button href={to("inbox", request)}>{say.viewAmendment}</Button>
  ) : (
    side && <Button href={to("new", "contract amend", { "amend.contract": contract })}>{say.amend}</Button>
  );
  return (
    <Banner tone="warning" title={say.notAmended(recorded, agreed)} actions={action}>
      {say.amendFirst}
    </Banner>
  );
}
