import type { Shape } from "circula";
import { inBothLanguages } from "../../language.ts";
import { ExportAllowance } from "../controls/ExportAllowance.tsx";
import { homeExchange, lookUp } from "../lookup.ts";
import type { Input, Values } from "../model.ts";
import { objects, organisations } from "../sources.ts";
import { words as formWords } from "../words.ts";
import { holdersOf, issuing, version } from "./assessments.ts";
import { type Adapter, type Adapters, computed, prominent } from "./completion.ts";

const words = inBothLanguages(
  {
    salt: "A secret that stops others from guessing personal data from its digest. Keep it with the file: the ledger does not store it, and you need both to prove what you submitted.",
    evidence: "Evidence",
    evidenceHint: "For example, the record of consents.",
    purposes: "The data can be licensed only for these purposes.",
    withdrawn: "Since the previous filing. Every recipient must then erase their data.",
    provider: "Provider of the data",
    report: "Assessment report",
    persons: "Required for personal data. It is added to your yearly total, and cannot be taken back.",
    regulator: "Approving regulator",
    national: "A national regulator must also sign.",
    erasure: "Erasure certificate",
    asset: "Data with withdrawn consent",
    cause: "Leave empty unless this is the reason for the erasure.",
    custodianHint:
      "It also signs. It cannot be a regulator, and needs an account at the exchange to receive money.",
    share: "Of the whole right. Leave empty for all of the owner's unpledged shares.",
    tooManyLeft: (left: number) =>
      `After these withdrawals, at most ${left} persons remain. File any new consents separately.`,
    property: "Choose a right if the order freezes a title, or enter an amount if it freezes money.",
  },
  {
    salt: "盐值用于防止他人从摘要推测个人信息。请与原文件一并妥善保管：账本不保存盐值，日后证明所提交的内容时两者缺一不可。",
    evidence: "证明材料",
    evidenceHint: "例如个人同意记录。",
    purposes: "数据只能许可用于这些用途。",
    withdrawn: "自上次备案以来的人数。各接收方须删除其个人信息。",
    provider: "数据提供方",
    report: "评估报告",
    persons: "个人信息必填。该人数计入本年度累计数，不可撤回。",
    regulator: "批准的监管机构",
    national: "须由国家级监管机构共同签署。",
    erasure: "删除证明",
    asset: "已撤回同意的数据",
    cause: "非因此删除的，请留空。",
    custodianHint: "保管方须共同签署，不得为监管机构；接收资金的，须在该交易机构开有账户。",
    share: "占整项权利的比例。留空则划转其全部未质押份额。",
    tooManyLeft: (left) => `撤回后最多剩余 ${left} 人。新取得的同意请另行备案。`,
    property: "冻结产权的，请选择权利；冻结资金的，请填写金额。",
  },
);

/** The auxiliary input that salts the file at `path`. */
export const saltInput = (path: string, when: (values: Values) => boolean): Partial<Input> => ({
  caption: formWords().salt,
  hint: words().salt,
  file: "new salt",
  salts: path,
  required: true,
  when,
});

const has = (path: string) => (values: Values) => Boolean(values[path]);
const persons = { range: [1, 10_000_000_000], prominent: true } as const;
const report = () => ({ "/document": { caption: words().report } });

const basis: Adapter = {
  ...issuing(() => ({
    "/scope.subject": { source: objects("asset") },
    persons,
    purposes: { hint: words().purposes },
    withdrawn: { ...persons, prominent: false, hint: words().withdrawn },
    "/document": { caption: words().evidence, hint: words().evidenceHint },
    "/salt": saltInput("document", has("document")),
  })),
  async prefill(id) {
    const previous = await lookUp<Shape<"AttestationState">>(`filing/${id}/basis`);
    return previous && { ...previous.basis, withdrawn: undefined };
  },
  async complete(body) {
    const withdrawn = Number(body.text("withdrawn"));
    const previous = await lookUp<Shape<"AttestationState">>(`filing/${body.text("/scope.subject")}/basis`);
    const left = Number(previous?.basis?.persons) - withdrawn;
    if (withdrawn && Number(body.text("persons")) > left)
      body.refuse("persons", words().tooManyLeft(Math.max(0, left)));
  },
};

const dataExport: Adapter = {
  inputs: () => ({
    "/scope.client": computed,
    route: { Assistant: ExportAllowance },
    persons: { ...persons, hint: words().persons },
    critical_infrastructure: prominent,
    "/regulator": {
      caption: words().regulator,
      hint: words().national,
      kind: "organisation",
      source: organisations("regulator"),
      required: true,
      when: (values) => values["export.route"] === "assessment",
    },
  }),
  signer: "/regulator",
};

const seizure: Adapter = {
  inputs: () => ({
    from: { caption: words().owner },
    to: { caption: words().custodian, hint: words().custodianHint },
    right: prominent,
    ppm: { ...prominent, hint: words().share, when: has("seize.right") },
    amount_minor: prominent,
    exchange: { required: true, when: has("seize.amount_minor") },
    currency: { required: true, when: has("seize.amount_minor") },
  }),
  async prefill(id) {
    const { subject, organisation, account } = (await lookUp<Shape<"RegOrderState">>(id))?.freeze ?? {};
    if (account) return { ...account, from: account.oid };
    if (organisation) return { from: organisation, exchange: await homeExchange(organisation) };
    const [only, ...others] = subject ? await holdersOf(subject) : [];
    return others.length === 0 ? { from: only } : undefined;
  },
  complete(body) {
    if (!body.text("right") === !body.text("amount_minor")) body.refuse("right", words().property);
  },
};

export const securityAdapters: Adapters = {
  freeze: { prefill: async (id) => ({ with_products: /^(as|pd)-/.test(id) }) },
  "attest basis": basis,
  "attest deidentification": issuing(() => ({
    "/scope.subject": { source: objects("product") },
    "/scope.version": version(),
    ...report(),
  })),
  "attest risk": {
    inputs: () => ({
      "/scope.client": { caption: words().provider, required: true, ...prominent },
      ...report(),
    }),
  },
  "attest yearly-risk": {
    inputs: () => ({ "/scope.organisation": prominent, "/scope.year": { range: [2000, 9999] }, ...report() }),
  },
  "attest export": dataExport,
  "attest erasure": {
    inputs: () => ({
      "/scope.licence": { oneof: "licence" },
      "/scope.grant": { oneof: "licence" },
      "/scope.share": { oneof: "licence" },
      "/scope.reg_order": { caption: words().recall, hint: words().cause, required: false, ...prominent },
      "/scope.asset": { caption: words().asset, hint: words().cause, required: false, ...prominent },
      "/document": { caption: words().erasure },
    }),
  },
  seize: seizure,
};
