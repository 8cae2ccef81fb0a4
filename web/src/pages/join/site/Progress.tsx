// An application on the site, from its sending to a working account.

import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Option } from "../../../components/Form.tsx";
import { Section } from "../../../components/Layout.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { InputError } from "../../../identity/input.ts";
import type { NewKey } from "../../../identity/keys.ts";
import { signOut } from "../../../identity/sign_out.ts";
import {
  accountKey,
  askSite,
  readDevice,
  resume,
  signInWithVault,
  type Vault,
} from "../../../identity/site/account.ts";
import type { Account } from "../../../identity/site/device.ts";
import { PasswordForm } from "../../../identity/site/PasswordForm.tsx";
import { RecoveryForm } from "../../../identity/site/RecoveryForm.tsx";
import { words } from "../../../identity/site/words.ts";
import { unlockRegistered } from "../../../identity/unlock.ts";
import { ApplicationStatus } from "../../../joining/Details.tsx";
import { registerKeys } from "../../../joining/site_application.ts";
import { words as joinWords } from "../../../joining/words.ts";
import { useLoaded } from "../../../loaded.ts";
import { takeChosenListing } from "../../../portal/chosen_listing.ts";
import type { Portal } from "../../../portal/client.ts";
import { moment } from "../../../time.ts";
import { type Found, findApplication, Status } from "../Applicant.tsx";
import ApplicationForm from "../ApplicationForm.tsx";

const SignOut = () => <Button onClick={() => signOut()}>{words().signOut}</Button>;

/** Only the key that applied can read an application. Unless this device has that key, the page asks for it. */
export function OwnApplication({ portal, account: { application } }: { portal: Portal; account: Account }) {
  const say = words();
  const [entered, setEntered] = useState<NewKey>();
  const applying = (keys: readonly NewKey[]) => keys.find(({ key }) => key === application?.id);
  const enter = (keys: readonly NewKey[]) => {
    if (!applying(keys)) throw new InputError("keys", say.otherRecoveryCode);
    setEntered(applying(keys));
  };
  const page = (keys: readonly NewKey[]) => {
    const first = entered ?? applying(keys);
    if (first) return <Progress portal={portal} first={first} />;
    return (
      <>
        <PageHeader
          title={joinWords().yourApplication}
          status={application && <ApplicationStatus status={application.status} />}
          actions={<SignOut />}
        />
        {application?.reason && (
          <Banner tone="down" title={joinWords().reason}>
            <UserText text={application.reason} most={500} />
          </Banner>
        )}
        <Section>
          {application?.kind === "join" ? (
            [<p>{say.otherBrowser}</p>, <RecoveryForm submit={say.continue} onKey={(key) => enter([key])} />]
          ) : (
            <PasswordForm submit={say.continue} onOpened={(vault) => enter(vault.keys)} />
          )}
        </Section>
      </>
    );
  };
  const loaded = useLoaded(async () => (await readDevice()).keys.map(accountKey), [application?.id]);
  return <Answer of={loaded}>{page}</Answer>;
}

export function Progress({ portal, first }: { portal: Portal; first: NewKey }) {
  const say = words();
  const [isEditing, setEditing] = useState(false);
  const load = async (signal: AbortSignal) => {
    const found = await findApplication(first, [portal], signal);
    if (found?.application.kind === "key" && found.application.status === "approved") await resume();
    return { found };
  };
  const loaded = useLoaded(load, [isEditing], { everyMs: 5000 });
  const page = ({ found }: { found: Found | undefined }) => {
    if (!found) return <PageHeader title={say.noApplication} actions={<SignOut />} />;
    if (isEditing) return <Correction {...found} first={first} close={() => setEditing(false)} />;
    const { application, waitsUntilMs } = found;
    const { kind, status, oid } = application;
    if (status === "approved" && kind === "join") return <Setup {...found} officer={first} />;
    if (status === "approved" && kind === "recovery")
      return (
        <PageHeader title={waitsUntilMs ? say.recoveredFrom(moment(waitsUntilMs)) : say.recovered}>
          {joinWords().revokeLost}
        </PageHeader>
      );
    const approve = (officer: NewKey) => registerKeys(portal, application, officer).then(resume);
    return (
      <Status
        {...found}
        keys={[first]}
        edit={() => setEditing(true)}
        onWithdrawn={() => location.reload()}
        actions={<SignOut />}
        comeBack={say.comeBack}
      >
        {kind === "key" && oid !== portal.operator && (
          <Section title={say.approveYourself}>
            <RecoveryForm submit={say.continue} onKey={approve} />
          </Section>
        )}
      </Status>
    );
  };
  return <Answer of={loaded}>{page}</Answer>;
}

/** Every key proves its possession again, because the credit code may change. */
function Correction({ portal, application, first, close }: Found & { first: NewKey; close: () => void }) {
  const say = joinWords();
  const [others, setOthers] = useState<readonly NewKey[] | undefined>(application.site ? undefined : []);
  return (
    <>
      <PageHeader title={say.correct} />
      {others ? (
        <ApplicationForm
          purpose={application.kind === "join" ? "join" : "key"}
          portal={portal}
          keys={[first, ...others.filter(({ key }) => key !== first.key)]}
          previous={application}
          onSent={close}
          onCancel={close}
        />
      ) : (
        <Section>
          <PasswordForm
            submit={say.continue}
            actions={<Button onClick={close}>{say.cancel}</Button>}
            onOpened={({ keys }) => setOthers(keys)}
          />
        </Section>
      )}
    </>
  );
}

function Setup({ portal, application, officer }: Found & { officer: NewKey }) {
  const say = words();
  const sells = application.profile?.kinds.some((kind) => kind === "provider" || kind === "merchant");
  const [wantsBank, setWantsBank] = useState(Boolean(sells));
  const finish = async (vault: Vault) => {
    // The applying device has a copy of the officer key, and may be another one.
    for (const { id, current } of (await readDevice()).session.devices)
      if (!current) await askSite("removal", { ...vault.access, id });
    await registerKeys(portal, application, officer);
    await signInWithVault(vault);
    if (wantsBank) await unlockRegistered([officer]);
    const next = takeChosenListing(application.listing);
    location.replace(wantsBank ? to("bank-account", { next }) : next);
  };
  return (
    <>
      <PageHeader title={say.setup} status={<ApplicationStatus status="approved" />} actions={<SignOut />} />
      <Section>
        <p>{say.setupWhy}</p>
        <Option checked={wantsBank} onChange={setWantsBank}>
          {say.setupBank}
        </Option>
        <PasswordForm submit={say.activate} onOpened={finish} />
      </Section>
    </>
  );
}
