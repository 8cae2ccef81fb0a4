import { useState } from "preact/hooks";
import { to } from "../address.ts";
import { figure, money, titleWithUnit } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Section } from "../components/Layout.tsx";
import { TextForm } from "../identity/TextForm.tsx";
import { useSender } from "../messages/use_sender.ts";
import { readAmount } from "../numbers.ts";
import { lastMoment, lastValid } from "../time.ts";
import { chargedMinor, type Refundable, rowsOf } from "./plan.ts";
import type { RefundThread } from "./request.ts";
import { RequestBanner } from "./Status.tsx";
import { words } from "./words.ts";

export interface RefundProps {
  readonly of: Refundable;
  readonly thread: RefundThread;
}

/** Returns the fault of a reason that the portal would refuse. */
export function reasonFault(text: string): string | undefined {
  if (!text) return words().noReason;
  return new TextEncoder().encode(text).length > 4000 ? words().longReason : undefined;
}

export function RequestRefund({ of, thread }: RefundProps) {
  const say = words();
  const { portal } = thread;
  const most = chargedMinor(of);
  const [typed, setTyped] = useState(figure(most, of.currency));
  const [error, setError] = useState<string>();
  const send = useSender(of.order, undefined, () => location.replace(to("deal", of.id)));
  if (most === 0n) return <Banner tone="info" title={say.nothing} />;
  if (!portal)
    return (
      <Section title={say.requestTitle}>
        <p>{say.noPortal}</p>
        <Deadlines of={of} />
      </Section>
    );
  const submit = async (text: string) => {
    const amount = readAmount(typed, of.currency);
    const isValid = amount && amount <= most;
    setError(isValid ? undefined : say.badAmount(money(most, of.currency)));
    if (isValid && !reasonFault(text)) await send(portal, { text, refund_minor: String(amount) });
    return reasonFault(text);
  };
  return (
    <>
      <RequestBanner of={of} thread={thread} />
      <Section title={say.requestTitle}>
        <TextForm label={say.reason} hint={say.reasonHint} submit={say.send} send={submit}>
          <Field
            label={titleWithUnit(say.amount, of.currency)}
            hint={say.most(money(most, of.currency))}
            error={error}
          >
            <TextInput inputMode="decimal" maxLength={40} value={typed} onText={setTyped} />
          </Field>
          <Deadlines of={of} />
        </TextForm>
      </Section>
    </>
  );
}

/** Those of the newest delivery, which a refund takes first. */
function Deadlines({ of }: Pick<RefundProps, "of">) {
  const say = words();
  const newest = rowsOf(of).findLast(({ refundable, status }) => refundable && status !== "delivering");
  const { status, accept_until_s = "0", dispute_until_ms } = newest ?? {};
  const isOpen = status === "delivered";
  const disputeDay = dispute_until_ms && lastMoment(Number(dispute_until_ms));
  return (
    <Banner
      tone="warning"
      title={say.deadlinesRun}
      actions={<Button href={to("deal", of.id)}>{say.viewDeal}</Button>}
    >
      <Facts
        rows={[
          [say.rejectBy, newest && (isOpen ? lastValid(accept_until_s) : say.wasAccepted)],
          [say.disputeBy, disputeDay && (isOpen ? say.unlessAccepted(disputeDay) : disputeDay)],
        ]}
      />
    </Banner>
  );
}
