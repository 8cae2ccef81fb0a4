import { requiredAmount, TitleRequestState } from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { readAddress, to } from "../../../address.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { EmptyState } from "../../../components/EmptyState.tsx";
import { FieldError } from "../../../components/Field.tsx";
import { Form, Option } from "../../../components/Form.tsx";
import { Section } from "../../../components/Layout.tsx";
import { PriceNotice } from "../../../deals/PriceNotice.tsx";
import { GetData } from "../../../delivery/GetData.tsx";
import { Evidence } from "../../../disputes/Evidence.tsx";
import { Documents } from "../../../documents/Documents.tsx";
import { DraftToSign } from "../../../draft/DraftToSign.tsx";
import { useBatch } from "../../../forms/use_batch.tsx";
import { AvailableFunds } from "../../../funds/AvailableFunds.tsx";
import type { AccountAt } from "../../../funds/address.ts";
import { attestationIn } from "../../../ledger/attestation_forms.ts";
import { Policies } from "../../../ledger/controls/Policies.tsx";
import { LinkedFields } from "../../../ledger/LinkedFields.tsx";
import { ThreadPanel } from "../../../messages/ThreadPanel.tsx";
import { acceptanceOf, type Item, stateOf } from "../../../tasks/form/items.ts";
import { isRuling } from "../../../tasks/form/responses.ts";
import { words } from "../../../tasks/form/words.ts";
import { isDeal } from "../../../tasks/task.ts";
import { AskAssessor } from "./AskAssessor.tsx";
import type { Entry } from "./entries.ts";
import { Onward } from "./Onward.tsx";
import { Proposed } from "./Proposed.tsx";
import { Renewal } from "./Renewal.tsx";
import { TaskFacts } from "./TaskFacts.tsx";
import { documentSubjects, threadOf } from "./talk.ts";
import { useChecks } from "./use_checks.tsx";

interface Props {
  /** Tasks with the same action. */
  readonly items: readonly Item[];
  readonly entries: readonly Entry[];
  readonly by: string;
}

/** The form and then the review, for one task or a batch. */
export function TaskForm({ items, entries: all, by }: Props) {
  const say = words();
  const names = [...new Set(all.map(({ response }) => response.name))];
  const [name, setName] = useState(
    names.find((one) => one === readAddress(location.hash).query.get("response")) ??
      (names.length > 1 && items.some(isRuling) ? undefined : names[0]),
  );
  const isUndecided = names.length > 1 && !name;
  const [isSubmitted, setSubmitted] = useState(false);
  const batch = useBatch(
    all.filter(({ response }) => response.name === name),
    say.sameReference,
  );
  const [isDone, setDone] = useState(false);
  const checks = useChecks();
  const { entries } = batch;
  if (batch.draft) {
    const onward = (
      <>
        {isDone && <Onward done={entries.map(({ item }) => item)} by={by} />}
        <Button href={to("tasks")}>{say.backToList}</Button>
      </>
    );
    const before = name === "acceptAndSign" ? entries.map(({ item }) => acceptanceOf(item.id)) : [];
    const warning = ({ item }: Entry, index: number) =>
      checks.warning(item) && (
        <Banner tone="warning" title={entries.length > 1 && say.item(index + 1)}>
          {checks.warning(item)} {name === "accept" && say.notes.accept}
        </Banner>
      );
    return (
      <>
        {!isDone && entries.map(warning)}
        <DraftToSign
          key={entries.length}
          {...batch.draft}
          records={[...before, ...batch.draft.records]}
          entered={[...before.map(() => []), ...batch.draft.entered]}
          by={entries[0]?.response.author ?? by}
          {...entries[0]?.response.unrehearsed}
          onAccepted={() => setDone(true)}
          onward={onward}
        />
      </>
    );
  }

  const [first] = entries;
  const single = items.length === 1 ? items[0] : undefined;
  // A hold that waits for the exchange's signature does not stop the buyer from funding on its own.
  const isPending = single?.approval && single.next.action !== "hold";
  if (single && (isPending || (!first && single.next.blocked && isDeal(single))))
    return <Background item={single}>{checks.fields(single)}</Background>;
  const expiring = single?.next.action === "renew_attestation" && attestationIn(single);
  const thread = single && threadOf(single, by);
  const policy = single && stateOf(single, "policy");
  const toAccept = single?.next.action === "accept" ? stateOf(single, "contract") : undefined;
  // A hold fixes the amount of its milestone.
  const orders = new Set(
    items.flatMap((item) => (item.next.action === "hold" && stateOf(item, "contract")?.order) || []),
  );
  const debits = debitsOf(entries.map(({ item }) => item));
  const isShort = debits.some(({ required, available }) => required > available);
  const { responses, notes }: Record<"responses" | "notes", Partial<Record<string, string>>> = say;
  const decision = (
    <>
      {names.length > 1 && (
        <fieldset aria-label={say.decision} aria-invalid={isUndecided && isSubmitted} tabIndex={-1}>
          {names.map((option) => (
            <Option key={option} group="response" checked={option === name} onChange={() => setName(option)}>
              {responses[option ?? ""]}
            </Option>
          ))}
          <FieldError>{isUndecided && isSubmitted ? say.chooseDecision : undefined}</FieldError>
        </fieldset>
      )}
      {name && notes[name] && <p class="quiet">{notes[name]}</p>}
    </>
  );
  const batchItem = (entry: Entry, index: number) => (
    <fieldset key={entry.key} class="card stack" aria-label={say.item(index + 1)}>
      <div class="spread">
        <h3>{say.item(index + 1)}</h3>
        {entries.length > 1 && (
          <Button kind="link" onClick={() => batch.remove(index)}>
            {say.remove}
          </Button>
        )}
      </div>
      <TaskFacts item={entry.item} isBrief />
      {checks.fields(entry.item)}
      {batch.fields(entry, entry.response.each ?? [])}
    </fieldset>
  );
  const undecidedItem = (item: Item, index: number) => (
    <fieldset key={item.id} class="card stack" aria-label={say.item(index + 1)}>
      <h3>{say.item(index + 1)}</h3>
      <TaskFacts item={item} isBrief />
    </fieldset>
  );
  const title = names.length > 1 ? say.decision : responses[name ?? ""];
  const form = (
    <Section title={single ? title : say.forAll(isUndecided ? items.length : entries.length)}>
      {first || isUndecided ? (
        <Form
          // Under the heading "Review the policy change", "Review" would read as consent.
          submit={name === "cancelPolicy" ? say.responses.cancelPolicy : say.review}
          onSubmit={isUndecided ? () => setSubmitted(true) : batch.review}
          isBusy={batch.isBusy || isShort}
        >
          {decision}
          {isUndecided && !single && items.map(undecidedItem)}
          {first &&
            (single
              ? batch.fields(first)
              : [batch.sharedFields(first, first.response.shared ?? []), entries.map(batchItem)])}
        </Form>
      ) : (
        <EmptyState title={say.noForm} action={<Button href={to("new")}>{words().allForms}</Button>}>
          {say.noFormWhy}
        </EmptyState>
      )}
    </Section>
  );
  return (
    <>
      {single && toAccept?.order && toAccept.buyer === by && <GetData of={{ id: single.id }} />}
      {debits.map((debit) => (
        <AvailableFunds buyer={by} {...debit} />
      ))}
      {policy && <Policies of={policy} />}
      {Array.from(orders, (order) => (
        <PriceNotice key={order} order={order} reader={by} />
      ))}
      {single ? (
        <div class="columns halves">
          {toAccept && form}
          <Background item={single}>{checks.fields(single)}</Background>
          {expiring ? (
            <Renewal of={expiring} />
          ) : name === "deidentification" ? (
            <AskAssessor item={single} />
          ) : (
            !toAccept && form
          )}
        </div>
      ) : (
        <div class="narrow">{form}</div>
      )}
      {thread && <ThreadPanel id={thread} />}
    </>
  );
}

/** The sum of the holds on each account. */
function debitsOf(items: readonly Item[]) {
  const debits = new Map<string, { at: AccountAt; required: bigint; available: bigint }>();
  for (const item of items) {
    const at = stateOf(item, "contract");
    if (!at || item.availableMinor === undefined) continue;
    const required =
      (debits.get(at.exchange + at.currency)?.required ?? 0n) + requiredAmount(item, "amountMinor");
    debits.set(at.exchange + at.currency, { at, required, available: item.availableMinor });
  }
  return [...debits.values()];
}

function Background({ item, children }: { item: Item; children: ComponentChildren }) {
  const { change, renew, deregister, transfer, surrender } = stateOf(item, "title_request") ?? {};
  const request = Object.entries({ change, renew, deregister, transfer, surrender }).find(
    ([, value]) => value,
  );
  const [kind, hex = ""] = item.subject.split("/");
  const dispute = stateOf(item, "dispute");
  return (
    <Section title={words().summary}>
      <TaskFacts item={item} />
      {dispute && <Evidence id={item.id} of={dispute} />}
      <Documents of={documentSubjects(item)} isPart hasCheck={Boolean(dispute || item.delivery)} />
      {children}
      {kind === "order" && (
        <p>
          <a href={to("listing", stateOf(item, "order")?.listing ?? "")}>{words().listedTerms}</a>
        </p>
      )}
      {request && <LinkedFields type={TitleRequestState} view={Object.fromEntries([request])} />}
      {(kind === "decision" || kind === "resolution") && <Proposed hex={hex} />}
    </Section>
  );
}
