import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SignInRequired } from "../../components/Problem.tsx";
import { isSigningApp, isSite } from "../../connection.ts";
import { SiteFirst } from "../../identity/app_steps/AppSteps.tsx";
import { useNewKeys } from "../../identity/keys.ts";
import type { Purpose } from "../../joining/entries.ts";
import { words } from "../../joining/words.ts";
import { useLoaded } from "../../loaded.ts";
import { type Portal, portals } from "../../portal/client.ts";
import { GetApp } from "./GetApp.tsx";
import { Operator } from "./Operator.tsx";

// A visitor of a node's pages needs none of these.
const Applicant = lazy(() => import("./Applicant.tsx"));
const ApplicationForm = lazy(() => import("./ApplicationForm.tsx"));
const Joining = lazy(() => import("./site/Joining.tsx"));
const StaffKey = lazy(() => import("../../joining/StaffKey.tsx"));
const RegisterKeys = lazy(() => import("./RegisterKeys.tsx"));

/**
 * "#/join/OPERATOR" applies for membership, "?for=key" and "?for=lost" for a key. "?for=setup" follows the first sign-in.
 * "?for=staff" creates a key for a deployment's description.
 */
export default function Join({ who, path: [operator], query }: PageProps) {
  const wanted = query.get("for");
  const next = query.get("next");
  if (isSite) return <Joining key={wanted} wanted={wanted} />;
  if (wanted === "staff" && isSigningApp) return <StaffKey />;
  if (wanted === "setup")
    return who ? (
      <RegisterKeys oid={who.oid} next={next?.startsWith("#/") ? next : to("")} />
    ) : (
      <SignInRequired />
    );
  const purpose = wanted === "key" || wanted === "lost" ? wanted : "join";
  return <Apply key={purpose} purpose={purpose} operator={operator} />;
}

function Apply({ purpose, operator }: { purpose: Purpose; operator: string | undefined }) {
  const say = words();
  const held = useNewKeys();
  const loaded = useLoaded(portals, []);
  const page = (all: readonly Portal[]) => {
    if (held.length > 0) return <Applicant key={held[0]?.key} keys={held} />;
    const offered = all.filter(
      (one) => (purpose !== "join" || one.admits) && (!operator || one.operator === operator),
    );
    const [portal] = offered;
    const header = <PageHeader title={say.titles[purpose]}>{portal && say.summaries[purpose]}</PageHeader>;
    if (!portal) return [header, <WithoutPortal purpose={purpose} again={loaded.again} />];
    if (purpose === "join" && offered.length > 1) return [header, offered.map(exchangeChoice)];
    return [
      header,
      isSigningApp ? (
        <ApplicationForm purpose={purpose} portal={portal} />
      ) : (
        <SiteFirst portal={portal}>
          <GetApp purpose={purpose} portal={portal} />
        </SiteFirst>
      ),
    ];
  };
  return <Answer of={loaded}>{page}</Answer>;
}

const exchangeChoice = (portal: Portal) => (
  <Operator
    key={portal.url}
    portal={portal}
    invites
    actions={<Button href={to("join", portal.operator)}>{words().titles.join}</Button>}
  />
);

function WithoutPortal({ purpose, again }: { purpose: Purpose; again: () => void }) {
  const say = words().offline;
  return (
    <Section title={say.title}>
      <p>{say[purpose]}</p>
      <p>{say.commands}</p>
      <pre>{"circula key new NAME --encrypt\ncircula key show NAME --possession CREDIT_CODE"}</pre>
      <div class="actions">
        <Button onClick={again}>{say.retry}</Button>
        <Button href={to("organisations", { role: "exchange" })}>{say.exchanges}</Button>
      </div>
    </Section>
  );
}
