import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Field } from "../../components/Field.tsx";
import { Problem } from "../../components/Problem.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { codeLabel } from "../../ledger/words.ts";
import { words } from "./words.ts";

interface Props {
  readonly listing: string;
  readonly fields: Required<Shape<"ListingState">>;
  readonly nowMs: number;
  readonly buyer: string | undefined;
}

const dayMs = 86_400_000;
const mostUnits = 1_000_000;
/** How long the seller may think about it, unless the buyer says otherwise. */
const usualDays = 30;

/** Ends in a draft of the order. */
export function OrderForm({ listing, fields, nowMs, buyer }: Props) {
  const { price_minor, price_version, currency, purposes } = fields;
  const say = words();
  const [quantity, setQuantity] = useState(1);
  const [purpose, setPurpose] = useState(purposes[0] ?? "");
  const [days, setDays] = useState(usualDays);
  const [order, setOrder] = useState<Shape<"OrderPlace">>();
  const [isPlaced, setPlaced] = useState(false);
  if (!buyer) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} />;

  const total = (BigInt(price_minor) * BigInt(quantity)).toString();
  const place = (event: Event) => {
    event.preventDefault();
    const open_until_s = String(Math.floor((nowMs + days * dayMs) / 1000));
    setOrder({ listing, price_version, quantity, total_minor: total, purpose, open_until_s });
  };
  if (order) {
    return (
      <section>
        <DraftToSign
          by={buyer}
          records={[{ body: "Order", fields: { place: order } }]}
          onAccepted={() => setPlaced(true)}
        />
        {isPlaced ? (
          <p>
            {say.placed} <a href={to("tasks")}>{say.tasks}</a>
          </p>
        ) : (
          <button type="button" onClick={() => setOrder(undefined)}>
            {say.change}
          </button>
        )}
      </section>
    );
  }
  return (
    <form class="fields" onSubmit={place}>
      <h2>{say.order}</h2>
      <Field label={say.quantity}>
        <input
          type="number"
          min="1"
          max={mostUnits}
          required
          value={quantity}
          onChange={({ currentTarget }) => setQuantity(currentTarget.valueAsNumber || 1)}
        />
      </Field>
      {purposes.length > 0 && (
        <Field label={say.purpose}>
          <select value={purpose} onChange={({ currentTarget }) => setPurpose(currentTarget.value)}>
            {purposes.map((one) => (
              <option key={one} value={one}>
                {codeLabel("purposes", one) ?? one}
              </option>
            ))}
          </select>
        </Field>
      )}
      <Field label={say.days}>
        <input
          type="number"
          min="1"
          max="365"
          required
          value={days}
          onChange={({ currentTarget }) => setDays(currentTarget.valueAsNumber || usualDays)}
        />
      </Field>
      <p>{say.total(money(total, currency))}</p>
      <p>
        <button type="submit" class="primary">
          {say.prepare}
        </button>
      </p>
    </form>
  );
}
