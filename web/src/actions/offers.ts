// Decides which forms to offer on an object, by a dry run of each with sample values. No page needs to restate a rule.

import { bodyFromForm, buildRecord, type DryRun, dryRun, type Json } from "circula";
import { newDraft } from "circula/internal";
import { to } from "../address.ts";
import { thisNode } from "../api.ts";
import { bytesOf, signingContext } from "../draft/context.ts";
import { anyDocument, type NewRecord } from "../draft/new_record.ts";
import { isAccepted, prepare } from "../draft/prepare.ts";
import { asAnswer } from "../draft/problems.ts";
import { keyRing, keysFor } from "../draft/signing_keys.ts";
import { type FormKind, forms } from "../forms/catalogue.ts";
import type { Input } from "../forms/model.ts";
import { formSpec } from "../forms/spec.ts";
import { subjectKey } from "../ledger/subject_address.ts";
import { formTitle, loadChain, supports } from "./directory.ts";

export interface Action {
  readonly kind: FormKind;
  readonly label: string;
  readonly style?: "primary" | "danger" | "link" | undefined;
  /** By default, the form with the object selected. */
  readonly href?: string;
  /** Values for the dry run, by path, where the default samples would end it too early. */
  readonly sample?: Readonly<Record<string, Json>>;
  /** Replaces the samples. The action is then offered only if the ledger would accept this record. */
  readonly record?: NewRecord;
}

export interface Offer {
  /** An object id or an organisation code. */
  readonly id?: string;
  /** The reader's organisation. A visitor has no actions. */
  readonly by: string | undefined;
  readonly main?: readonly (Action | false | undefined)[];
  /** Adds "More actions", with the object's other forms. Lists any that the dry run cannot confirm, if they suit the reader. */
  readonly more?: readonly (FormKind | false)[];
  /** Forms that the page replaces with dialogs of its own. */
  readonly replaced?: readonly FormKind[];
  /** The numbers of a contract's milestones to try. A form opens on the first that passes. */
  readonly milestones?: readonly number[];
}

/** Of each kind, the first of these actions that the ledger would not refuse whatever the user enters. */
export async function chosenActions(id: string, actions: readonly Action[], by: string, signal: AbortSignal) {
  const offered: Action[] = [];
  const signer = signerFor(by);
  for (const action of actions) {
    if (offered.some(({ kind }) => kind === action.kind)) continue;
    // If the node does not respond, the form's review reports it.
    const verdict = await signer.then((own) => verdictOn(action, id, own, signal)).catch(() => "unknown");
    if (verdict !== "refused") offered.push({ href: formAddress(action.kind, id, by), ...action });
  }
  return offered;
}

/** The other forms that have a field for this object, and whose rule requires the reader's signature. */
export async function furtherActions({ id = "", by = "", ...page }: Offer, signal: AbortSignal) {
  const offered: Action[] = [];
  const signer = await signerFor(by);
  for (const kind of forms.keys()) {
    if (page.replaced?.includes(kind)) continue;
    if (!fieldFor(kind, id, by) || page.main?.some((action) => action && action.kind === kind)) continue;
    const path = formSpec(kind, { by }).inputs.find((input) => namesMilestone(input.path))?.path;
    for (const sample of path && page.milestones ? page.milestones.map((n) => ({ [path]: `${n}` })) : [{}]) {
      const action = { kind, sample, label: formTitle(kind), href: formAddress(kind, id, by, sample) };
      const verdict = await verdictOn(action, id, signer, signal);
      if (verdict === "refused" || (verdict === "unknown" && !page.more?.includes(kind))) continue;
      offered.push(action);
      break;
    }
  }
  return offered;
}

const namesMilestone = (path: string) => /\bmilestone$/.test(path);

/** The field that names the object on which the form acts. */
function fieldFor(kind: FormKind, id: string, by: string): Input | undefined {
  const { inputs } = formSpec(kind, { by });
  const [idKind] = subjectKey(id).split("/");
  if (idKind === "org")
    return inputs.find(({ path, source }) => source && /\b(oid|organisation)$/.test(path));
  const first = inputs.find((input) => input.kind === "object" && !input.repeated);
  return first?.kind === "object" && first.objects.some((one) => one === idKind) ? first : undefined;
}

function formAddress(kind: FormKind, id: string, by: string, values = {}): string {
  const field = fieldFor(kind, id, by);
  return field && !field.hidden ? to("new", kind, { [field.path]: id, ...values }) : to("new", kind);
}

async function loadSigner(oid: string) {
  const { signal } = new AbortController();
  const [context, chain] = await Promise.all([signingContext(signal), loadChain(signal)]);
  const demands = ["cdo", "officer", "finance"].map((usage) => ({ oid, usages: [usage], count: 1 }));
  const keys = keysFor(demands, await keyRing(context.times.createdAtMs, signal)(demands), new Set());
  return { ...context, chain, keys: keys.map(({ key }) => bytesOf(key)) };
}

type Signer = Awaited<ReturnType<typeof loadSigner>>;

let loading: Promise<Signer> | undefined;

/** The rows of a table share one load. */
function signerFor(oid: string): Promise<Signer> {
  loading ??= loadSigner(oid).finally(() => {
    loading = undefined;
  });
  return loading;
}

export async function rehearse(by: string, records: readonly NewRecord[], signal: AbortSignal) {
  return asAnswer(
    prepare({ by, records }, { unlocked: [], swaps: [] }, await signingContext(signal), signal),
  );
}

async function verdictOn({ kind, sample, record }: Action, id: string, signer: Signer, signal: AbortSignal) {
  const { oid: by, chainId, times, chain, keys } = signer;
  const [author] = keys;
  if (!author || !supports(chain, kind)) return "refused";
  if (record)
    return (await rehearse(by, [record], signal)).forecast.every(isAccepted) ? "permitted" : "refused";
  const { form, inputs } = formSpec(kind, { by });
  const target = fieldFor(kind, id, by)?.path ?? "";
  const fields = form.fields.map((field) => ({ ...field, required: false }));
  const samples = inputs
    .filter(({ path }) => fields.some((field) => field.path === path))
    .map((input) => [input.path, input.path === target ? id : sampleOf(input, times.expiresAtMs)]);
  const values = { ...Object.fromEntries(samples), ...sample };
  const body = bodyFromForm({ ...form, fields }, values, { author: by, currency: "CNY" });
  const draft = newDraft(chainId, [buildRecord(form.body, body, { author, signers: keys, ...times })]);
  const outcome = await dryRun(thisNode(signal), draft).then(
    ({ records }) => records[0],
    (fault) => (fault.code === "E_NOT_PARTY" ? undefined : Promise.reject(fault)),
  );
  return outcome ? verdictOf(outcome, target, by) : "refused";
}

/** An empty text leaves the field at its default. */
function sampleOf(input: Input, laterMs: bigint): Json {
  if (input.kind === "digest") return anyDocument;
  if (!input.required || input.default) return "";
  if (input.kind === "choice") return input.choices.slice(0, input.repeated ? 2 : 1);
  if (input.kind === "time") return input.path.endsWith("_ms") ? laterMs : laterMs / 1000n;
  if (["number", "amount", "unit_price", "ppm"].includes(input.kind)) return BigInt(input.range?.[0] ?? 1);
  return ["text", "name", "reference"].includes(input.kind) ? (input.format?.example ?? "sample") : "";
}

/** These concern the object or the reader, whichever field the refusal names. */
const finalCodes = ["E_STATE", "E_TOO_SOON", "E_ROLE", "E_SCOPE", "E_FROZEN"];

/** "unknown" means that the dry run ended before the rule checked who may act. */
function verdictOf(
  { code, field = "", requirements }: DryRun["records"][number],
  target: string,
  by: string,
) {
  const isFixed = [target, "", "author", "signers"].includes(field.replace(/^body\.?/, ""));
  const isSampleRefused = !isFixed && !namesMilestone(field) && !finalCodes.includes(code);
  const canPass = code === "E_OK" || code === "E_POLICY" || isSampleRefused;
  if (canPass && (requirements.length === 0 || code === "E_FORMAT")) return "unknown";
  return canPass && requirements.some(({ oid, policy }) => oid === by && !policy) ? "permitted" : "refused";
}
