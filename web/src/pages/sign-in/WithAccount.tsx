import { useEffect, useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { AppSteps } from "../../identity/app_steps/AppSteps.tsx";
import { signOut } from "../../identity/sign_out.ts";
import { signInWithVault, type Visitor } from "../../identity/site/account.ts";
import { ConfirmMail } from "../../identity/site/ConfirmMail.tsx";
import { useAccount } from "../../identity/site/device.ts";
import { PasswordForm } from "../../identity/site/PasswordForm.tsx";
import { words } from "../../identity/site/words.ts";

/** The site's sign-in. */
export default function WithAccount({ next }: { next: string | undefined }) {
  const say = words();
  const account = useAccount();
  const [visitor, setVisitor] = useState<Visitor>();
  const [expired, setExpired] = useState<string>();
  useEffect(() => {
    if (account?.isReady === false) location.replace(to("join"));
  }, [account]);
  const onExpired = () => {
    setExpired(visitor?.mail);
    setVisitor(undefined);
  };
  const side = (
    <Section title={say.noAccount}>
      <p>{say.summaries.key}</p>
      <a href={to("join", { for: "key" })}>{say.titles.key}</a>
      <Disclosure title={say.ownKeys}>
        <AppSteps next={next} />
      </Disclosure>
    </Section>
  );
  const mail = (visitor ?? account)?.mail;
  return (
    <Columns side={side}>
      <Section title={mail && <UserText text={mail} />}>
        {mail ? (
          <PasswordForm
            submit={say.signIn}
            actions={<Button onClick={() => signOut(location.hash)}>{say.otherAccount}</Button>}
            {...(visitor
              ? { visitor: { ...visitor, onExpired }, onOpened: signInWithVault }
              : { unlocks: true })}
          >
            <p class="quiet">{say.remembers}</p>
          </PasswordForm>
        ) : (
          <ConfirmMail expired={expired} onConfirmed={setVisitor} />
        )}
      </Section>
    </Columns>
  );
}
