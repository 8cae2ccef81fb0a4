import { useState } from "preact/hooks";
import { Field, TextInput } from "../../components/Field.tsx";
import { minPassword, passwordFault } from "./new_password.ts";
import { secretInput } from "./PasswordForm.tsx";
import { words } from "./words.ts";

/** The fields for a new password. They show their faults after the first `check()`. */
export function useNewPassword(mail: string) {
  const say = words();
  const [value, setValue] = useState("");
  const [repeated, setRepeated] = useState("");
  const [isChecked, setChecked] = useState(false);
  const fault = passwordFault(value, mail);
  const errors = { short: say.shortPassword(minPassword), common: say.commonPassword };
  const input = { ...secretInput, autocomplete: "new-password" };
  const fields = (
    <>
      <Field
        label={say.newPassword}
        hint={say.newPasswordHint(minPassword)}
        error={isChecked && fault ? errors[fault] : undefined}
      >
        <TextInput {...input} value={value} onText={setValue} />
      </Field>
      <Field label={say.repeated} error={isChecked && repeated !== value ? say.differs : undefined}>
        <TextInput {...input} value={repeated} onText={setRepeated} />
      </Field>
    </>
  );
  const check = () => {
    setChecked(true);
    return !fault && repeated === value;
  };
  return { value, fields, check };
}
