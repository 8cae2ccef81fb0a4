import { useEffect, useState } from "preact/hooks";
import { to } from "../address.ts";
import { figure, money, titleWithUnit } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button, FileButton } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Option } from "../components/Form.tsx";
import { Section } from "../components/Layout.tsx";
import { UserText } from "../components/UserText.tsx";
import { words as componentWords } from "../components/words.ts";
import type { ChosenDocument } from "../documents/transfer.ts";
import { DraftToSign } from "../draft/DraftToSign.tsx";
import type { Prediction } from "../draft/new_record.ts";
import { fileDigest } from "../file_digest.ts";
import { TextForm } from "../identity/TextForm.tsx";
import { useLoaded } from "../loaded.ts";
import { useSender } from "../messages/use_sender.ts";
import { readAmount } from "../numbers.ts";
import { chargedMinor, mostMinor, type Plan, planRefund, priceAfter, recordsOf } from "./plan.ts";
import { furtherSigners, predictedAccess, predictedMinor } from "./predicted.tsx";
import { type RefundProps, reasonFault } from "./RequestRefund.tsx";
import { RequestBanner } from "./Status.tsx";
import { words } from "./words.ts";

const typingMs = 400;

const documentOf = async (file: File): Promise<ChosenDocument> => ({
  file,
  audience: "parties",
  digest: await fileDigest(file),
});

/** The seller's dialog: its choices above the summary, or its reason to decline. */
export function Refund({ of, thread }: RefundProps) {
  const say = words();
  const { portal, request } = thread;
  const { currency } = of;
  const most = mostMinor(of);
  const [typed, setTyped] = useState(figure(request?.amount_minor ?? (chargedMinor(of) || most), currency));
  // The summary follows the amount once the typing pauses.
  const [settled, setSettled] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(setSettled, typingMs, typed);
    return () => clearTimeout(timer);
  }, [typed]);
  const [wantsEnd, setWantsEnd] = useState(false);
  const [isDeclining, setDeclining] = useState(false);
  const [invoice, setInvoice] = useState<ChosenDocument>();
  const [fileError, setFileError] = useState<string>();
  const findings = useLoaded(() => documentOf(new File([say.findings(of.id)], say.findingsFile)), []).value;
  const leave = () => location.replace(to("deal", of.id));
  const send = useSender(of.order, undefined, leave);
  if (most === 0n) return <Banner tone="info" title={say.nothing} />;

  if (portal && isDeclining) {
    const decline = async (text: string) => {
      if (!reasonFault(text)) await send(portal, { text, refund_minor: "0" });
      return reasonFault(text);
    };
    return (
      <Section title={say.decline}>
        <TextForm
          label={say.reason}
          hint={say.reasonHint}
          submit={say.decline}
          send={decline}
          onCancel={() => setDeclining(false)}
        />
      </Section>
    );
  }
  const amount = readAmount(settled, currency) ?? 0n;
  const [keeping, ending] = [planRefund(of, amount, false), planRefund(of, amount, true)];
  const hasChoice = ending.endsAccess && !keeping.endsEverything;
  const plan = hasChoice && wantsEnd ? ending : keeping;
  const error =
    amount === 0n || amount > most
      ? say.badAmount(money(most, currency))
      : amount < plan.leastMinor
        ? say.tooLittle(money(plan.leastMinor, currency))
        : undefined;
  const settlement = error ? undefined : plan.steps.find(({ way }) => way === "settle");
  const price = settlement && money(priceAfter(settlement), currency);
  const choose = ([file]: [File, ...File[]]) =>
    documentOf(file).then(
      (chosen) => [setInvoice(chosen), setFileError(undefined)],
      () => [setInvoice(undefined), setFileError(componentWords().unreadable(file.name))],
    );
  // The request for signatures is on the ledger, and the deal's page shows it even if this message fails.
  const announce = () =>
    portal && request ? send(portal, { refund_minor: String(amount) }).catch(leave) : leave();
  return (
    <>
      <RequestBanner
        of={of}
        thread={thread}
        actions={<Button onClick={() => setDeclining(true)}>{say.decline}</Button>}
      />
      <Section title={say.refundTitle}>
        <Field
          label={titleWithUnit(say.amount, currency)}
          hint={say.most(money(most, currency))}
          error={error}
        >
          <TextInput inputMode="decimal" maxLength={40} value={typed} onText={setTyped} />
        </Field>
        {hasChoice && (
          <Option checked={wantsEnd} onChange={setWantsEnd}>
            {say.endAccess}
          </Option>
        )}
        {price && (
          <Field label={say.invoice} hint={say.invoiceHint(price)} error={fileError}>
            <FileButton onFiles={choose}>{say.chooseFile}</FileButton>
            {invoice && <UserText text={invoice.file.name} most={60} />}
          </Field>
        )}
      </Section>
      {!error && typed === settled && findings && (!settlement || invoice) && (
        <DraftToSign
          key={[amount, plan.endsAccess, invoice?.digest].join()}
          by={of.seller}
          records={recordsOf(of, plan, { invoice, findings })}
          brief={{
            title: say.confirmRefund,
            summary: (prediction) => <Summary {...{ prediction, plan, amount, currency }} />,
          }}
          onAccepted={leave}
          onRequested={announce}
        />
      )}
    </>
  );
}

function Summary({
  prediction,
  plan,
  amount,
  currency,
}: {
  prediction: Prediction;
  plan: Plan;
  amount: bigint;
  currency: string;
}) {
  const say = words();
  const { steps, endsAccess, endsEverything, withdraws } = plan;
  const unpaid = predictedMinor(prediction, "unpaid");
  const isSettled = steps.some(({ row, minor }) => row.status === "settled" && minor > 0n);
  const isBilled = steps.some(
    (step) => step.way === "agree" && step.row.status !== "settled" && priceAfter(step) > 0n,
  );
  const remains = withdraws ? say.accessShrinks : (predictedAccess(prediction) ?? say.accessContinues);
  return (
    <Facts
      rows={[
        [
          say.refundTitle,
          [
            <strong>{money(amount, currency)}</strong>,
            isBilled && <div class="quiet">{say.atSettlement}</div>,
          ],
        ],
        [say.netAfter, money(plan.netMinor, currency)],
        [say.later, plan.cancels && say.cancelled],
        [say.access, endsAccess || endsEverything ? say.accessEnds : remains],
        [say.owed, unpaid > 0n ? money(unpaid, currency) : isSettled && say.mayBeOwed],
        [say.signers, furtherSigners(prediction) || say.none],
      ]}
    />
  );
}
