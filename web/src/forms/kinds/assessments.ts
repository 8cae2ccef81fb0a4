// Credentials, assessments, and the revocation of any attestation.
import type { Shape } from "circula";
import { inBothLanguages } from "../../language.ts";
import { lookUp } from "../lookup.ts";
import type { Input, Values } from "../model.ts";
import { textOf } from "../values.ts";
import { type Adapter, type Adapters, type Completion, prominent } from "./completion.ts";

const words = inBothLanguages(
  {
    latest: "Leave empty for the latest version.",
    longest: "Leave empty for the longest term allowed.",
    client: "Leave empty if the title has only one holder.",
    chooseClient: "Choose the holder, applicant or licensee that is the client.",
    standard: "For example, GB/T 36344-2018.",
    methods: "Choose at least two, or explain a single method in the note.",
  },
  {
    latest: "留空则为最新版本。",
    longest: "留空则为允许的最长期限。",
    client: "仅有一个权利人时可留空。",
    chooseClient: "请选择作为委托方的权利人、申请人或被许可方。",
    standard: "例如 GB/T 36344-2018。",
    methods: "请至少选择两种；仅用一种时，请在说明中写明理由。",
  },
);

type Inputs = Readonly<Record<string, Partial<Input>>>;

const isProduct = (values: Values) => textOf(values["scope.subject"]).trim().startsWith("pd-");
export const version = () => ({ when: isProduct, prominent: true, hint: words().latest });
const client = () => ({ prominent: true, hint: words().client });

async function fillVersion(body: Completion): Promise<void> {
  if (!body.text("/scope.subject").startsWith("pd-")) return;
  await body.fill(
    "/scope.version",
    async () => (await body.state<Shape<"ProductState">>("/scope.subject")).versions,
  );
}

export async function holdersOf(title: string): Promise<Set<string | undefined>> {
  const tables = await Promise.all(
    ["H", "U", "O"].map((right) => lookUp<Shape<"RightState">>(`right/${title}/${right}`)),
  );
  return new Set(tables.flatMap((table) => table?.holders ?? []).map(({ oid }) => oid));
}

const fillClient = (body: Completion) =>
  body.fill("/scope.client", async () => {
    const [only, ...others] = await holdersOf(body.text("/scope.subject"));
    return only && others.length === 0 ? only : body.refuse("/scope.client", words().chooseClient);
  });

export const issuing = (inputs: () => Inputs, complete: Adapter["complete"] = fillVersion): Adapter => ({
  inputs: () => ({ "/to_s": { hint: words().longest }, ...inputs() }),
  complete,
});

const versioned = ["conformity", "quality", "compliance", "deidentification"];
const withClient = ["valuation", "risk", "export"];

/** An input that is displayed only for these kinds. */
const forKinds = (kinds: readonly string[], required = true) => ({
  required,
  prominent: true,
  when: (values: Values) => kinds.includes(textOf(values["revoke.kind"])),
});

/** Conformity concerns a title or an organisation, so filling in one hides the other. */
const unless = (other: string, kinds: readonly string[]) => ({
  when: (values: Values) =>
    values["revoke.kind"] === "conformity" ? !textOf(values[other]) : forKinds(kinds).when(values),
});

const revocation: Adapter = {
  inputs: () => ({
    "/scope.subject": unless("scope.organisation", [...versioned, ...withClient, "basis"]),
    "/scope.organisation": unless("scope.subject", ["credential", "cdo", "yearly_risk"]),
    "/scope.version": {
      ...version(),
      when: (values) => isProduct(values) && forKinds(versioned).when(values),
    },
    "/scope.activity": forKinds(["credential"]),
    "/scope.standard": forKinds(["conformity"]),
    "/scope.year": forKinds(["yearly_risk", "use", "year_report"]),
    "/scope.client": { ...forKinds(withClient, false), ...client() },
    "/scope.recipient": forKinds(["risk", "export"]),
    "/scope.share": forKinds(["use", "erasure"], false),
    "/scope.operation_id": forKinds(["year_report"]),
    ...Object.fromEntries(
      ["licence", "grant", "reg_order", "asset"].map((name) => [
        `/scope.${name}`,
        forKinds(["erasure"], false),
      ]),
    ),
  }),
  complete: (body) => (withClient.includes(body.text("kind")) ? fillClient(body) : fillVersion(body)),
};

export const assessmentAdapters: Adapters = {
  "attest credential": issuing(() => ({})),
  "attest cdo": issuing(() => ({ "/scope.organisation": { hidden: true } })),
  "attest conformity": issuing(() => ({
    "/scope.subject": { oneof: "target" },
    "/scope.organisation": { oneof: "target" },
    "/scope.version": {
      ...version(),
      when: (values) => isProduct(values) && values["?target"] !== "scope.organisation",
    },
    "/scope.standard": { hint: words().standard },
    level: { range: [1, 10], ...prominent },
  })),
  "attest quality": issuing(() => ({ "/scope.version": version() })),
  "attest compliance": issuing(() => ({ "/scope.version": version() })),
  "attest valuation": issuing(
    () => ({
      "/scope.client": client(),
      "/from_s": { caption: words().baseDate, ...prominent },
      methods: { hint: words().methods },
    }),
    fillClient,
  ),
  "attest revoke": revocation,
};
