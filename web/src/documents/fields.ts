// The digest fields whose files are documents (docs/reference/portal.md), and who can open them.

const documentFields = [
  "basis",
  "document",
  "evidence",
  "extract",
  "findings",
  "invoice",
  "licence",
  "offer",
  "process",
  "schema",
  "supplement",
  "text",
];

/** Data files, gateway logs and salts are not documents, and must never be uploaded. */
export const isDocumentField = (name: string) => documentFields.includes(name);

/** Whether a page can display the file. */
export const isPlainText = (name: string, bytes: number) =>
  /\.(txt|md|csv|json)$/i.test(name) && bytes <= 200_000;

export interface RecordedDigest {
  readonly field: string;
  readonly digest: string;
  readonly salted: boolean;
}

/** All digests in the JSON view of a record, a subject or an effect. */
export function digestsIn(view: unknown, field = ""): RecordedDigest[] {
  if (typeof view !== "object" || !view) return [];
  if (Array.isArray(view)) return view.flatMap((item) => digestsIn(item, field));
  const { digest, salted } = view as Partial<RecordedDigest>;
  if (typeof digest === "string") return digest ? [{ field, digest, salted: Boolean(salted) }] : [];
  return Object.entries(view).flatMap(([name, member]) => digestsIn(member, name));
}

/** Each document of such a view, once. */
export function documentDigests(view: unknown): RecordedDigest[] {
  const all = digestsIn(view).filter(({ field }) => isDocumentField(field));
  return all.filter(({ digest }, at) => all.findIndex((first) => first.digest === digest) === at);
}

/** A private object has "parties", or "forum" if an arbitrator joins them. On a public object, the uploader chooses. */
export type Audience = "parties" | "forum" | "restricted" | "anybody";

export const isPrivate = (audience: Audience) => audience === "parties" || audience === "forum";

const forumOwners = ["Contract", "Dispute", "contract", "dispute"];

/** Any other owner counts as public, so that an omission here causes a warning rather than a disclosure. */
const privateOwners = `Acceptance Pledge Settle Share RegEnforcement.seize Attest.basis Attest.erasure
  Attest.export Attest.risk Attest.use Attest.valuation Attest.year_report Attest.yearly_risk
  event filing pledge seizure share`.split(/\s+/);

/** `owner` is a record's body and operation, such as "Attest.quality", or a kind of subject. */
export function defaultAudience(owner: string, field: string): Audience {
  const [body = ""] = owner.split(".");
  if (forumOwners.includes(body)) return "forum";
  if (privateOwners.includes(owner) || privateOwners.includes(body)) return "parties";
  const isReport = body === "Attest" || body === "attestation";
  const isOffer = field === "offer" || body === "StandingOffer" || body === "offer";
  return isReport || isOffer || field === "schema" ? "anybody" : "restricted";
}
