// The form for all remaining stages. It validates every part, signs those that are due, and saves the others.
import { objectId, objectText } from "circula";
import { useEffect, useRef, useState } from "preact/hooks";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Form } from "../../../components/Form.tsx";
import { Section } from "../../../components/Layout.tsx";
import { Stepper } from "../../../components/Stepper.tsx";
import { hasPortal } from "../../../documents/with_portal.tsx";
import { DraftToSign } from "../../../draft/DraftToSign.tsx";
import type { NewRecord } from "../../../draft/new_record.ts";
import { FormFields } from "../../../forms/FormFields.tsx";
import type { Errors, Values } from "../../../forms/model.ts";
import { audiences, remainingErrors, typedReferences } from "../../../forms/values.ts";
import { words as formWords } from "../../../forms/words.ts";
import { deliveryMandate, mandateState } from "../../../hosting/mandate.ts";
import { words as hostingWords } from "../../../hosting/words.ts";
import { loadAssessors } from "../../../ledger/assessments/assessors.ts";
import { TitleName } from "../../../ledger/NameLinks.tsx";
import { isPersonal } from "../../../ledger/security/protection.ts";
import { listed } from "../../../listed.ts";
import { useLoaded } from "../../../loaded.ts";
import { readAmount } from "../../../numbers.ts";
import { SuggestedTable } from "../../../sample/suggested.ts";
import { words } from "../../../selling/form_words.ts";
import { copyToPortal, discard, forgetCopy } from "../../../selling/portal_copy.ts";
import { isSignable, type Stage } from "../../../selling/progress.ts";
import {
  type Description,
  type Entries,
  keepTyped,
  type PartName,
  save,
  savedKey,
  withTyped,
} from "../../../selling/saved.ts";
import type { Flow } from "../flow.ts";
import { hostFor } from "../hostable.ts";
import { basisPart, dataPart } from "./data.tsx";
import { FirstRevision, publishFirst, useHosting } from "./hosting.tsx";
import { listingPart, priceIn } from "./listing.tsx";
import { afterFirst, type Context, type Part } from "./part.ts";
import { assessmentPart, productPart } from "./product.tsx";
import { loadSale } from "./sale.ts";
import { loadDerived, loadSources } from "./sources.ts";
import { splitPart } from "./split.tsx";

/** In the order of the form, with the stage at which each part is signed. */
const allParts = [
  ["data", "data", dataPart],
  ["basis", "data", basisPart],
  ["product", "product", productPart],
  ["assessment", "assessment", assessmentPart],
  ["listing", "listing", listingPart],
  ["split", "listing", splitPart],
] as const;

type Step = keyof ReturnType<typeof words>["steps"];

/** The page of the form that has each part. */
const stepOf: Readonly<Record<PartName, Step>> = {
  data: "data",
  basis: "data",
  product: "product",
  assessment: "product",
  listing: "price",
  split: "price",
};

function partsFor(context: Omit<Context, "earlier">, edits: Entries) {
  const earlier: Partial<Record<PartName, Values>> = {};
  const parts: (Part & { name: PartName; isDue: boolean; values: Values })[] = [];
  for (const [name, stage, build] of allParts.slice(allParts.findIndex(([name]) => name === context.stage))) {
    const isDue = stage === context.stage || name === context.stage;
    const { only } = parts[0]?.values ?? {};
    const part = (isDue || !only) && build({ ...context, earlier: { ...earlier } });
    if (!part) continue;
    earlier[name] = { ...part.defaults, ...edits[name], ...part.spec.fixed };
    parts.push({ ...part, name, isDue, values: earlier[name] });
  }
  return parts;
}

interface Props {
  readonly flow: Flow;
  readonly stage: Stage;
  /** Receives the id of the asset or product with which the application continues. */
  readonly onSigned: (title: string) => void;
}

async function loadChoices({ flow: { seller, progress }, stage }: Props, signal: AbortSignal) {
  const isAssessed = seller.terms.compliance_required && (await hasPortal());
  const [sources, derived, assessors, host] = await Promise.all([
    stage === "product" ? loadSources(seller, progress?.title, signal) : [],
    stage === "product" && progress ? loadDerived(seller.oid, progress.title.id, signal) : [],
    isAssessed ? loadAssessors("compliance", signal) : [],
    stage === "split" ? undefined : hostFor(seller, progress?.title, signal),
  ]);
  const lacksMandate =
    host &&
    progress &&
    stage === "listing" &&
    (await mandateState(host, seller, progress.title.id, signal)) === "missing";
  const choices = assessors.map(({ id, name }) => [id, name] as const);
  return { sources, derived, assessors: choices, hasPortal: await hasPortal(), host, lacksMandate };
}

export default function Application(props: Props) {
  const choices = useLoaded((signal) => loadChoices(props, signal), []);
  return (
    <Answer of={choices} isPart>
      {(loaded) => <Questions {...props} {...loaded} />}
    </Answer>
  );
}

type Choices = Awaited<ReturnType<typeof loadChoices>>;

function Questions({ flow, stage, onSigned, derived, host, lacksMandate, ...choices }: Props & Choices) {
  const { seller, progress, key: ownKey } = flow;
  const say = words();
  const id = progress?.title.id;
  const saved = stage === "split" ? undefined : flow.saved;
  const typedItem = `circula-selling ${seller.oid} ${id} ${stage}`;
  const [edits, setEdits] = useState<Entries>(() => {
    for (const [file, audience] of saved?.audiences ?? []) if (audience) audiences.set(file, audience);
    return withTyped(saved?.entries ?? {}, typedItem);
  });
  useEffect(() => keepTyped(edits, typedItem), [edits]);
  const [errors, setErrors] = useState<Partial<Record<PartName, Errors>>>({});
  const [draft, setDraft] = useState<{ records: NewRecord[]; key: string | undefined; isSaved: boolean }>();
  const [isBusy, setBusy] = useState(false);
  const { chosen: selected = id } = edits.product ?? {};
  const chosenIds = [selected].flat();
  const chosen = choices.sources.filter((source) => chosenIds.includes(source.id));
  const isRegistering = stage === "data" || stage === "product";
  const loaded = useLoaded(
    (signal) => loadSale(seller, isRegistering ? undefined : progress, chosen, signal),
    [chosenIds.join()],
  );
  const sale = loaded.value;
  const { uploaded, ...hosting } = useHosting(host, seller.oid, edits, saved?.uploaded);
  const toPublish = stage === "listing" && host && id && uploaded && { host, id, uploaded };
  const [isPublishing, setPublishing] = useState(false);
  const canHost = host !== undefined;
  const content = edits.data?.["description.content"];
  const file = hosting.file ?? (content instanceof File ? content : undefined);
  const parts = partsFor(
    { seller, stage, progress, sale, chosen, canHost, uploaded, fileName: file?.name, ...choices },
    edits,
  );
  const steps = [...new Set(parts.map(({ name }) => stepOf[name]))];
  const [wanted, setWanted] = useState(0);
  const current = Math.min(wanted, steps.length - 1);
  const isLast = current === steps.length - 1;
  const top = useRef<HTMLDivElement>(null);
  const goTo = (step: number) => {
    setWanted(step);
    top.current?.focus();
  };
  // A listing refers to its agreement, which therefore comes first.
  const inSigningOrder = (stage === "listing" ? parts.toReversed() : parts).filter(({ isDue }) => isDue);

  /** Validates the steps up to `last`, and opens the first that has an error. Undefined if there is one. */
  async function readUpTo(last: number) {
    const readings = new Map<PartName, Awaited<ReturnType<Part["read"]>>>();
    for (const { name, read, values } of parts)
      if (steps.indexOf(stepOf[name]) <= last) readings.set(name, await read(values));
    setErrors(Object.fromEntries(Array.from(readings, ([name, { errors }]) => [name, errors])));
    const [wrong] = [...readings].find(([, { errors }]) => Object.keys(errors).length > 0) ?? [];
    if (wrong) setWanted(steps.indexOf(stepOf[wrong]));
    return wrong ? undefined : readings;
  }
  async function next() {
    setBusy(true);
    if (await readUpTo(current)) goTo(current + 1);
    setBusy(false);
  }
  async function review() {
    setBusy(true);
    const readings = await readUpTo(steps.length);
    if (readings) {
      const [first, ...rest] = inSigningOrder.flatMap(({ name }) => readings.get(name)?.record ?? []);
      const key = isRegistering ? savedKey(seller, descriptionIn(first)) : undefined;
      const isSaved = !key || parts.every(({ isDue }) => isDue) || (await save(key, toSave()));
      if (toPublish && ownKey) await save(ownKey, toSave());
      const price = priceIn(seller.rules, parts.find(({ name }) => name === "listing")?.values ?? {});
      const priceMinor = sale && readAmount(price ?? "", sale.currency);
      const mandate =
        toPublish && lacksMandate
          ? [deliveryMandate(toPublish.host, seller, toPublish.id, sale?.currency, priceMinor)]
          : [];
      if (first) setDraft({ records: [first, ...rest.map(afterFirst), ...mandate], key, isSaved });
    }
    setBusy(false);
  }
  /** Never the data or its salt. The split's defaults follow the holders, whom only the certificate names. */
  function toSave() {
    const kept = parts.filter(({ name }) => name !== "data" && name !== "basis");
    const entries = Object.fromEntries(
      kept.map(({ name, values }) => [name, name === "split" ? edits.split : values]),
    );
    const files = kept
      .flatMap(({ values }) => Object.values(values))
      .filter((value) => value instanceof File);
    return { entries, uploaded, audiences: new Map(files.map((file) => [file, audiences.get(file)])) };
  }
  // The review shows no documents, so the seller first sees the form with what a portal has supplied.
  const [isResuming, setResuming] = useState(
    saved && flow.place !== "portal" && progress?.turn === "seller" && derived.length === 0,
  );
  useEffect(() => void (isResuming && sale && review().then(() => setResuming(false))), [!sale]);

  const isHolder = isRegistering || (sale?.holders.some(({ oid }) => oid === seller.oid) ?? true);
  const isUnusable =
    stage === "product" && progress?.turn === "seller" && !choices.sources.some((one) => one.id === id);
  if (!isHolder || isUnusable)
    return <Banner tone="info">{isHolder ? say.notUsable : say.holdersOnly}</Banner>;
  if (isPublishing) return <Banner tone="pending" title={hostingWords().publishing} />;
  if (draft) {
    const finish = async (created: Uint8Array | undefined) => {
      sessionStorage.removeItem(typedItem);
      setPublishing(Boolean(toPublish));
      const isComplete = !toPublish || (await publishFirst(toPublish.host, toPublish.id, toPublish.uploaded));
      const kind = stage === "data" ? "asset" : "product";
      const next = isRegistering && created ? objectText(kind, created) : (id ?? "");
      if (draft.key && next !== id) await copyToPortal(seller, draft.key, next);
      if (isComplete && (saved || toPublish) && ownKey && id)
        await (ownKey === draft.key ? forgetCopy(id) : discard(ownKey, id));
      onSigned(next);
    };
    const report = stage === "listing" && isSignable(progress?.report, seller) ? progress?.report : undefined;
    return (
      <>
        {!draft.isSaved && <Banner tone="warning">{say.cannotSave}</Banner>}
        {stage === "data" && parts[0]?.notes?.(parts[0].values)}
        {toPublish && <FirstRevision of={toPublish.uploaded} />}
        <DraftToSign
          entered={inSigningOrder.map(({ spec, values }) => typedReferences(spec.inputs, values))}
          by={seller.oid}
          records={draft.records}
          request={report?.id}
          onBack={() => setDraft(undefined)}
          onAccepted={([created]) => finish(created)}
          onRequested={([request]) => finish(objectId("approval", request ?? ""))}
        />
      </>
    );
  }
  const section = ({ name, spec, values, notes }: (typeof parts)[number]) => {
    const change = (next: Values) => {
      const changed = Object.entries(next).filter(([path, value]) => value !== values[path]);
      setEdits((before) => ({ ...before, [name]: { ...before[name], ...Object.fromEntries(changed) } }));
      setErrors({ ...errors, [name]: remainingErrors(errors[name] ?? {}, values, next) });
    };
    return (
      // A hidden step keeps the state of its controls.
      <div key={name} hidden={stepOf[name] !== steps[current]}>
        <Section title={say.parts[name]}>
          <FormFields {...{ spec, values }} errors={errors[name] ?? {}} onChange={change} startsCollapsed />
          {notes?.(values)}
        </Section>
      </div>
    );
  };
  const products = listed(derived.map((product) => <TitleName id={product.id} page="sell" />));
  const isPersonalData = isPersonal(parts[0]?.values["description.personal_information"]);
  return (
    <div class="application narrow stack" ref={top} tabIndex={-1}>
      {steps.length > 1 && !isResuming && (
        <Stepper steps={steps.map((step) => ({ title: say.steps[step] }))} current={current} />
      )}
      {!isResuming && hosting.section && <div hidden={current > 0}>{hosting.section}</div>}
      <Form
        submit={isLast ? formWords().review : say.next}
        onSubmit={isLast ? review : next}
        isBusy={isBusy || !sale || hosting.isUploading}
        actions={current > 0 && <Button onClick={() => goTo(current - 1)}>{say.back}</Button>}
      >
        {derived.length > 0 && <Banner tone="info">{say.derived(products)}</Banner>}
        <SuggestedTable value={isPersonalData ? undefined : file}>
          {!isResuming && parts.map(section)}
        </SuggestedTable>
        <Answer of={loaded} isPart>
          {() => isLast && parts.some(({ isDue }) => !isDue) && <p class="quiet">{say.signedLater}</p>}
        </Answer>
        {hosting.isUploading && <p class="quiet">{hostingWords().stillUploading}</p>}
      </Form>
    </div>
  );
}

function descriptionIn(record: NewRecord | undefined) {
  const fields = record?.fields as { description?: Description; register?: { description?: Description } };
  return (fields.register ?? fields).description;
}
