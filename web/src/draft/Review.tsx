import { type Key, type LedgerRecord, toHex } from "circula";
import { signersOf } from "circula/internal";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { Option } from "../components/Form.tsx";
import { Columns, Disclosure, Section } from "../components/Layout.tsx";
import { lazy } from "../components/lazy.tsx";
import { UserText } from "../components/UserText.tsx";
import { canSignHere, isSite } from "../connection.ts";
import type { ChosenDocument } from "../documents/transfer.ts";
import { useHasPortal } from "../documents/with_portal.tsx";
import { AppSteps } from "../identity/app_steps/AppSteps.tsx";
import { type KeyNames, useKeyNames } from "../identity/key_names.ts";
import { useAccount } from "../identity/site/device.ts";
import { PasswordForm } from "../identity/site/PasswordForm.tsx";
import { UnlockKeys } from "../identity/UnlockKeys.tsx";
import { industryName, regionName } from "../ledger/places.ts";
import { listed } from "../listed.ts";
import { AgreedPrice } from "./AgreedPrice.tsx";
import { Consequences, deadlineMs, hasUnusualValue } from "./Consequences.tsx";
import { followsRejection } from "./created.ts";
import { UnlessHazardous } from "./Hazards.tsx";
import { LosingAccess } from "./LosingAccess.tsx";
import { isBankRecord } from "./money_requests.ts";
import type { FormNotes } from "./new_record.ts";
import { useOwnKeys, useSigningKeys } from "./own_keys.ts";
import { PaymentSummary } from "./PaymentSummary.tsx";
import { PriceUnit } from "./PriceUnit.tsx";
import { type Payment, paymentIn } from "./payment.ts";
import { isAccepted } from "./prepare.ts";
import { RecordDocuments } from "./RecordDocuments.tsx";
import { ReferencedFiles } from "./ReferencedFiles.tsx";
import { Refusal } from "./Refusal.tsx";
import { bodyOf } from "./requests.ts";
import { Postdated } from "./review/Postdated.tsx";
import { keyIn } from "./review/proven.ts";
import { isReadable, Records } from "./review/Records.tsx";
import { keyLabel, ownerOf, Signers } from "./review/Signers.tsx";
import { words as reviewWords } from "./review/words.ts";
import type { Reviewed } from "./reviewed.ts";
import { SampleSplit } from "./SampleSplit.tsx";
import { StillFrozen } from "./StillFrozen.tsx";
import { SubscriptionNote } from "./SubscriptionNote.tsx";
import { words } from "./words.ts";

const TransferTable = lazy(() => import("./transfers/TransferTable.tsx"));

interface Props extends FormNotes {
  readonly of: Reviewed;
  /** The keys that have yet to sign. */
  readonly missing: readonly string[];
  /** The effect of the primary button. Absent if the user's keys cannot advance the draft. */
  readonly action: keyof ReturnType<typeof words>["actions"] | undefined;
  /** Set for a draft from the inbox or a file, whose form the user has not seen. */
  readonly isReceived: boolean;
  readonly onConfirm: () => void;
  readonly isBusy?: boolean;
  /** The documents from the user's form. */
  readonly chosen?: readonly ChosenDocument[];
  /** While it has a status, an upload replaces the confirmation. */
  readonly uploads?: { readonly status?: ComponentChildren; readonly choices?: ComponentChildren };
  readonly recheck: () => void;
  readonly onDrop?: ((index: number) => void) | undefined;
  /** Secondary buttons, such as Back. */
  readonly buttons: ComponentChildren;
  /** Buttons that download and open draft files. */
  readonly fileButtons: ComponentChildren;
  readonly keyChoices?: (names: KeyNames) => ComponentChildren;
  /** Precedes the confirmation. */
  readonly funding?: ComponentChildren;
  /** Replaces the list of records, for a batch whose page shows them itself. */
  readonly table?: ComponentChildren;
}

/** The records, their signers, and the confirmation. A draft with a refusal or a hazard cannot be signed. */
export function Review(props: Props) {
  const { of, missing, onDrop, buttons, recheck, isReceived } = props;
  const { draft, forecast, state } = of;
  const { records } = draft;
  const say = words();
  const unlocked = useOwnKeys().map(({ key }) => key);
  const names = useKeyNames(of.context.oid);
  // Only the named key can sign, so the requester should choose among people who have the same role.
  const hasChoice = of.choices.some(
    ({ key, usage, others }) => !unlocked.includes(key) && others.some((other) => other.usage === usage),
  );
  const needsOthers = signersOf(draft).length > 1 && missing.some((key) => !unlocked.includes(key));
  const hasPortal = useHasPortal();
  const isListedBelow = (text: string) => hasPortal && props.chosen?.some(({ file }) => file.name === text);
  const noteAt = (index: number) => {
    const outcome = forecast[index];
    const remove = onDrop && records.length > 1 && (
      <Button onClick={() => onDrop(index)}>{say.remove}</Button>
    );
    const record = records[index];
    // The dry run stops before the termination, so it would announce another delivery.
    const isWithdrawn = record && records.some((later) => followsRejection(later, record));
    return (
      <>
        {props.entered?.[index]
          ?.filter(([, text]) => !isListedBelow(text))
          .map(([label, text]) => (
            <p key={label}>
              <span class="quiet">{reviewWords().entered(label)}</span>
              <UserText text={text} most={400} />
            </p>
          ))}
        {record && <RecordDocuments record={record} chosen={props.chosen} />}
        {record && <Admission record={record} />}
        {record && <LosingAccess record={record} />}
        {record && <StillFrozen record={record} />}
        {record && <KeyName record={record} names={names} />}
        {record && <PriceUnit record={record} />}
        {record && <SubscriptionNote record={record} records={records} />}
        {!outcome && record && bodyOf({ record }, "Delivery")?.terminate && <p>{say.returnsHold}</p>}
        {outcome && !isWithdrawn && <Consequences outcome={outcome} />}
        {outcome && !isAccepted(outcome) && <Refusal {...outcome} state={state} actions={remove} />}
        {isReceived && record && outcome && isAccepted(outcome) && (
          <SampleSplit record={record} records={records} state={state} />
        )}
      </>
    );
  };
  const signers = (
    <Signers
      draft={draft}
      state={state}
      missing={missing}
      unlocked={unlocked}
      names={names}
      showsKeys={hasChoice}
      showsDeadline={isReceived || needsOthers}
      deadlineMs={deadlineMs(forecast)}
    >
      {props.keyChoices?.(names)}
    </Signers>
  );
  const warnings = (
    <>
      {draft.edited.length > 0 && <Banner tone="warning">{reviewWords().edited}</Banner>}
      {isReceived && <Postdated records={records} chainTimeMs={of.context.times.createdAtMs} />}
    </>
  );
  const payment = isReadable(records) ? paymentIn(of) : undefined;
  const blocked = (
    <>
      <p>{say.blocked}</p>
      <div class="actions">
        {buttons}
        <Button onClick={recheck}>{say.recheck}</Button>
      </div>
    </>
  );
  const confirmation =
    forecast.every(isAccepted) && isReadable(records) ? (
      <UnlessHazardous
        hazards={forecast.flatMap(({ hazards = [] }) => hazards)}
        state={state}
        blocked={blocked}
      >
        <Confirmation {...props} unlocked={unlocked} names={names} payment={payment} />
      </UnlessHazardous>
    ) : (
      blocked
    );
  if (payment) {
    // The purchase's page explains a lack of money, and waits for it.
    const lacksFunds = !isReceived && forecast[0]?.code === "E_FUNDS";
    return (
      <div class="narrow">
        <Section title={say.payment.title}>
          {warnings}
          <PaymentSummary of={payment} state={state} nowMs={Number(of.context.times.createdAtMs)} />
          <AgreedPrice records={records} state={state} isBrief />
          {records.map((record) => [
            <SubscriptionNote record={record} records={records} />,
            <RecordDocuments record={record} chosen={props.chosen} />,
          ])}
          {forecast.map((outcome) => [
            <Consequences outcome={outcome} only="warnings" />,
            !isAccepted(outcome) && !lacksFunds && <Refusal {...outcome} state={state} />,
          ])}
          {props.funding}
          {!lacksFunds && confirmation}
          <Disclosure title={say.payment.records} open={hasChoice}>
            <Records
              records={records}
              state={state}
              noteAt={(index) => forecast[index] && <Consequences outcome={forecast[index]} only="effects" />}
            />
            {isReceived && <ReferencedFiles records={records} />}
            {signers}
          </Disclosure>
        </Section>
      </div>
    );
  }
  if (props.brief && forecast.every(isAccepted) && !hasUnusualValue(forecast)) {
    const others = [...new Set(draft.oids.values())].filter((oid) => oid !== of.context.oid);
    return (
      <Section title={props.brief.title}>
        {props.brief.text && <p>{props.brief.text}</p>}
        <p class="quiet">{say.consequences}</p>
        {props.brief.summary({ forecast, others })}
        {confirmation}
        <Disclosure title={say.payment.records} open={hasChoice}>
          <Records records={records} state={state} noteAt={noteAt} />
          {signers}
        </Disclosure>
      </Section>
    );
  }
  const isOwnTransfer = (record: LedgerRecord) =>
    isBankRecord(record) &&
    record.fields.version === 1 &&
    draft.oids.get(toHex(record.fields.author)) === of.context.oid;
  // A signer who has not filled in the form needs the statement's lines.
  if (!props.entered && records.length > 0 && records.every(isOwnTransfer)) {
    const isPlain = records.length > 1 && forecast.every(isAccepted) && !hasUnusualValue(forecast);
    return (
      <>
        {warnings}
        <TransferTable caption={reviewWords().review(records.length)} records={records} state={state} />
        <Columns side={signers}>
          <Section>
            <Disclosure title={say.payment.records} open={!isPlain}>
              <Records records={records} state={state} noteAt={noteAt} />
            </Disclosure>
            {confirmation}
          </Section>
        </Columns>
      </>
    );
  }
  if (props.table) return <>{[warnings, props.table, records.length > 0 && confirmation]}</>;
  return (
    <Columns side={signers}>
      <Section title={reviewWords().review(records.length)}>
        {warnings}
        <AgreedPrice records={records} state={state} />
        <Records records={records} state={state} noteAt={noteAt} />
        {props.total && records.length > 1 && (
          <Facts rows={[[reviewWords().total, <strong>{say.asInSummary(props.total)}</strong>]]} />
        )}
        {isReceived && <ReferencedFiles records={records} />}
        {props.funding}
        {confirmation}
      </Section>
    </Columns>
  );
}

/** The names of the region and the industry, whose codes are signed. */
function Admission({ record }: { record: LedgerRecord }) {
  const { region = "", industry = "" } = bodyOf({ record }, "Org")?.register?.profile ?? {};
  const say = words();
  return region || industry ? (
    <Facts
      rows={[
        [say.region, regionName(region)],
        [say.industry, industryName(industry)],
      ]}
    />
  ) : null;
}

/** The name of the key that a record revokes or replaces. */
function KeyName({ record, names }: { record: LedgerRecord; names: KeyNames }) {
  const { revoke, rotate }: Partial<Key> = (record.name === "KEY" && record.body) || {};
  const name = names.get(toHex(revoke?.public_key ?? rotate?.replaces ?? new Uint8Array()));
  return name ? <Facts rows={[[reviewWords().keyName, <UserText text={name} />]]} /> : null;
}

function Confirmation(
  props: Props & { unlocked: readonly string[]; names: KeyNames; payment: Payment | undefined },
) {
  const { of, missing, unlocked, names, action, buttons, fileButtons, payment } = props;
  const { draft, forecast, state, context } = of;
  const say = words();
  const account = useAccount();
  const inMemory = useSigningKeys();
  const [unlockingAt, setUnlockingAt] = useState(isSite ? unlocked.length : undefined);
  const [isChecked, setChecked] = useState(false);
  const isUnusual = action !== undefined && hasUnusualValue(forecast);
  const locked = missing.filter(
    (key) => !unlocked.includes(key) && ownerOf(draft, state, key) === context.oid,
  );
  const usages = [...new Set<string>(locked.flatMap((key) => keyIn(state, key).usage ?? []))];
  const sameUsage = inMemory.find(({ usage }) => usages.includes(usage));
  const needsKey = locked.length > 0 || (draft.signatures.size === 0 && unlocked.length === 0);
  const ownNames = unlocked.flatMap((key) => names.get(key) ?? []);
  const areColleagues =
    ownNames.length > 0 &&
    locked.length > 0 &&
    locked.every((key) => names.has(key) && !ownNames.includes(names.get(key) ?? ""));
  // On the site, the only further key is the recovery code.
  const canUnlock = isSite ? usages.includes("officer") && !account?.isClerk : canSignHere && !areColleagues;
  const isPayout = draft.records.some(({ name }) => name === "PAYOUT");
  const needsPassword =
    action !== "submit" &&
    account?.active.some(
      ({ public_key }) =>
        signersOf(draft).includes(public_key) &&
        (isPayout || !inMemory.some(({ key }) => key === public_key)),
    );
  const isDisabled = props.isBusy || (isUnusual && !isChecked);
  // The form closes as soon as the number of keys changes.
  const isUnlocking = canUnlock && needsKey && (!action || unlockingAt === unlocked.length);
  const cannotSign = !canSignHere && needsKey;
  const pays = action === "signAndSubmit" && Boolean(payment?.nowMinor);
  const texts = pays ? { label: say.payment.pay, effect: say.payment.effect } : action && say.actions[action];
  const cancel = <Button onClick={() => setUnlockingAt(undefined)}>{say.cancel}</Button>;
  if (props.uploads?.status)
    return (
      <>
        {props.uploads.status}
        <div class="actions">
          {props.uploads.choices}
          {buttons}
        </div>
      </>
    );
  return (
    <>
      {forecast.length === 0 && <Banner tone="warning">{say.unchecked}</Banner>}
      {cannotSign && (
        <Banner tone="info" title={say.cannotSign}>
          <p>{say.cannotSignWhy}</p>
          <AppSteps />
        </Banner>
      )}
      {canSignHere && locked.length > 0 && (
        <Banner
          tone="info"
          title={say.keyNeeded(
            listed(locked.map((key) => keyLabel(keyIn(state, key).usage, key, names.get(key)))),
          )}
          actions={
            canUnlock &&
            !isUnlocking && <Button onClick={() => setUnlockingAt(unlocked.length)}>{say.unlock}</Button>
          }
        >
          {!isSite && unlocked.length === 0 && <p>{say.noKeysHere}</p>}
          {!areColleagues && <p>{action && canUnlock ? say.unlockOrSend : say.unlockToSign}</p>}
          {!isSite && !areColleagues && usages.length > 0 && (
            <p>
              {sameUsage
                ? say.otherKeyFile(sameUsage.fileName)
                : say.usualKeyFile(listed(usages.map((usage) => `${usage}.pem`)))}
            </p>
          )}
        </Banner>
      )}
      {isUnlocking ? (
        <UnlockKeys needsOfficer actions={action ? cancel : buttons} />
      ) : (
        <>
          {!cannotSign && <p class="quiet">{texts?.effect ?? say.othersSign}</p>}
          {isUnusual && (
            <Option checked={isChecked} onChange={setChecked}>
              {say.unusualChecked}
            </Option>
          )}
          {texts && needsPassword ? (
            <div class="confirmation">
              <PasswordForm
                submit={texts.label}
                isDisabled={isDisabled}
                actions={buttons}
                unlocks
                onOpened={props.onConfirm}
              />
            </div>
          ) : (
            <div class="actions confirmation">
              {texts && (
                <Button kind="primary" disabled={isDisabled} onClick={props.onConfirm}>
                  {texts.label}
                </Button>
              )}
              {buttons}
            </div>
          )}
        </>
      )}
      {missing.length > 0 && fileButtons && !(payment && isSite) && (
        <Disclosure title={say.byFile} open={cannotSign || (!context.hasInbox && !action && !isUnlocking)}>
          <p>{say.byFileHow}</p>
          <div class="actions">{fileButtons}</div>
        </Disclosure>
      )}
    </>
  );
}
