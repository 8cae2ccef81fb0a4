import type { ComponentChildren } from "preact";
import { Button } from "./Button.tsx";

interface Props {
  /** The text of the primary button. */
  readonly submit: string;
  /** Validates the values itself: the browser's messages would not be in the page's language. */
  readonly onSubmit: () => unknown;
  readonly isBusy?: boolean;
  /** Further buttons, such as Back. */
  readonly actions?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Form({ submit, onSubmit, isBusy, actions, children }: Props) {
  const send = async (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    await onSubmit();
    setTimeout(() => {
      const invalid = form.querySelector<HTMLElement>("[aria-invalid=true]");
      invalid?.closest("details")?.setAttribute("open", "");
      invalid?.focus();
    });
  };
  return (
    <form class="fields stack" noValidate onSubmit={send}>
      {children}
      <div class="actions">
        <Button kind="primary" submit disabled={isBusy}>
          {submit}
        </Button>
        {actions}
      </div>
    </form>
  );
}

interface OptionProps {
  /** The name of a radio group. Without it, the option is a checkbox. */
  readonly group?: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  readonly children: ComponentChildren;
}

export function Option({ group, checked, onChange, children }: OptionProps) {
  const type = group ? ({ type: "radio", name: group } as const) : ({ type: "checkbox" } as const);
  return (
    <label class="option">
      <input {...type} checked={checked} onChange={(event) => onChange(event.currentTarget.checked)} />
      <span>{children}</span>
    </label>
  );
}
