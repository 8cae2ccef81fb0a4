import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { imported } from "../../components/lazy.tsx";
import { Problem } from "../../components/Problem.tsx";
import { useAttempt } from "../use_attempt.ts";
import type { Vault, Visitor } from "./account.ts";
import { account } from "./device.ts";
import { words } from "./words.ts";

interface Props {
  /** The text of the primary button. */
  readonly submit: string;
  readonly isDisabled?: boolean | undefined;
  readonly actions?: ComponentChildren;
  /** For a browser that is not remembered. */
  readonly visitor?: Visitor & { readonly onExpired: () => void };
  /** Keeps the signing keys in this tab, before `onOpened`. */
  readonly unlocks?: boolean;
  readonly onOpened?: ((vault: Vault) => unknown) | undefined;
  /** Further fields. */
  readonly children?: ComponentChildren;
  /** Validates the further fields. */
  readonly check?: () => boolean;
}

export const secretInput = { type: "password", maxLength: 256 } as const;

/** Tells a password manager which account the form is for. */
export const Username = ({ mail }: { mail: string | undefined }) => (
  <input type="email" autocomplete="username" value={mail} readOnly hidden />
);

export function PasswordForm(props: Props) {
  const { submit, isDisabled, actions, visitor, unlocks, onOpened, children, check } = props;
  const say = words();
  const [typed, setTyped] = useState("");
  const { attempt, isBusy, errorAt, problem } = useAttempt();
  const isShown = useRef(true);
  useEffect(
    () => () => {
      isShown.current = false;
    },
    [],
  );
  const open = async () => {
    const { needsNewCode, openVault, unlockVault } = await imported(import("./account.ts"));
    try {
      const vault = await openVault(typed, visitor);
      // The check takes seconds, in which the user may have cancelled.
      if (!isShown.current) return;
      if (unlocks) await unlockVault(vault);
      await onOpened?.(vault);
      // A form that stays on the page must not unlock the keys again.
      setTyped("");
    } catch (fault) {
      if (!visitor || !needsNewCode(fault)) throw fault;
      visitor.onExpired();
    }
  };
  return (
    <Form
      submit={isBusy ? say.checking : submit}
      isBusy={isBusy || Boolean(isDisabled)}
      actions={actions}
      onSubmit={() => check?.() !== false && attempt(open)}
    >
      <Username mail={(visitor ?? account())?.mail} />
      <Field
        label={say.password}
        error={errorAt("password") ?? (errorAt("keys") && say.revoked)}
        hint={<a href={to("join", { for: "lost" })}>{say.titles.lost}</a>}
      >
        <TextInput {...secretInput} autocomplete="current-password" value={typed} onText={setTyped} />
      </Field>
      {children}
      {problem && <Problem problem={problem} />}
    </Form>
  );
}
