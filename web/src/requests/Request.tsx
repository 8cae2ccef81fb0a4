import { statusOf, toHex } from "circula";
import { useState } from "preact/hooks";
import { to } from "../address.ts";
import { thisNode } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Columns, Section } from "../components/Layout.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { UserText } from "../components/UserText.tsx";
import { DraftToSign } from "../draft/DraftToSign.tsx";
import { paymentIn } from "../draft/payment.ts";
import { asAnswer } from "../draft/problems.ts";
import { RecordDocuments } from "../draft/RecordDocuments.tsx";
import { Refusal } from "../draft/Refusal.tsx";
import type { ProvenState } from "../draft/review/proven.ts";
import { Records } from "../draft/review/Records.tsx";
import { Signers } from "../draft/review/Signers.tsx";
import { Party } from "../draft/review/Summary.tsx";
import { Submitter } from "../draft/Submitter.tsx";
import { ViewObject } from "../draft/ViewObject.tsx";
import { WhenRunning } from "../draft/WhenRunning.tsx";
import { useKeyNames } from "../identity/key_names.ts";
import { useLoaded } from "../loaded.ts";
import { Receipt } from "../proof/Receipt.tsx";
import { type LoadedRequest, loadRequest } from "./load.ts";
import { NextTask } from "./NextTask.tsx";
import { RequestStatus } from "./RequestStatus.tsx";
import { Respond } from "./Respond.tsx";
import type { Takeover } from "./takeover.ts";
import { words } from "./words.ts";

export default function Request({ id }: { id: string }) {
  const say = words();
  const loaded = useLoaded((signal) => asAnswer(loadRequest(id, signal)), [id], { on: "circula-submitted" });
  const { value, again } = loaded;
  const [takeover, setTakeover] = useState<Takeover>();

  return (
    <>
      <PageHeader
        title={value && paymentIn(value) ? say.yourContract : say.signatureRequest}
        context={<a href={to("tasks")}>{say.pages.tasks}</a>}
        status={value && <RequestStatus of={value.request.status} />}
      >
        {value && say.from(<Party oid={value.request.stored.requester} state={value.state} />)}
      </PageHeader>
      {takeover ? (
        <>
          <Banner tone="info" title={say.takeover.title}>
            {say.takeover.effect}
          </Banner>
          <DraftToSign
            {...takeover}
            onBack={() => setTakeover(undefined)}
            onward={<Button href={to("tasks")}>{say.toDo}</Button>}
          />
        </>
      ) : (
        <Submitter onward={value && <NextTask after={value} />}>
          {(submit) => (
            <WhenRunning of={loaded}>
              {(of) =>
                of.request.status === "open" ? (
                  <Respond of={of} submit={submit} reload={again} takeOver={setTakeover} />
                ) : (
                  <Closed of={of} />
                )
              }
            </WhenRunning>
          )}
        </Submitter>
      )}
    </>
  );
}

function Closed({ of: { request, draft, state, missing, context } }: { of: LoadedRequest }) {
  const say = words();
  const names = useKeyNames(context.oid);
  const { status, stored, record } = request;
  const id = toHex(record.id);
  // The last signature is part of the submission, and is not stored in the request.
  const wasSubmitted = status === "executed" || status === "failed";
  return (
    <Columns
      side={
        <Signers
          draft={draft}
          state={state}
          missing={wasSubmitted ? [] : missing}
          names={names}
          showsDeadline={status === "expired"}
        />
      }
    >
      {status === "declined" && (
        <Banner tone="down" title={say.declinedBy(<Party oid={stored.declined_by} state={state} />)}>
          <UserText text={stored.reason} />
        </Banner>
      )}
      {status === "failed" && <Failure id={id} state={state} />}
      <Section
        title={say.request}
        actions={[
          wasSubmitted && <Receipt id={id} />,
          status === "executed" && <ViewObject record={record} kind="primary" />,
        ]}
      >
        <Records records={draft.records} state={state} noteAt={() => <RecordDocuments record={record} />} />
        {status !== "executed" && <p class="quiet">{say.startOver}</p>}
      </Section>
    </Columns>
  );
}

function Failure({ id, state }: { id: string; state: ProvenState }) {
  const status = useLoaded((signal) => asAnswer(statusOf(thisNode(signal), id)), [id]);
  return (
    <Answer of={status} isPart>
      {({ records }) => records?.[0] && <Refusal code={records[0].code} state={state} />}
    </Answer>
  );
}
