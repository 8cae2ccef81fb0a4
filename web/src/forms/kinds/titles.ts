import type { Answer, JsonObject, Shape } from "circula";
import { ask } from "../../api.ts";
import { inBothLanguages } from "../../language.ts";
import { isPersonal } from "../../ledger/security/protection.ts";
import { wholePpm } from "../../numbers.ts";
import { apiDigest, normalApiAddress } from "../api_address.ts";
import { lookUp } from "../lookup.ts";
import type { Source } from "../model.ts";
import { objects, organisations } from "../sources.ts";
import { words } from "../words.ts";
import { type Adapter, type Adapters, type Completion, computed, prominent, sum } from "./completion.ts";
import { saltInput } from "./security.ts";

const licenceWords = inBothLanguages(
  {
    forumHint:
      "It also signs, and must be independent of the holders. From rules 4, its ruling can replace the licensee's consent to a revocation.",
    authority: "Arbitrator or regulator",
    authorityHint:
      "From rules 4, a sole or exclusive licensee must sign too. To record a ruling or an order instead, choose its issuer.",
  },
  {
    forumHint: "须共同签署，且独立于权利人。自规则 4 起，撤销许可时可凭其裁决代替被许可方的同意。",
    authority: "仲裁机构或监管机构",
    authorityHint:
      "自规则 4 起，撤销独占或排他许可须由被许可方共同签署。依据裁决或监管命令撤销的，请选择作出机构。",
  },
);

const forumAndRegulators: Source = {
  ...organisations("regulator"),
  dependsOn: ["revoke.grant"],
  async list(by, [grant]) {
    const [state, arbitrators, regulators] = await Promise.all([
      grant ? lookUp<Shape<"GrantState">>(grant) : undefined,
      organisations("arbitrator").list(by, []),
      organisations("regulator").list(by, []),
    ]);
    return [...arbitrators.filter(([oid]) => oid === state?.forum), ...regulators];
  },
};

const allRights = ["holding", "use", "operation"];

/** The first share takes the remainder. */
const equalShare = (at: number, count: number) =>
  wholePpm / BigInt(count) + (at === 0 ? wholePpm % BigInt(count) : 0n);

const apiAddressInput = (replaces: string) => ({
  "/api_address": { caption: words().apiAddress, hint: words().apiAddressHint, prominent: true, replaces },
});

/** The data is a file, or an API's address. `at` is the path of the description within the operation. */
async function completeData(body: Completion, at = ""): Promise<void> {
  const typed = body.text("/api_address");
  if (!typed) return body.fill(`${at}size_bytes`, () => body.file(`${at}content`)?.size);
  if (body.text(`${at}content`)) body.refuse("/api_address", words().fileOrAddress);
  const address = normalApiAddress(typed) ?? body.refuse("/api_address", words().badAddress);
  body.set(`${at}content`, apiDigest(address, body.text("/salt")));
}

const application: Adapter = {
  inputs: () => ({
    ...apiAddressInput("description.content"),
    "/salt": saltInput("description.content", (values) =>
      isPersonal(values["description.personal_information"]),
    ),
  }),
  complete: completeData,
};

const objection: Adapter = {
  inputs: () => ({ evidence: prominent }),
  complete(body) {
    if (!body.text("note") && !body.text("evidence")) body.refuse("note", words().noteOrEvidence);
  },
};

const transfer: Adapter = {
  inputs: () => ({ ppm: computed }),
  complete(body) {
    body.set("ppm", sum(body.rows("to"), "ppm"));
    if (!Number(body.text("price_minor"))) body.set("currency", undefined);
  },
};

/** The applicants, with equal shares of each right of the title. Rules 1 have no `title/` subjects. */
async function proposedHolders(id: string): Promise<object> {
  const [state, title] = await Promise.all([
    lookUp<{ applicant?: string; maker?: string }>(id),
    lookUp<Shape<"TitleState">>(`title/${id}`),
  ]);
  const owners = title?.applicants?.length ? title.applicants : [state?.applicant ?? state?.maker];
  const holders = owners.map((oid, at) => ({ oid, ppm: equalShare(at, owners.length) }));
  return Object.fromEntries((title?.rights ?? allRights).map((right) => [right, holders]));
}

async function completeSources(body: Completion): Promise<void> {
  const complete = async (row: JsonObject, at: number, all: JsonObject[]) => {
    const { subject } = row;
    const [state, right] = await Promise.all([
      lookUp<Shape<"ProductState">>(String(subject)),
      lookUp<Shape<"RightState">>(`right/${subject}/U`),
    ]);
    if (!state) body.refuse(`description.inputs.${at}.subject`, words().notFound);
    const isHolder = right?.holders?.some(({ oid }) => oid === body.by) ?? true;
    const basis = state.maker === body.by ? "own" : isHolder ? "right" : "licence";
    // The SDK sorts by the first member.
    return {
      subject: String(subject),
      version: state.versions ?? 0,
      basis,
      weight_ppm: equalShare(at, all.length),
      ...row,
    };
  };
  body.set("description.inputs", await Promise.all(body.rows("description.inputs").map(complete)));
}

export const titleAdapters: Adapters = {
  asset: application,
  "title apply": application,
  transfer,
  surrender: transfer,
  "title change": {
    inputs: () => ({ subject: { source: objects("asset") }, "description.content": computed }),
    prefill: lookUp<object>,
  },
  "certify issue": { prefill: proposedHolders },
  "TitleDecision.issue": {
    inputs: () => ({ beside_because: prominent, national_no: prominent }),
    prefill: async (id) => ({ issue: await proposedHolders(id) }),
  },
  "certify note": {
    inputs: () => ({ national_no: prominent, remarks: prominent }),
    prefill: (id) => lookUp(`title/${id}`),
  },
  "certify group": {
    inputs: () => ({
      data: computed,
      with: { caption: words().sameData, kind: "object", objects: ["asset"], required: true },
    }),
    complete: (body) =>
      body.fill("data", async () => (await body.state<Shape<"TitleState">>("with", "title")).data),
  },
  "certify adopt": {
    inputs: () => apiAddressInput("adopt.description.content"),
    complete: (body) => completeData(body, "description."),
  },
  "licence grant": {
    inputs: () => ({
      "/forum": {
        caption: licenceWords().arbitrator,
        hint: licenceWords().forumHint,
        kind: "organisation",
        source: organisations("arbitrator"),
        when: (values) => ["sole", "exclusive"].includes(String(values["grant.terms.exclusivity"])),
      },
    }),
    signer: "/forum",
    complete: (body) =>
      body.fill(
        "terms.from_s",
        async () => BigInt((await ask<Answer<"getClock">>("/v1/clock")).ledger_time_ms) / 1000n,
      ),
  },
  "licence revoke": {
    inputs: () => ({
      "/authority": {
        ...prominent,
        caption: licenceWords().authority,
        hint: licenceWords().authorityHint,
        kind: "organisation",
        source: forumAndRegulators,
      },
    }),
    signer: "/authority",
  },
  "objection open": objection,
  "objection reply": objection,
  product: { complete: completeSources },
  "product version": {
    inputs: () => ({ product: { source: objects("product") }, version: computed }),
    prefill: async (id) => lookUp(`${id}/${(await lookUp<Shape<"ProductState">>(id))?.versions}`),
    async complete(body) {
      await body.fill(
        "version",
        async () => ((await body.state<Shape<"ProductState">>("product")).versions ?? 0) + 1,
      );
      await completeSources(body);
    },
  },
  "product retire": { inputs: () => ({ product: { source: objects("product") } }) },
  "pledge enforce": {
    inputs: () => ({ subject: computed, right: computed }),
    async complete(body) {
      const pledge = await body.state<Shape<"PledgeState">>("pledge");
      for (const name of ["subject", "right", "ppm"] as const) await body.fill(name, () => pledge[name]);
    },
  },
};
