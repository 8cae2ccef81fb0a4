// The parts that register the data: the application and, for personal data, its lawful basis.

import type { Answer } from "circula";
import { hasSecurityGates, hasTitles } from "circula/internal";
import { ask } from "../../../api.ts";
import { Banner } from "../../../components/Banner.tsx";
import { readForm } from "../../../forms/read_form.ts";
import { cachedDigest } from "../../../forms/read_values.ts";
import { formSpec } from "../../../forms/spec.ts";
import { loadTitles, type TitleFields } from "../../../ledger/holdings.ts";
import { TitleName } from "../../../ledger/NameLinks.tsx";
import { relatedTo } from "../../../ledger/queries.ts";
import { isPersonal } from "../../../ledger/security/protection.ts";
import { stateOf } from "../../../ledger/titles.ts";
import { listed } from "../../../listed.ts";
import { useLoaded } from "../../../loaded.ts";
import { words } from "../../../selling/form_words.ts";
import type { Seller } from "../../../selling/progress.ts";
import { type Context, type Part, pendingId, withQuestions } from "./part.ts";

/** Earlier rules refuse personal data. */
export const personalInformation = (rules: number) =>
  hasSecurityGates(rules) ? {} : { choices: ["none", "anonymised"] };

export const registersOnly = () => ({ only: { kind: "flag", caption: words().registerOnly } }) as const;

export function dataPart({ seller, canHost, uploaded, fileName }: Context): Part {
  const say = words();
  const hasBasis = hasTitles(seller.rules);
  const fixed = uploaded && {
    "description.content": uploaded.digest,
    "description.size_bytes": String(uploaded.bytes),
    api_address: "",
  };
  const spec = withQuestions(formSpec(hasBasis ? "title apply" : "asset", { by: seller.oid, fixed }), {
    "description.title": { caption: say.dataName },
    "description.summary": { caption: say.description, required: true },
    "description.content": { caption: say.dataFile, ...(canHost && { hint: say.ownFileHint }) },
    api_address: {},
    ...(hasBasis && {
      basis: { caption: say.origin, required: true, source: { list: () => Object.entries(say.origins) } },
      replaces_nothing: { when: ({ basis }) => basis === "published" },
      partners: { when: ({ basis }) => basis === "fused" },
    }),
    "description.personal_information": personalInformation(seller.rules),
    salt: {},
    "description.grade": { hint: say.dataGradeHint },
    "description.rights_claimed": { prominent: false, hint: say.rightsHint },
    ...registersOnly(),
  });
  return {
    spec,
    defaults: { "description.title": (uploaded?.name ?? fileName)?.replace(/\.\w{1,7}$/, "") },
    read: async (values) => {
      const { "description.rights_claimed": rights, only } = values;
      return Array.isArray(rights) && !rights.includes("use") && !only
        ? { errors: { "description.rights_claimed": say.needsUse } }
        : readForm(spec, values);
    },
    notes: ({ "description.content": file }) => {
      const content = uploaded?.digest ?? (file instanceof File && file);
      return content && <Duplicates {...{ content, seller }} />;
    },
  };
}

export function basisPart({ seller, earlier }: Context): Part | undefined {
  if (!isPersonal(earlier.data?.["description.personal_information"])) return undefined;
  const spec = formSpec("attest basis", { by: seller.oid, fixed: { "scope.subject": pendingId("asset") } });
  return { spec, defaults: {}, read: (values) => readForm(spec, values) };
}

async function duplicatesOf(content: File | string, { oid, nowMs }: Seller, signal: AbortSignal) {
  // The form itself reports an unreadable file.
  const digest = content instanceof File ? await cachedDigest(content).catch(() => "") : content;
  if (!digest) return [];
  // The search finds data only once a registrar has taken it on.
  const [{ found }, pending] = await Promise.all([
    ask<Answer<"search">>(`/v1/search?q=${digest}`, { signal }),
    relatedTo<TitleFields>(`org/${oid}`, ["asset"], signal, { open: true }),
  ]);
  const same = [...found, ...pending.filter(({ fields }) => fields.description?.content?.digest === digest)];
  const ids = same.filter(({ kind }) => kind === "asset").map(({ id }) => id);
  return (await loadTitles(ids, signal))
    .filter(({ fields }) => fields.applicant === oid)
    .filter((title) => ["applied", "notice", "certified"].includes(stateOf(title, nowMs)));
}

/** Since rules 2, the ledger accepts a second application for the same file or digest. */
function Duplicates({ content, seller }: { content: File | string; seller: Seller }) {
  const { value: titles = [] } = useLoaded((signal) => duplicatesOf(content, seller, signal), [content]);
  const links = listed(titles.map(({ id }) => <TitleName id={id} page="sell" />));
  return titles.length > 0 && <Banner tone="warning">{words().duplicate(links)}</Banner>;
}
