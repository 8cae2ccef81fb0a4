import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { DraftInput } from "../../draft/new_record.ts";
import { TextForm } from "../../identity/TextForm.tsx";
import {
  type Application,
  applicationPath,
  byteLength,
  confirmationCode,
} from "../../joining/application.ts";
import { ApplicationStatus, Code, Details } from "../../joining/Details.tsx";
import { words as joinWords } from "../../joining/words.ts";
import { useLoaded } from "../../loaded.ts";
import { Thread } from "../../messages/Thread.tsx";
import { askPortal, type Portal } from "../../portal/client.ts";
import { approvalOf, loadApplication } from "./approval.ts";
import { KeyApproval } from "./KeyApproval.tsx";
import { words } from "./words.ts";

type Loaded = NonNullable<Awaited<ReturnType<typeof loadApplication>>>;

const maxReasonBytes = 500;

export default function Review({ id, oid }: { id: string; oid: string }) {
  const say = words();
  const loaded = useLoaded((signal) => loadApplication(id, oid, signal), [id]);
  const unavailable = (
    <PageHeader title={say.noPortal} actions={<Button onClick={loaded.again}>{say.tryAgain}</Button>} />
  );
  return (
    <Answer of={loaded}>
      {(of) => (of ? <Decision of={of} by={oid} reload={loaded.again} /> : unavailable)}
    </Answer>
  );
}

function Decision({ of, by, reload }: { of: Loaded; by: string; reload: () => void }) {
  const say = words();
  const { portal, application, isProven, isTaken, request } = of;
  const { id, kind, reason, profile, contact, reviewer } = application;
  const [step, setStep] = useState<"approve" | "refuse">();
  const [draft, setDraft] = useState<DraftInput>();
  const [isAccepted, setAccepted] = useState(false);
  const status = isAccepted ? "approved" : application.status;
  const isOpen = status === "pending" && reviewer === by;
  const cancel = () => {
    setStep(undefined);
    setDraft(undefined);
  };
  const sign = (choice = "") => setDraft(approvalOf(of, by, choice));
  const approve = () => (kind === "join" ? sign() : setStep("approve"));
  const actions = isOpen &&
    !step &&
    !draft && [
      isProven && !isTaken && !request && (
        <Button kind="primary" onClick={approve}>
          {say.approve}
        </Button>
      ),
      <Button kind="danger" onClick={() => setStep("refuse")}>
        {say.refuse}
      </Button>,
    ];
  const requirePending = async () => {
    const now = await askPortal<Application>(portal, applicationPath(id)).catch(() => undefined);
    if (now?.status !== "pending") throw new Error(say.noLongerPending);
  };
  const refused = () => {
    cancel();
    reload();
  };
  return (
    <>
      <PageHeader
        title={<UserText text={profile?.name ?? contact.name} />}
        context={[<a href={to("applications")}>{say.pages.applications}</a>, " · ", joinWords().kinds[kind]]}
        status={<ApplicationStatus status={status} />}
        actions={actions}
      />
      {isOpen && <Warnings {...of} />}
      {status === "refused" && (
        <Banner tone="down" title={joinWords().reason}>
          <UserText text={reason ?? ""} most={maxReasonBytes} />
        </Banner>
      )}
      {draft ? (
        <DraftToSign
          {...draft}
          onBack={cancel}
          beforeSigning={requirePending}
          onAccepted={() => setAccepted(true)}
          onward={
            <Button
              kind="primary"
              href={kind === "key" ? to("settings", "people") : to("organisation", application.oid)}
            >
              {kind === "key" ? say.continue : say.viewMember}
            </Button>
          }
        />
      ) : (
        <>
          {step === "approve" && <KeyApproval {...of} by={by} onReview={sign} onCancel={cancel} />}
          {step === "refuse" && <Refusal portal={portal} id={id} onRefused={refused} onCancel={cancel} />}
          {isOpen && <Code of={application}>{say.codeHint}</Code>}
          <Details application={application} portal={portal} />
          <Thread id={id} portal={portal} />
        </>
      )}
    </>
  );
}

function Warnings({ application: { kind, site }, isProven, isTaken, duplicates, request }: Loaded) {
  const say = words();
  return (
    <>
      {!isProven && <Banner tone="down">{say.unproven}</Banner>}
      {site && kind === "key" && <Banner tone="info">{say.onSite}</Banner>}
      {isTaken && <Banner tone="down">{say.taken}</Banner>}
      {duplicates.length > 0 && (
        <Banner tone="warning" title={say.duplicates}>
          <p>{say.duplicatesWhy}</p>
          {duplicates.slice(0, 10).map(({ id, profile, contact, ...other }) => (
            <p key={id}>
              <a href={to("applications", id)}>
                <UserText text={profile?.name ?? contact.name} /> · {confirmationCode(other)}
              </a>
            </p>
          ))}
        </Banner>
      )}
      {request && (
        <Banner tone="pending" actions={<Button href={to("inbox", request)}>{say.viewRequest}</Button>}>
          {say.requested}
        </Banner>
      )}
    </>
  );
}

interface RefusalProps {
  readonly portal: Portal;
  readonly id: string;
  readonly onRefused: () => void;
  readonly onCancel: () => void;
}

function Refusal({ portal, id, onRefused, onCancel }: RefusalProps) {
  const say = words();
  const refuse = async (typed: string) => {
    const reason = typed.replaceAll(/\s+/g, " ");
    if (!reason) return say.noReason;
    if (byteLength(reason) > maxReasonBytes) return joinWords().errors.tooLong(maxReasonBytes);
    await askPortal(portal, `${applicationPath(id)}/refusal`, { method: "POST", json: { reason } });
    return void onRefused();
  };
  return (
    <Section>
      <TextForm
        submit={say.confirmRefusal}
        label={joinWords().reason}
        hint={say.reasonHint}
        send={refuse}
        onCancel={onCancel}
      />
    </Section>
  );
}
