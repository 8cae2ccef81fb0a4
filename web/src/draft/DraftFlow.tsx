import { type Draft, fetchApproval, missingSigners, toHex } from "circula";
import { sealDraft } from "circula/internal";
import { Download } from "lucide-preact";
import { useEffect, useState } from "preact/hooks";
import { thisNode } from "../api.ts";
import { Banner } from "../components/Banner.tsx";
import { Button, FileButton } from "../components/Button.tsx";
import { EmptyState } from "../components/EmptyState.tsx";
import { pageError } from "../components/errors/explain.ts";
import { Field } from "../components/Field.tsx";
import { Section } from "../components/Layout.tsx";
import { UserText } from "../components/UserText.tsx";
import { useDrop } from "../drop.ts";
import type { KeyNames } from "../identity/key_names.ts";
import { useLoaded } from "../loaded.ts";
import { day } from "../time.ts";
import { signingContext } from "./context.ts";
import { completedBy, decline, fitsInbox, signWith, submitOrAsk } from "./envelopes.ts";
import { downloadDraft, mergeFiles } from "./files.ts";
import type { DraftInput, DraftProps } from "./new_record.ts";
import { type OwnKey, useOwnKeys } from "./own_keys.ts";
import { check, isAccepted, type KeyPreference, prepare } from "./prepare.ts";
import { asAnswer } from "./problems.ts";
import { proveNames } from "./prove_names.ts";
import { Review } from "./Review.tsx";
import { keyLabel } from "./review/Signers.tsx";
import { Party } from "./review/Summary.tsx";
import type { Reviewed } from "./reviewed.ts";
import { type Job, Submitter } from "./Submitter.tsx";
import type { SigningKey } from "./signing_keys.ts";
import { useUploads } from "./use_uploads.tsx";
import { requireRunning, WhenRunning } from "./WhenRunning.tsx";
import { words } from "./words.ts";

export default function DraftFlow(props: DraftProps) {
  const records = props.records?.flatMap((record) => [record, record.followedBy ?? []].flat());
  const [input] = useState(records && { ...props, records });
  return (
    <Submitter {...props}>{(submit) => <DraftReview {...props} input={input} submit={submit} />}</Submitter>
  );
}

interface Props
  extends Pick<
    DraftProps,
    "beforeSigning" | "onBack" | "onDrop" | "onRefused" | "entered" | "total" | "brief"
  > {
  readonly input: DraftInput | undefined;
  readonly submit: (job: Job) => void;
}

function DraftReview({
  input,
  submit,
  beforeSigning,
  onBack,
  onDrop,
  onRefused,
  entered,
  total,
  brief,
}: Props) {
  const say = words();
  const unlocked = useOwnKeys();
  const [swaps, setSwaps] = useState<KeyPreference["swaps"]>([]);
  // Once a draft exists as a file it is never rebuilt, because both versions could then be submitted.
  const [file, setFile] = useState<Draft>();
  const [errors, setErrors] = useState<readonly string[]>([]);
  const source = file ?? input;
  const version = [!source, swaps.length, unlocked.length].join();
  const loaded = useLoaded(
    async (signal) => source && { ...(await asAnswer(load(source, { unlocked, swaps }, signal))), version },
    [version],
  );
  useEffect(() => {
    if (loaded.value) onRefused?.(loaded.value.forecast.find((outcome) => !isAccepted(outcome)));
  }, [loaded.value]);
  const open = async (files: Iterable<File> = []) => {
    const current = file ?? loaded.value?.draft;
    if (input && !current) return;
    const merged = await mergeFiles(current, files);
    if (merged.draft !== current) setFile(merged.draft);
    setErrors(merged.errors);
  };
  useDrop(open);
  const chosen = input?.records.flatMap(({ documents = [] }) => documents) ?? [];
  const uploads = useUploads(chosen, [version, file]);

  const goBack = input ? onBack : () => setFile(undefined);
  const back = goBack && <Button onClick={goBack}>{say.back}</Button>;
  const review = (of: Loaded) => {
    const { draft, requests, context, proofs } = of;
    const missing = [...new Set([...requests, draft].flatMap(missingSigners))];
    const awaited = missing.filter((key) => !unlocked.some((own) => own.key === key));
    const action = actionFor(of, unlocked, awaited);
    const download = (copy: Draft) => {
      setFile(copy);
      downloadDraft(copy, proofs);
    };
    const signers = [...new Set(draft.oids.values())].filter((oid) => oid !== context.oid);
    const sign = () => {
      if (action === "download") return download(signWith(draft, unlocked));
      const first = requests.map((request) => sealDraft(signWith(request, unlocked)));
      const { requests: old = [], reason = "" } = input?.replaces ?? {};
      const isAwaited = ({ key }: OwnKey) => old.every((one) => missingSigners(one.draft).includes(key));
      const decliners = unlocked.filter((own) => isAwaited(own) || ["officer", "cdo"].includes(own.usage));
      if (old.length > 0) first.unshift(decline(old, reason, decliners, context));
      const envelopes = [...first, submitOrAsk(draft, unlocked, context)];
      submit({ envelopes, reviewed: draft.records, awaited });
    };
    const proceed = () => uploads.before(draft, { signers, proceed: sign });
    const confirm = () =>
      beforeSigning ? beforeSigning().then(proceed, (fault) => setErrors([fault.message])) : proceed();
    const downloadUnsigned = () =>
      uploads.before(draft, { signers, isUnsigned: true, proceed: () => download(draft) });
    return (
      <Review
        of={{ ...of, draft: joined(requests, draft) }}
        missing={missing}
        action={action}
        isReceived={!input}
        onConfirm={confirm}
        chosen={chosen}
        uploads={uploads}
        recheck={loaded.again}
        onDrop={onDrop}
        entered={entered && [...requests.map(() => []), ...entered]}
        total={total}
        brief={brief}
        buttons={back}
        keyChoices={(names) =>
          !file && <KeyChoices of={of} names={names} swap={(from, to) => setSwaps([...swaps, [from, to]])} />
        }
        fileButtons={
          <>
            <Button icon={Download} onClick={downloadUnsigned}>
              {say.download}
            </Button>
            <FileButton accept=".json" multiple onFiles={open}>
              {say.addCopies}
            </FileButton>
          </>
        }
      />
    );
  };
  const chooser = (
    <FileButton kind="primary" accept=".json" multiple onFiles={open}>
      {say.openDraftFile}
    </FileButton>
  );
  return (
    <>
      {errors.map((error) => (
        <Banner tone="down">
          <UserText text={error} most={400} />
        </Banner>
      ))}
      {source ? (
        <WhenRunning of={loaded}>
          {(of) => of?.version === version && review({ ...of, draft: file ?? of.draft })}
        </WhenRunning>
      ) : (
        <Section>
          <EmptyState title={say.dropFile} action={chooser}>
            {say.dropFileHint}
          </EmptyState>
        </Section>
      )}
      {loaded.problem && !loaded.value && back}
    </>
  );
}

type Loaded = Reviewed & { readonly requests: readonly Draft[] };

/** For display only, because each request has its own signatures. */
const joined = (requests: readonly Draft[], draft: Draft): Draft => ({
  ...draft,
  records: [...requests, draft].flatMap(({ records }) => records),
  oids: new Map([...requests, draft].flatMap(({ oids }) => [...oids])),
});

async function load(
  source: Draft | DraftInput,
  preference: KeyPreference,
  signal: AbortSignal,
): Promise<Loaded> {
  const [context] = await Promise.all([signingContext(signal), requireRunning(signal)]);
  const isFile = "chainId" in source;
  if (isFile && toHex(source.chainId) !== toHex(context.chainId))
    throw pageError("E_CHAIN", words().otherChain);
  const id = !isFile && source.request;
  const requests = id ? [(await fetchApproval(thisNode(signal), context.chainId, id)).draft] : [];
  const earlier = requests.flatMap(({ records }) => records);
  const prepared = await (isFile
    ? check(source, signal)
    : prepare(source, preference, context, signal, earlier));
  const names = await proveNames([...earlier, ...prepared.draft.records], { forSigning: true });
  return { ...prepared, ...names, context, requests };
}

function actionFor(of: Loaded, keys: readonly OwnKey[], awaited: readonly string[]) {
  const { draft, requests, context } = of;
  if (requests.flatMap(missingSigners).some((key) => awaited.includes(key))) return undefined;
  const signs = missingSigners(draft).length > awaited.length;
  if (awaited.length === 0) return signs ? "signAndSubmit" : "submit";
  if (context.hasInbox && fitsInbox(draft, keys))
    return completedBy(draft, keys).length + requests.length > 0 ? "mixed" : "request";
  return signs ? "download" : undefined;
}

function KeyChoices({
  of: { choices, state },
  names,
  swap,
}: {
  of: Reviewed;
  names: KeyNames;
  swap: (from: string, to: string) => void;
}) {
  const unlocked = useOwnKeys();
  const describe = ({ key, usage, sinceMs }: SigningKey) => {
    const fileName = unlocked.find((own) => own.key === key)?.fileName;
    const note = fileName ?? (sinceMs ? words().keySince(day(sinceMs)) : undefined);
    return [keyLabel(usage, key, names.get(key)), note].filter(Boolean).join(" · ");
  };
  const isOwn = ({ key }: SigningKey) => unlocked.some((own) => own.key === key);
  // Of two people in one role, the user chooses only the other.
  const isFixed = (one: SigningKey) =>
    isOwn(one) &&
    choices.some((other) => !isOwn(other) && other.oid === one.oid && other.usage === one.usage);
  return (
    <>
      {choices
        .filter((one) => !isFixed(one))
        .map((chosen) => (
          <Field
            key={chosen.key}
            hint={words().keyChoiceHint}
            label={words().keyOf(<Party oid={chosen.oid} state={state} />)}
          >
            <select value={chosen.key} onChange={(event) => swap(chosen.key, event.currentTarget.value)}>
              {[chosen, ...chosen.others].map((one) => (
                <option key={one.key} value={one.key}>
                  {describe(one)}
                </option>
              ))}
            </select>
          </Field>
        ))}
    </>
  );
}
