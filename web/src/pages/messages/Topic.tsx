// Describes a thread from its id: "OBJECT", "OBJECT.ORGANISATION", "request.ORGANISATION" or an application's key.

import { isOrganisationCode } from "circula/internal";
import { to } from "../../address.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { ifReadable, subjectFields } from "../../ledger/queries.ts";
import { isObjectId, subjectAddress, subjectKey } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";

const kinds = {
  or: "order",
  ct: "contract",
  dp: "dispute",
  sh: "share",
  tr: "titleRequest",
  ls: "enquiry",
  en: "enquiry",
  as: "title",
  pd: "title",
} as const;

export function partsOf(id: string) {
  const [object = "", oid = ""] = id.split(".");
  return { object: isObjectId(object) ? object : undefined, oid: isOrganisationCode(oid) ? oid : undefined };
}

export function kindOf(id: string) {
  const found = Object.entries(kinds).find(([prefix]) => id.startsWith(`${prefix}-`));
  return found?.[1] ?? (id.startsWith("request.") ? "request" : "application");
}

export function addressOf(id: string): string {
  const { object, oid } = partsOf(id);
  return object ? subjectAddress(object) : oid ? to("organisation", oid) : to("applications", id);
}

const roles = ["buyer", "seller", "receiver", "provider", "applicant", "maker", "registrar"] as const;

type Fields = Partial<
  Record<(typeof roles)[number] | "product" | "catalogue" | "subject" | "contract", string>
>;

async function fieldsOf(object: string, signal: AbortSignal): Promise<Fields | undefined> {
  const fields = await ifReadable(subjectFields<Fields>(subjectKey(object), signal));
  return object.startsWith("dp-") && fields?.contract ? fieldsOf(fields.contract, signal) : fields;
}

function useFields(id: string): Fields {
  const { object } = partsOf(id);
  return useLoaded(async (signal) => (object ? fieldsOf(object, signal) : undefined), [object]).value ?? {};
}

/** The asset, product or catalogue entry that the thread concerns. */
export function Subject({ id, href }: { id: string; href?: string }) {
  const { object = "" } = partsOf(id);
  const { product, catalogue, subject } = useFields(id);
  const title = /^(as|pd|en)-/.test(object) ? object : (product ?? catalogue ?? subject);
  return title ? <TitleName id={title} href={href} /> : null;
}

/** The first party other than the reader, as far as the object names one. */
export function Counterpart({ id, reader }: { id: string; reader: string }) {
  const fields = useFields(id);
  const other = [partsOf(id).oid, ...roles.map((role) => fields[role])].find((oid) => oid && oid !== reader);
  return other ? <Organisation oid={other} /> : null;
}
