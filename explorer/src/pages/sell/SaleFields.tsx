import { Field } from "../../components/Field.tsx";
import { OfferField } from "./OfferField.tsx";
import { Parties } from "./Parties.tsx";
import type { Form, Mistakes } from "./terms.ts";
import type { Market, Ware } from "./wares.ts";
import { words } from "./words.ts";

interface Props {
  readonly market: Market;
  readonly ware: Ware;
  readonly form: Form;
  readonly fill: (change: Partial<Form>) => void;
  readonly mistakes: Mistakes;
  readonly currency: string;
  /** Whether an agreement shares its income; undefined until that is known. */
  readonly isAgreed: boolean | undefined;
  /** The offer was to be prepared, so what is missing is a mistake now. */
  readonly isAsked: boolean;
  readonly choose: (product: string) => void;
  readonly prepare: (event: Event) => void;
}

export function SaleFields(props: Props) {
  const { market, ware, form, fill, mistakes, currency, isAgreed, isAsked, choose, prepare } = props;
  const say = words();
  return (
    <form class="fields" onSubmit={prepare} noValidate>
      <Field label={say.product} error={mistakes.product}>
        <select value={ware.id} onChange={({ currentTarget }) => choose(currentTarget.value)}>
          {market.wares.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </Field>
      <Field label={say.price(currency)} error={isAsked || form.price ? mistakes.price : undefined}>
        <input
          inputMode="decimal"
          placeholder="10,000.00"
          value={form.price}
          onInput={({ currentTarget }) => fill({ price: currentTarget.value })}
        />
      </Field>
      <Field label={say.exchange} error={mistakes.exchange}>
        <select
          value={form.exchange}
          onChange={({ currentTarget }) => fill({ exchange: currentTarget.value })}
        >
          {market.exchanges.map(({ exchange, name }) => (
            <option key={exchange} value={exchange}>
              {name}
            </option>
          ))}
        </select>
      </Field>
      {isAgreed && <p class="quiet">{say.agreed}</p>}
      {isAgreed === false && <Parties form={form} fill={fill} mistakes={mistakes} />}
      <Field label={say.purposes} error={mistakes.purposes}>
        <input
          size={30}
          value={form.purposes}
          placeholder="traffic-planning research"
          onInput={({ currentTarget }) => fill({ purposes: currentTarget.value })}
        />
      </Field>
      <OfferField mistake={isAsked ? mistakes.offer : undefined} take={(offer) => fill({ offer })} />
      <p>
        <button type="submit" class="primary">
          {say.prepare}
        </button>
      </p>
    </form>
  );
}
