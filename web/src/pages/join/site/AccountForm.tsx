import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../../../components/Button.tsx";
import { Form } from "../../../components/Form.tsx";
import { Section } from "../../../components/Layout.tsx";
import { Problem } from "../../../components/Problem.tsx";
import type { NewKey } from "../../../identity/keys.ts";
import { needsNewCode, recoveryKey, type Visitor } from "../../../identity/site/account.ts";
import { ConfirmMail } from "../../../identity/site/ConfirmMail.tsx";
import { account } from "../../../identity/site/device.ts";
import { keptState, useKeeping } from "../../../identity/site/kept.ts";
import { Username } from "../../../identity/site/PasswordForm.tsx";
import { newRecoveryCode } from "../../../identity/site/recovery_code.ts";
import { passwordCredential } from "../../../identity/site/sealing.ts";
import { useNewPassword } from "../../../identity/site/use_new_password.tsx";
import { useAttempt } from "../../../identity/use_attempt.ts";
import { type Entries, initialEntries, tidied } from "../../../joining/entries.ts";
import { RecoveryDelay } from "../../../joining/RecoveryDelay.tsx";
import { sendApplication } from "../../../joining/send.ts";
import { applyWithAccount, newAccountKey } from "../../../joining/site_application.ts";
import { words } from "../../../joining/words.ts";
import type { Portal } from "../../../portal/client.ts";
import { FormFields } from "../FormFields.tsx";
import { useEntries } from "../use_entries.ts";
import { WriteDown } from "./WriteDown.tsx";

interface Props {
  readonly portal: Portal;
  readonly kind: Entries["kind"];
  /** Receives the key that has applied. */
  readonly onSent: (first: NewKey) => void;
  /** Shown with the first step. */
  readonly children: ComponentChildren;
}

export function AccountForm({ portal, kind, onSent, children }: Props) {
  const say = words();
  const purpose = kind === "join" ? "join" : "key";
  const kept = keptState<{ visitor: Visitor; entries: Entries; sawCode: boolean }>(kind);
  const [isCodeReplaced] = useState(kept.sawCode);
  const [step, setStep] = useState<"mail" | "details" | "code">(kept.visitor ? "details" : "mail");
  const [visitor, setVisitor] = useState(kept.visitor);
  const { entries, errors, change, validate } = useEntries(() => ({
    ...initialEntries(kind),
    oid: account()?.oid ?? "",
    person: account()?.name ?? "",
    ...kept.entries,
  }));
  useKeeping(kind, {
    visitor,
    entries: { ...entries, licence: undefined },
    sawCode: kept.sawCode || step === "code",
  });
  const password = useNewPassword(entries.email);
  const [code] = useState(() => newRecoveryCode(portal.site?.scheme ?? "ed25519"));
  const [isWrittenDown, setWrittenDown] = useState(kind === "key");
  const [created] = useState(() => ["system", "cdo", "finance"].map((usage) => newAccountKey(portal, usage)));
  const { attempt, isBusy, problem } = useAttempt();
  useEffect(() => void scrollTo(0, 0), [step]);

  if (step === "mail" || !visitor) {
    const onConfirmed = (confirmed: Visitor) => {
      setVisitor(confirmed);
      change({ email: confirmed.mail });
      setStep("details");
    };
    return (
      <>
        {children}
        <Section>
          <ConfirmMail expired={visitor?.mail} onConfirmed={onConfirmed} />
        </Section>
      </>
    );
  }
  const send = async () => {
    const ready = tidied(entries);
    const officer = kind === "key" ? [] : [recoveryKey(code.join(""))];
    const keys = [
      ...officer,
      ...created.filter(({ usage }) => usage !== "system" || ready.oid !== portal.operator),
    ];
    setWrittenDown(true);
    try {
      if (kind === "recovery") {
        await sendApplication(portal, ready, officer);
      } else {
        const credential = await passwordCredential(password.value, visitor.salt);
        const access = { device: visitor.device, proof: credential.token };
        await applyWithAccount(portal, ready, { access, password: credential, keys });
      }
      onSent(keys[0] as NewKey);
    } catch (fault) {
      if (!needsNewCode(fault)) throw fault;
      setStep("mail");
    }
  };
  if (step === "code") {
    const back = <Button onClick={() => setStep("details")}>{say.back}</Button>;
    return (
      <WriteDown
        code={code}
        isReplacement={isCodeReplaced}
        isBusy={isBusy}
        back={back}
        onChecked={() => attempt(send)}
      >
        {problem && <Problem problem={problem} />}
      </WriteDown>
    );
  }
  const licenceBytes = portal.licence_bytes;
  const submit = async () => {
    const hasPassword = kind === "recovery" || password.check();
    const isValid = await validate({ purpose, licenceBytes, needsPassphrase: false, hasLicence: false });
    if (isValid && hasPassword) await (isWrittenDown ? send() : setStep("code"));
  };
  return (
    <Section>
      <Form submit={isWrittenDown ? say.send : say.continue} isBusy={isBusy} onSubmit={() => attempt(submit)}>
        <FormFields
          {...{ purpose, entries, errors, change, licenceBytes }}
          hasKeys
          storedLicence={undefined}
        />
        <Username mail={visitor.mail} />
        {kind === "recovery" ? <RecoveryDelay /> : password.fields}
        {problem && <Problem problem={problem} />}
      </Form>
    </Section>
  );
}
