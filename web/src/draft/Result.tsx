import { type Approval, LedgerError, type LedgerRecord, objectText, readRecord, toHex } from "circula";
import type { ComponentChildren } from "preact";
import { to } from "../address.ts";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Section } from "../components/Layout.tsx";
import { Loading } from "../components/Loading.tsx";
import { listed } from "../listed.ts";
import { orUndefined } from "../or_undefined.ts";
import { Receipt } from "../proof/Receipt.tsx";
import { createdBy } from "./created.ts";
import { IssuedCertificate } from "./IssuedCertificate.tsx";
import type { Outcome } from "./outbox.ts";
import { isAccepted } from "./prepare.ts";
import { useProvenState } from "./prove_names.ts";
import { Refusal } from "./Refusal.tsx";
import { keyIn } from "./review/proven.ts";
import { Records } from "./review/Records.tsx";
import { usageLabel } from "./review/Signers.tsx";
import { Party } from "./review/Summary.tsx";
import { ViewObject } from "./ViewObject.tsx";
import { words } from "./words.ts";

interface Props {
  readonly outcomes: readonly Outcome[];
  readonly reviewed?: readonly LedgerRecord[];
  readonly awaited?: readonly string[];
  readonly onward: ComponentChildren;
  readonly restart: () => void;
}

const approvalIn = ({ name, body }: LedgerRecord): Partial<Approval> => (name === "APPROVAL" && body) || {};

function draftIn(record: LedgerRecord): LedgerRecord | undefined {
  const { ask } = approvalIn(record);
  return orUndefined(() => ask && readRecord(ask.draft), LedgerError);
}

/** The request that an APPROVAL record opens or responds to. */
export function requestOf(record: LedgerRecord): string | undefined {
  const { give, decline } = approvalIn(record);
  const draft = draftIn(record);
  const id = draft ? createdBy(draft) : (give ?? decline)?.approval;
  return id?.length === 16 ? objectText("approval", id) : undefined;
}

const tones = {
  accepted: "valid",
  requested: "pending",
  declined: "inactive",
  partial: "warning",
  refused: "down",
} as const;

function resultOf(outcomes: readonly Outcome[]): keyof typeof tones {
  if (!outcomes.every(isAccepted)) return outcomes.some(isAccepted) ? "partial" : "refused";
  if (outcomes.some(({ record }) => approvalIn(record).decline)) return "declined";
  return outcomes.some(({ record }) => requestOf(record)) ? "requested" : "accepted";
}

export function Result({ outcomes: all, reviewed, awaited = [], onward, restart }: Props) {
  const say = words();
  // After a takeover, only the new records matter.
  const others = all.filter((outcome) => !(approvalIn(outcome.record).decline && isAccepted(outcome)));
  const outcomes = others.length > 0 ? others : all;
  const byRequest = new Map(reviewed?.map((record) => [objectText("approval", createdBy(record)), record]));
  const records = outcomes.map(
    ({ record }) => byRequest.get(requestOf(record) ?? "") ?? draftIn(record) ?? record,
  );
  const state = useProvenState(records);
  if (!state) return <Loading />;

  const result = resultOf(outcomes);
  const isCosigned = result === "requested" && outcomes.some(({ record }) => approvalIn(record).give);
  const { title, text } = say.results[isCosigned ? "cosigned" : result];
  const next = awaited.flatMap((key) => {
    const { oid, usage } = keyIn(state, key);
    return oid ? [say.signer(<Party oid={oid} state={state} />, usageLabel(usage))] : [];
  });
  const noteAt = (index: number) => {
    const outcome = outcomes[index] as Outcome;
    const own = resultOf([outcome]);
    const request = own === "requested" && requestOf(outcome.record);
    return (
      <>
        {own === "refused" && <Refusal {...outcome} state={state} />}
        <div class="row">
          {own !== result && <Badge tone={tones[own]}>{say.results[own].title}</Badge>}
          {outcome.hasReceipt && <Receipt id={toHex(outcome.record.id)} />}
          {own === "accepted" && <IssuedCertificate record={outcome.record} />}
          {request && !location.hash.includes(request) && (
            <a href={to("inbox", request)}>{say.viewRequest}</a>
          )}
        </div>
      </>
    );
  };
  const last = reviewed?.at(-1);
  // After a partial success, the same review would repeat the accepted records.
  const action =
    !last || result === "refused" ? (
      <Button kind="primary" onClick={restart}>
        {reviewed ? say.reviewAgain : say.continue}
      </Button>
    ) : (
      (onward ?? <ViewObject record={last} kind="primary" />)
    );
  return (
    <div class="stack" data-result={result}>
      <Banner tone={tones[result]} title={title} actions={action}>
        {result === "requested" && next.length > 0 && <p>{say.next(listed(next))}</p>}
        <p>{text}</p>
      </Banner>
      <Section title={result === "accepted" ? say.signedText : undefined}>
        <Records records={records} state={state} noteAt={noteAt} />
      </Section>
    </div>
  );
}
