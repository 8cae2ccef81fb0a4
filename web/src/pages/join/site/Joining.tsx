import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Columns, Disclosure, Section } from "../../../components/Layout.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { AppSteps } from "../../../identity/app_steps/AppSteps.tsx";
import type { NewKey } from "../../../identity/keys.ts";
import { useAccount } from "../../../identity/site/device.ts";
import { RecoveryForm } from "../../../identity/site/RecoveryForm.tsx";
import { words } from "../../../identity/site/words.ts";
import { words as joinWords } from "../../../joining/words.ts";
import { useLoaded } from "../../../loaded.ts";
import { type Portal, sitePortal } from "../../../portal/client.ts";
import { Operator } from "../Operator.tsx";
import { AccountForm } from "./AccountForm.tsx";
import { OwnApplication, Progress } from "./Progress.tsx";

/** The site's form of "#/join". `wanted` can also be "recovery", for a lost recovery code. */
export default function Joining({ wanted }: { wanted: string | null }) {
  const say = words();
  const account = useAccount();
  const [recovered, setRecovered] = useState<NewKey>();
  const purpose = wanted === "key" || wanted === "lost" || wanted === "recovery" ? wanted : "join";
  const page = (portal: Portal) => {
    if (recovered) return <Progress portal={portal} first={recovered} />;
    if (account && purpose === "join") {
      if (!account.isReady) return <OwnApplication portal={portal} account={account} />;
      const home = (
        <Button kind="primary" href={to("sign-in")}>
          {say.continue}
        </Button>
      );
      return <PageHeader title={say.ready} actions={home} />;
    }
    // An applicant that has lost a password or a code simply applies again.
    const isApplicant = account?.application?.kind === "join" && account.application.status !== "approved";
    const kind = isApplicant ? "join" : purpose === "lost" ? "key" : purpose;
    const side = (
      <>
        <Operator portal={portal} invites={kind === "join"} />
        {kind === "recovery" && (
          <Section title={joinWords().applied}>
            <RecoveryForm submit={say.view} onKey={setRecovered} />
          </Section>
        )}
      </>
    );
    return (
      <>
        <PageHeader title={say.titles[purpose]}>{say.summaries[isApplicant ? "join" : purpose]}</PageHeader>
        <Columns side={side}>
          <AccountForm
            portal={portal}
            kind={kind}
            onSent={(first) => (kind === "recovery" ? setRecovered(first) : location.replace(to("join")))}
          >
            {/* The mail with the decision leads here, often in another browser. */}
            {purpose === "join" && (
              <p>
                {joinWords().applied} <a href={to("sign-in")}>{say.toDecision}</a>
              </p>
            )}
            <Banner tone="info" title={say.trust}>
              <p>{say.trustWhy}</p>
              <Disclosure title={say.ownKeys}>
                <AppSteps />
              </Disclosure>
            </Banner>
          </AccountForm>
        </Columns>
      </>
    );
  };
  return <Answer of={useLoaded(sitePortal, [])}>{page}</Answer>;
}
