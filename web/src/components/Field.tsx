import {
  type ComponentChildren,
  type ComponentProps,
  cloneElement,
  isValidElement,
  toChildArray,
} from "preact";
import { useId } from "preact/hooks";
import { words } from "./words.ts";

/** Field passes these to its first child. A custom control must forward them to its input. */
export interface ControlProps {
  readonly id?: string;
  readonly "aria-describedby"?: string;
  readonly "aria-invalid"?: boolean;
}

interface Props {
  readonly label: ComponentChildren;
  readonly hint?: ComponentChildren;
  readonly optional?: boolean | undefined;
  /** The fault and its fix. */
  readonly error?: string | undefined;
  /** The control, optionally followed by a unit or a button. */
  readonly children: ComponentChildren;
}

export function Field({ label, hint, optional, error, children }: Props) {
  const id = useId();
  const [control, ...rest] = toChildArray(children);
  const props: ControlProps = { id, "aria-describedby": `${id}-notes`, "aria-invalid": Boolean(error) };
  return (
    <div class="field">
      <div>
        <label for={id}>{label}</label> {optional && <span class="quiet">{words().optional}</span>}
      </div>
      <div class="control">
        {isValidElement(control) ? cloneElement(control, props) : control}
        {rest}
      </div>
      <div id={`${id}-notes`}>
        <FieldError>{error}</FieldError>
        {hint && <p class="quiet">{hint}</p>}
      </div>
    </div>
  );
}

/** Stays in the document while empty, so that screen readers announce a new error. */
export function FieldError({ children }: { children: string | undefined }) {
  return (
    <p class="field-error" role="status">
      {children}
    </p>
  );
}

/** Controls are the browser's own, which handle screen readers and Chinese input methods. */
export function TextInput({ onText, ...rest }: ComponentProps<"input"> & { onText: (text: string) => void }) {
  return <input type="text" {...(rest as object)} onInput={(event) => onText(event.currentTarget.value)} />;
}
