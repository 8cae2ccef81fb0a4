import { to } from "../../address.ts";
import { dayOf } from "./day.ts";
import type { Register } from "./register.ts";
import { SaveExtract } from "./SaveExtract.tsx";
import { words } from "./words.ts";

interface Props {
  readonly register: Register;
  /** Undefined: today. */
  readonly day: string | undefined;
}

/** Any day since the application. The address has it, so that a copy of that day can be shared. */
export function DayField({ register, day }: Props) {
  const { id, registration, rights, nowMs } = register;
  const say = words();
  const firstMs = Number(registration.rows[0]?.time_ms ?? nowMs);
  const choose = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const { value, validity } = currentTarget;
    if (value && validity.valid) location.hash = to("title", id, { at: value });
  };
  return (
    <form class="title-day" onSubmit={(event) => event.preventDefault()}>
      <label>
        {say.day}{" "}
        <input
          type="date"
          min={dayOf(firstMs)}
          max={dayOf(nowMs)}
          value={day ?? dayOf(nowMs)}
          onChange={choose}
        />
      </label>
      {day && <a href={to("title", id)}>{say.today}</a>}
      <button type="button" onClick={() => print()}>
        {say.print}
      </button>
      {rights.length > 0 && <SaveExtract register={register} day={day} />}
    </form>
  );
}
