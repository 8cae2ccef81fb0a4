import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { hasCode } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Columns } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isSite } from "../../connection.ts";
import { holdNewKeys, type NewKey, startAddress } from "../../identity/keys.ts";
import { type KeyState, keyStatus } from "../../identity/registered.ts";
import { signInWith } from "../../identity/unlock.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { type Application, applicationPath } from "../../joining/application.ts";
import { ApplicationStatus, Code, Details } from "../../joining/Details.tsx";
import { RecoveryDelay } from "../../joining/RecoveryDelay.tsx";
import { words } from "../../joining/words.ts";
import { ledgerTime, subjectFields } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { Thread } from "../../messages/Thread.tsx";
import { askPortal, isPortalDown, type Portal, portals } from "../../portal/client.ts";
import { moment } from "../../time.ts";
import ApplicationForm from "./ApplicationForm.tsx";
import { Operator } from "./Operator.tsx";
import { forgetSent } from "./sent.ts";

export interface Found {
  readonly portal: Portal;
  readonly application: Application;
  /** The start of the key's validity, if the key is registered but not valid yet. */
  readonly waitsUntilMs: number | undefined;
}

export async function findApplication({ key, seed }: NewKey, all: readonly Portal[], signal: AbortSignal) {
  for (const portal of all) {
    const application = await askPortal<Application>(portal, applicationPath(key), { seed, signal }).catch(
      (fault) => {
        if (!hasCode(fault, "E_NOT_FOUND") && !hasCode(fault, "E_NOT_PARTY")) throw fault;
      },
    );
    if (!application) continue;
    const state = application.status === "approved" && (await subjectFields<KeyState>(`key/${key}`, signal));
    const waits = state && keyStatus(state, await ledgerTime(signal)) === "waiting";
    return { portal, application, waitsUntilMs: waits ? Number(state.not_before_s) * 1000 : undefined };
  }
  return undefined;
}

const close = () => holdNewKeys([]);

/** The application of unregistered keys, or the form if they have none. */
export default function Applicant({ keys }: { keys: readonly NewKey[] }) {
  const say = words();
  const first = keys[0] as NewKey;
  const [isEditing, setEditing] = useState(false);
  const load = async (signal: AbortSignal) => {
    const all = await portals();
    const found = await findApplication(first, all, signal);
    // A portal that is down may have the application.
    return { all: !found && (await isPortalDown()) ? [] : all, found };
  };
  // Sending discards the previous answer, which would otherwise show until the next one arrives.
  const [sent, setSent] = useState(0);
  const loaded = useLoaded(load, [sent], { everyMs: 5000 });
  const onSent = () => {
    setEditing(false);
    setSent(sent + 1);
  };
  const page = ({ all, found }: Awaited<ReturnType<typeof load>>) => {
    if (found && !isEditing) return <AppStatus {...found} keys={keys} edit={() => setEditing(true)} />;
    const kind = found?.application.kind ?? first.application;
    const purpose = kind === "recovery" || found?.application.replaces ? "lost" : (kind ?? "join");
    const portal = found?.portal ?? all.find(({ admits }) => admits || purpose !== "join");
    return (
      <>
        <PageHeader
          title={say.titles[purpose]}
          actions={!found && <Button onClick={close}>{say.close}</Button>}
        />
        {!found && (
          <Banner tone={portal ? "info" : "down"}>
            {portal ? say.noApplication(first.fileName) : say.noPortal}
          </Banner>
        )}
        {portal && (
          <ApplicationForm
            {...{ purpose, portal, keys, onSent }}
            previous={found?.application}
            onCancel={found && (() => setEditing(false))}
          />
        )}
      </>
    );
  };
  return <Answer of={loaded}>{page}</Answer>;
}

type StatusProps = Found & { readonly keys: readonly NewKey[]; readonly edit: () => void };

function AppStatus(props: StatusProps) {
  const {
    application: { kind, oid, status },
    waitsUntilMs,
    keys,
  } = props;
  const say = words();
  const { attempt, isBusy, problem, errorAt } = useAttempt();
  const enter = async () => {
    await signInWith(keys);
    forgetSent();
    location.replace(startAddress(oid));
  };
  const actions = [
    status === "approved" && !waitsUntilMs && (
      <Button kind="primary" disabled={isBusy} onClick={() => attempt(enter)}>
        {say.enter}
      </Button>
    ),
    <Button onClick={close}>{say.close}</Button>,
  ];
  return (
    <Status {...props} actions={actions} comeBack={say.comeBack} onWithdrawn={close}>
      {problem && <Problem problem={problem} />}
      {errorAt("keys") && <Banner tone="down">{errorAt("keys")}</Banner>}
      {status === "approved" && (
        <Banner tone="valid" title={waitsUntilMs ? say.validFrom(moment(waitsUntilMs)) : say.canSignIn}>
          {kind === "recovery" && say.revokeLost}
        </Banner>
      )}
    </Status>
  );
}

interface Surroundings extends Record<"actions" | "comeBack" | "children", ComponentChildren> {
  readonly onWithdrawn: () => void;
}

export function Status({
  portal,
  application,
  keys,
  edit,
  actions,
  comeBack,
  onWithdrawn,
  children,
}: StatusProps & Surroundings) {
  const say = words();
  const { key, seed } = keys[0] as NewKey;
  const { kind, status, reason } = application;
  const [isWithdrawing, setWithdrawing] = useState(false);
  const { attempt, isBusy, problem } = useAttempt();
  const withdraw = async () => {
    await askPortal(portal, applicationPath(key), { method: "DELETE", seed });
    forgetSent();
    onWithdrawn();
  };
  const changes = status !== "approved" && [
    <Button kind={status === "refused" ? "primary" : undefined} onClick={edit}>
      {say.correct}
    </Button>,
    <Button kind="danger" onClick={() => setWithdrawing(true)}>
      {say.withdraw}
    </Button>,
  ];
  // The app trusts only its own key, whereas the site's pages come from the portal anyway.
  const own: Application["keys"] = isSite ? application.keys : [{ ...application.keys[0], public_key: key }];
  return (
    <>
      <PageHeader
        title={say.yourApplication}
        context={say.kinds[kind]}
        status={<ApplicationStatus status={status} />}
        actions={[changes, actions]}
      />
      {isWithdrawing && (
        <Banner
          tone="warning"
          actions={[
            <Button kind="danger" disabled={isBusy} onClick={() => attempt(withdraw)}>
              {say.withdrawConfirm}
            </Button>,
            <Button onClick={() => setWithdrawing(false)}>{say.cancel}</Button>,
          ]}
        >
          {say.withdrawWhy}
        </Banner>
      )}
      {problem && <Problem problem={problem} />}
      {status === "pending" && (
        <Banner tone="pending" title={kind === "key" ? say.awaitsOfficer : say.awaitsExchange}>
          {comeBack}
        </Banner>
      )}
      {status === "pending" && kind === "recovery" && <RecoveryDelay />}
      {status === "refused" && (
        <Banner tone="down" title={say.reason}>
          <UserText text={reason ?? ""} most={500} />
        </Banner>
      )}
      {children}
      <Columns side={kind !== "key" && <Operator portal={portal} />}>
        {status === "pending" && (
          <Code of={{ kind, keys: own }}>{kind === "key" ? say.codeHintOfficer : say.codeHint}</Code>
        )}
        <Details application={application} portal={portal} seed={seed} />
        <Thread id={key} portal={portal} seed={seed} />
      </Columns>
    </>
  );
}
