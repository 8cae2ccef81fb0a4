// The ledger state on which a revenue split and a listing depend.
import type { Shape } from "circula";
import type { Demand } from "../../../draft/signing_keys.ts";
import { homeExchange, lookUp } from "../../../forms/lookup.ts";
import type { Choice } from "../../../forms/model.ts";
import { gradeOf, isProduct, loadTitles, type Title } from "../../../ledger/holdings.ts";
import { subjectsById, subjectsOfTitles } from "../../../ledger/lookup.ts";
import { publicSubjects } from "../../../ledger/public_subjects.ts";
import type { Agreement, Progress } from "../progress.ts";

const importantGrade = 5;

export type Sale = Awaited<ReturnType<typeof loadSale>>;

/** `version` is the agreement's version in force, or 0. */
export async function loadSale(
  oid: string,
  { title, agreement }: Progress,
  version: number,
  signal: AbortSignal,
) {
  const [holders, royalties, current, home, product] = await Promise.all([
    operators(title.id),
    requiredRoyalties(title.id, signal),
    agreement && loadTerms(`${agreement.id}/${version || agreement.fields.versions.length}`),
    homeExchange(oid),
    isProduct(title.id)
      ? lookUp<Shape<"ProductVersionState">>(`product/${title.id}/${title.fields.versions}`)
      : undefined,
  ]);
  const currency = agreement?.fields.currency ?? royalties[0]?.currency ?? "CNY";
  const exchanges = await exchangesFor(currency, signal);
  const preferred = [...(current?.terms?.steps ?? []).map(({ percent }) => percent?.payee), home];
  const exchange = preferred.find((code) => exchanges.some(([id]) => id === code)) ?? exchanges[0]?.[0];
  return { holders, royalties, current, currency, exchanges, exchange, unit: product?.description?.unit };
}

export const operators = async (title: string) =>
  (await lookUp<Shape<"RightState">>(`right/${title}/O`))?.holders ?? [];

/** The keys of the fewest holders with a majority of the right to operate, starting with `first` if it is a holder. */
export function majority(
  holders: readonly Shape<"Holder">[],
  first: string,
  title: Title,
  usages: Demand["usages"] = ["cdo", "officer"],
): Demand[] {
  const rank = ({ oid, ppm = 0 }: Shape<"Holder">) => (oid === first ? Number.POSITIVE_INFINITY : ppm);
  const signers: string[] = [];
  let total = 0;
  for (const { oid = "", ppm = 0 } of holders.toSorted((a, b) => rank(b) - rank(a))) {
    if (total > 500_000) break;
    signers.push(oid);
    total += ppm;
  }
  const keys: Demand["usages"][] = gradeOf(title) < importantGrade ? [usages] : [["cdo"], ["officer"]];
  return signers.flatMap((oid) => keys.map((usages) => ({ oid, usages, count: 1 })));
}

async function loadTerms(version: string) {
  const read = async (kind: string) =>
    (await lookUp<Shape<"AgreementVersionState">>(`${kind}/${version}`))?.terms;
  const published = await read("agreement");
  const confidential = !published?.steps?.length;
  return { terms: confidential ? await read("terms") : published, confidential };
}

/** `currency` is undefined if the source has no revenue agreement, and so cannot receive its royalty yet. */
async function requiredRoyalties(id: string, signal: AbortSignal) {
  const [title, inherited] = await Promise.all([
    lookUp<Shape<"TitleState">>(`title/${id}`),
    lookUp<Shape<"RoyaltiesState">>(`royalties/${id}`),
  ]);
  const rates = new Map<string, number>();
  for (const { input = "", royalty_ppm = 0 } of [...(title?.licensed ?? []), ...(inherited?.royalties ?? [])])
    if (royalty_ppm > (rates.get(input) ?? 0)) rates.set(input, royalty_ppm);
  const [sources, agreements] = await Promise.all([
    loadTitles([...rates.keys()], signal),
    subjectsOfTitles<Agreement["fields"]>("agreement", rates.keys(), signal),
  ]);
  return sources.map(({ id, name }) => ({
    id,
    name,
    ppm: rates.get(id) ?? 0,
    currency: agreements.find(({ fields }) => fields.product === id)?.fields.currency,
  }));
}

/** The active exchanges that have a settlement bank for the currency. */
async function exchangesFor(currency: string, signal: AbortSignal): Promise<Choice[]> {
  const banks = (await publicSubjects("bank/", signal)).map(({ id }) => id.split("/"));
  const codes = banks.flatMap(([exchange = "", settled]) => (settled === currency ? exchange : []));
  const exchanges = await subjectsById<Shape<"OrgState">>("org", codes, signal);
  return exchanges
    .filter(({ fields }) => fields.status === "active")
    .map(({ id, fields }) => [id, fields.profile?.name ?? id]);
}
