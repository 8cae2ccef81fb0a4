import { useEffect } from "preact/hooks";
import { type PageProps, readAddress, to } from "../../address.ts";
import { ask, hasCode } from "../../api.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { isSigningApp, isSite } from "../../connection.ts";
import { AppSteps } from "../../identity/app_steps/AppSteps.tsx";
import { startAddress } from "../../identity/keys.ts";
import { UnlockKeys } from "../../identity/UnlockKeys.tsx";
import { KeyRequests } from "../../joining/KeyRequests.tsx";
import { usePortal } from "../../portal/client.ts";
import { Invitation } from "../../portal/Operator.tsx";
import { sessionToken } from "../../session.ts";
import { words } from "./words.ts";

const WithAccount = lazy(() => import("./WithAccount.tsx"));

export default function SignIn({ who, query }: PageProps) {
  const wanted = query.get("next");
  const next =
    wanted?.startsWith("#/") && !["sign-in", "join"].includes(readAddress(wanted).page) ? wanted : undefined;
  useEffect(() => {
    if (who) void leaveIfSignedIn(startAddress(who.oid, next));
  }, [who, next]);
  return who ? null : <Methods next={next} isFromLink={query.get("via") === "link"} />;
}

async function leaveIfSignedIn(next: string): Promise<void> {
  // The session may have expired since the shell checked it.
  const hasExpired = await ask("/v1/whoami").then(
    () => false,
    (fault) => hasCode(fault, "E_SESSION"),
  );
  // The user may already have opened another page.
  if (!hasExpired && readAddress(location.hash).page === "sign-in") location.replace(next);
}

function Methods({ next, isFromLink }: { next: string | undefined; isFromLink: boolean }) {
  const say = words();
  const retry = <Button onClick={() => location.reload()}>{say.tryAgain}</Button>;
  return (
    <>
      <PageHeader title={say.signIn} />
      {sessionToken() ? (
        <Banner tone="down" title={say.unchecked} actions={retry} />
      ) : (
        isFromLink && (
          <Banner tone="warning" title={say.expired}>
            {say.expiredWhy}
          </Banner>
        )
      )}
      <Invitation />
      {isSite ? <WithAccount next={next} /> : isSigningApp ? <WithKey /> : <WithApp next={next} />}
    </>
  );
}

function WithKey() {
  const say = words();
  const side = (
    <Section title={say.checkNode}>
      <p>{say.checkNodeWhy}</p>
      <div class="actions">
        <Button href={to("settings", "connection")}>{say.settings}</Button>
      </div>
    </Section>
  );
  return (
    <Columns side={side}>
      <Section>
        <UnlockKeys signsIn submit={say.signIn} />
        <KeyRequests />
      </Section>
      <Section title={say.whichKeys}>
        <p>{say.chooseAll}</p>
        <Facts rows={Object.entries(say.keyUses).map(([usage, use]) => [`${usage}.pem`, use])} />
      </Section>
    </Columns>
  );
}

function WithApp({ next }: { next: string | undefined }) {
  const say = words();
  const portal = usePortal();
  const side = (
    <Section title={say.why}>
      <p>{say.whyApp}</p>
    </Section>
  );
  return (
    <Columns side={side}>
      <Section title={portal?.site ? undefined : say.useApp}>
        <AppSteps next={next} />
        <KeyRequests />
      </Section>
    </Columns>
  );
}
