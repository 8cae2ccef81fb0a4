import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Badge } from "../../../components/Badge.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { Section } from "../../../components/Layout.tsx";
import { Problem, SignInRequired } from "../../../components/Problem.tsx";
import { Table } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { askSite, ownDevice, resume, signingKeysIn, type Vault } from "../../../identity/site/account.ts";
import { ConfirmMail } from "../../../identity/site/ConfirmMail.tsx";
import { type Account, useAccount } from "../../../identity/site/device.ts";
import { PasswordForm } from "../../../identity/site/PasswordForm.tsx";
import { passwordCredential, seal } from "../../../identity/site/sealing.ts";
import { useNewPassword } from "../../../identity/site/use_new_password.tsx";
import { initialEntries } from "../../../joining/entries.ts";
import { applyWithAccount, newAccountKey } from "../../../joining/site_application.ts";
import { useLoaded } from "../../../loaded.ts";
import { sitePortal } from "../../../portal/client.ts";
import { moment } from "../../../time.ts";
import { words } from "./words.ts";

interface ChangeProps {
  readonly account: Account;
  /** The id of a device. */
  readonly id?: string | undefined;
  readonly cancel: ComponentChildren;
  readonly done: (notice: string) => void;
}

const forms = { password: NewPassword, mail: NewMail, removal: Removal, systemKey: NewSystemKey };

export default function SiteAccount() {
  const say = words();
  const account = useAccount();
  const { problem, again } = useLoaded(resume, []);
  const [change, setChange] = useState<{ name: keyof typeof forms; id?: string }>();
  const [notice, setNotice] = useState("");
  if (!account) return <SignInRequired isPart />;
  if (change) {
    const Change = forms[change.name];
    const done = (text: string) => {
      setChange(undefined);
      setNotice(text);
      again();
    };
    const cancel = <Button onClick={() => done("")}>{say.cancel}</Button>;
    return (
      <Section title={say.changes[change.name]}>
        <Change {...{ account, cancel, done }} id={change.id} />
      </Section>
    );
  }
  const button = (name: keyof typeof forms) => (
    <Button onClick={() => setChange({ name })}>{say.changes[name]}</Button>
  );
  return (
    <>
      {problem && <Problem problem={problem} again={again} />}
      {notice && <Banner tone="valid">{notice}</Banner>}
      <Section title={<UserText text={account.name} />}>
        <Facts rows={[[say.email, <UserText text={account.mail} />]]} />
        <div class="actions">{[button("password"), button("mail")]}</div>
      </Section>
      <Table<Account["devices"][number]>
        caption={say.devices}
        rows={account.devices}
        columns={[
          { title: say.device, show: ({ name }) => <UserText text={name} /> },
          { title: say.lastUsed, show: ({ used_ms }) => moment(used_ms) },
          {
            title: say.action,
            show: ({ id, current }) =>
              current ? (
                <Badge>{say.thisDevice}</Badge>
              ) : (
                <Button onClick={() => setChange({ name: "removal", id })}>{say.remove}</Button>
              ),
          },
        ]}
      />
      {!account.isClerk && (
        <Section title={say.lostDevice}>
          {Object.values(say.lostDeviceWhy).map((text) => (
            <p key={text}>{text}</p>
          ))}
          <div class="actions">{button("systemKey")}</div>
        </Section>
      )}
    </>
  );
}

function NewPassword({ account, cancel, done }: ChangeProps) {
  const say = words();
  const password = useNewPassword(account.mail);
  const save = async ({ access, keys }: Vault) => {
    const next = await passwordCredential(password.value, account.salt);
    await askSite("account", { ...access, new_proof: next.token, vault: await seal(keys, next) });
    done(say.passwordChanged);
  };
  return (
    <PasswordForm submit={say.save} actions={cancel} check={password.check} onOpened={save}>
      {password.fields}
    </PasswordForm>
  );
}

function NewMail({ cancel, done }: ChangeProps) {
  const say = words();
  const [mail, setMail] = useState<string>();
  const save = ({ access }: Vault) =>
    askSite("account", { ...access, mail }).then(() => done(say.mailChanged));
  if (mail) return <PasswordForm submit={say.save} actions={cancel} onOpened={save} />;
  return (
    <>
      <p>{say.enterNewMail}</p>
      <ConfirmMail device={ownDevice()?.token} onConfirmed={(visitor) => setMail(visitor.mail)} />
      <div class="actions">{cancel}</div>
    </>
  );
}

function Removal({ id, cancel, done }: ChangeProps) {
  const say = words();
  const remove = ({ access }: Vault) => askSite("removal", { ...access, id }).then(() => done(say.removed));
  return <PasswordForm submit={say.remove} actions={cancel} onOpened={remove} />;
}

function NewSystemKey({ account: { oid, name, mail }, cancel }: ChangeProps) {
  const apply = async (vault: Vault) => {
    const portal = await sitePortal();
    const keys = [newAccountKey(portal, "system"), ...signingKeysIn(vault)];
    await applyWithAccount(
      portal,
      { ...initialEntries("key"), oid, person: name, email: mail },
      { ...vault, keys },
    );
    location.assign(to("join"));
  };
  return (
    <PasswordForm submit={words().continue} actions={cancel} onOpened={apply}>
      <p>{words().needsOfficer}</p>
    </PasswordForm>
  );
}
