// The parts that register the product and choose its assessor.

import type { Shape } from "circula";
import { hasSecurityGates } from "circula/internal";
import standard from "../../../../../definitions/contract_defaults.json";
import { Banner } from "../../../components/Banner.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { customInput } from "../../../forms/inputs.ts";
import type { Value, Values } from "../../../forms/model.ts";
import { readForm } from "../../../forms/read_form.ts";
import { readValues } from "../../../forms/read_values.ts";
import { formSpec } from "../../../forms/spec.ts";
import { textOf } from "../../../forms/values.ts";
import { gradeOf } from "../../../ledger/holdings.ts";
import { subjectFields } from "../../../ledger/queries.ts";
import { personalRank } from "../../../ledger/security/protection.ts";
import { useLoaded } from "../../../loaded.ts";
import { halfWidth } from "../../../numbers.ts";
import { readSample, sampleLimits, sampleText } from "../../../sample/sample.ts";
import { words as sampleWords } from "../../../sample/words.ts";
import { words } from "../../../selling/form_words.ts";
import { personalInformation, registersOnly } from "./data.tsx";
import { type Context, type Part, typedDocument, withQuestions, withTypedDocument } from "./part.ts";
import type { Source } from "./sources.ts";

const path = (name: string) => `register.description.${name}`;
const sourcesMax = 16;

const wholeNumber = (value: Values[string]) => Number.parseInt(halfWidth(textOf(value)), 10);

/** The sample with an example call. Undefined if the seller chose a document that is not a sample. */
async function withExample(chosen: Value, example: string): Promise<File | undefined> {
  const sample = chosen instanceof File ? readSample(await chosen.text()) : { fields: [], rows: [] };
  return sample && new File([sampleText({ ...sample, example })], "sample.json");
}

export function productPart(context: Context): Part {
  const { seller, progress, sources, chosen, hasPortal, earlier } = context;
  const { data } = earlier;
  const say = words();
  const form = formSpec("product", { by: seller.oid });
  const isUnprocessed = hasPortal && chosen.length < 2;
  const label = ({ name, certificate, through }: Source) =>
    [name, through !== "right" && say.licensed, certificate].filter(Boolean).join(" · ");
  const spec = withQuestions(form, {
    chosen: {
      caption: say.source,
      hint: say.sourceHint(sourcesMax),
      required: true,
      repeated: true,
      sorted: true,
      source: { list: () => sources.map((source) => [source.id, label(source)]) },
      when: () => !data,
    },
    [path("title")]: { caption: say.productName },
    [path("kind")]: { isRoutine: Boolean(data) },
    [path("unit")]: { hint: say.unitHint },
    text: {
      ...typedDocument(context, path("process")),
      caption: say.processText,
      hint: say.processTextHint,
      isRoutine: isUnprocessed,
    },
    [path("process")]: { caption: say.process, hint: say.processHint, isRoutine: isUnprocessed },
    [path("schema")]: {},
    example: {
      ...typedDocument(context, ""),
      required: false,
      limit: { most: sampleLimits.example, unit: "characters" },
      caption: sampleWords().example,
      hint: sampleWords().exampleHint,
      when: (values) => hasPortal && values[path("kind")] === "api",
    },
    [path("personal_information")]: { ...personalInformation(seller.rules), prominent: !data },
    [path("grade")]: { prominent: false, default: "", hint: say.gradeHint },
    [path("inputs")]: { when: () => false },
    ...(!data && registersOnly()),
  });
  const least = Math.max(wholeNumber(data?.["description.grade"]) || 1, ...chosen.map(gradeOf));
  const { "description.personal_information": level, api_address } = data ?? {};

  async function read(typed: Values) {
    const { example, ...entered } = withTypedDocument(typed, path("process"), say.processFile);
    const call = typed[path("kind")] === "api" ? textOf(example).trim() : "";
    const schema = call ? await withExample(entered[path("schema")], call) : entered[path("schema")];
    if (call && !schema) return { errors: { example: say.exampleNeedsTable } };
    const values: Values = { ...entered, [path("schema")]: schema };
    const { parsed, errors } = await readValues(spec, values);
    const grade = Number(parsed[path("grade")] ?? least);
    if (chosen.length > sourcesMax) return { errors: { chosen: say.sourceHint(sourcesMax) } };
    if (grade < least && !hasSecurityGates(seller.rules))
      return { errors: { [path("grade")]: say.gradeTooLow(least) } };
    if (data || Object.keys(errors).length > 0) return { errors };
    const inputs = chosen.map(({ id, version, through }) => ({
      subject: id,
      version: version?.toString(),
      basis: through === "right" ? "right" : "licence",
    }));
    return readForm(form, { ...values, [path("grade")]: String(grade), [path("inputs")]: inputs });
  }
  const defaults = {
    ...(!data && { chosen: sources.filter(({ id }) => id === progress?.title.id).map(({ id }) => id) }),
    [path("title")]: data?.["description.title"] ?? chosen[0]?.name,
    [path("kind")]: api_address ? "api" : "dataset",
    [path("unit")]: standard.units[api_address ? "api" : "file"],
    [path("personal_information")]: level ?? chosen[0]?.fields.description?.personal_information,
    text: isUnprocessed ? say.unprocessed : "",
  };
  const notes = (values: Values) => [
    chosen
      .filter(({ through }) => through === "purchase")
      .map(({ name }) => <Banner tone="warning">{say.revealsPurchase(<UserText text={name} />)}</Banner>),
    hasSecurityGates(seller.rules) && <Lowered {...{ chosen, least, level, values }} />,
  ];
  return { spec, defaults, read, notes };
}

/** The ledger accepts a product that is classified below its sources, so the review would not warn about it. */
function Lowered(props: Pick<Context, "chosen"> & { least: number; level: unknown; values: Values }) {
  const { chosen, least, level, values } = props;
  const keys = chosen.map(({ id }) => `protection/${id}`);
  const { value: protections = [] } = useLoaded(
    (signal) => Promise.all(keys.map((key) => subjectFields<Shape<"ProtectionState">>(key, signal))),
    [keys.join()],
  );
  const ranks = [level, ...protections.map((source) => source?.personal_information)].map(personalRank);
  const isLowered =
    wholeNumber(values[path("grade")]) < least ||
    personalRank(values[path("personal_information")]) < Math.max(...ranks);
  return isLowered && <Banner tone="warning">{words().lowered}</Banner>;
}

export function assessmentPart({ seller, assessors }: Context): Part | undefined {
  const [first, ...others] = assessors;
  const source = { list: () => [...assessors] };
  const inputs = [customInput("assessor", words().assessor, { source, hint: words().assessorHint })];
  const defaults = { assessor: others.length === 0 ? first?.[0] : "" };
  return first && { spec: { by: seller.oid, inputs }, defaults, read: async () => ({ errors: {} }) };
}
