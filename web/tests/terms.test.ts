// An English term has one Chinese form. An exception is the term in lower case, a space and its other form.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { chineseSources, glossary, pairsIn, type Source } from "./translations.ts";

/** By file: the forms in released documents, import headings, error titles and statements. Do not add any. */
const released: Record<string, string[]> = JSON.parse(
  readFileSync(new URL("recorded/released_terms.json", import.meta.url), "utf8"),
);

const homonyms = Object.values({
  "a class of turnover": "remaining 其余",
  "an event in a timeline, not a status":
    "application filed 申请登记, certified 登记, delivered 完成交付, ended 终止, frozen 冻结, funded 预留款项, requested 提出申请, settled 结算",
  "a status, not a date": "issued 已出具, requested 已申请, requested 待答复",
  "another part of speech":
    "change 变化, final 已最终确认, order 订购, proposed 提案, rehearsal 演练, you 由您签署",
  "the identifier of a kind of object":
    "basis 合法性基础, catalogue 目录条目, department 政府部门, event 销售, grant 授予的许可, licence 合同许可, share 共享申请, use 使用情况报告",
  "the everyday sense of a glossary term":
    "budget 预算, evidence 证明材料, final 最终, home 首页, licence 证照",
  "the official wording of government sharing":
    "granted 同意共享, refuse 拒绝, refuse the request 拒绝共享, refused 拒绝共享",
  "the official wording of registration and admission":
    "description 登记信息, refused 不予登记, refused 已驳回, rejected 不成立",
  "the verb for a key or a seizure": "revoke 吊销, revoked 已吊销, stopped 已终止",
  "an application, not a signature request": "request 申请, view request 查看申请",
  "a buyer's enquiry, not a sharing request": "request data 提交数据需求",
  "a column of a statement": "account 账号, description 摘要",
  "an industry of GB/T 4754": "finance 金融业, manufacturing 制造业",
  "the market's trades, not a seller's": "sales 交易, sales 交易笔数",
  "a quantity, not an identifier, amount or size": "number 数值, too large 数值过大, value 数值",
  "the computing sense":
    "directory 目录, form 格式, not accepted 未接受, not found 未找到, origin 链名称, reference 标识, source 来源, unanswered 无应答",
  "the organisation, not the person": "you 本机构",
}).flatMap((forms) => forms.split(", "));

/** Each term with the synonyms that no text may contain. */
const synonyms = {
  保障基金: /保证基金/,
  数据级别: /安全等级/,
  数据交易机构: /交易场所/,
  登记凭证: /登记证书/,
  数据持有权: /资源持有权/,
  数据使用权: /加工使用权/,
  数据经营权: /产品经营权/,
  数据商: /数商/,
  成员: /会员/,
  被许可方: /被许可人/,
  许可使用费: /版税|许可分成/,
  履约阶段: /里程碑/,
  协商价格: /商定价格/,
  交易服务费: /交易手续费/,
  入金: /充值/,
  出金: /提现/,
  监管命令: /监管指令/,
  强制划转: /扣划/,
  节点运维方: /节点运营方/,
  法定数量: /法定人数/,
  演练链: /演练环境/,
  未经验证: /未经核验/,
};

/** Released wording, and the words that the readers accept in other people's files. */
const keepsSynonyms = /\/(documents\/words|import\/definition|reconciliation\/vocabulary)\.json$/;

const usesIn = (source: Source) =>
  pairsIn(source).map(([en, zh]) => {
    const term = en.toLowerCase();
    return { file: source.file, term, zh, form: `${term} ${zh}` };
  });
type Use = ReturnType<typeof usesIn>[number];

const isReleased = ({ file, form }: Use) => released[file]?.includes(form);

function secondForms(uses: readonly Use[]): string[] {
  const first = new Map<string, Use>();
  return uses
    .filter((use) => use.file === glossary || !(isReleased(use) || homonyms.includes(use.form)))
    .flatMap((use) => {
      const other = first.get(use.term) ?? use;
      first.set(use.term, other);
      return other.zh === use.zh
        ? []
        : `${use.file}: "${use.term}" is ${use.zh}, but ${other.zh} in ${other.file}`;
    });
}

function staleExceptions(uses: readonly Use[]): string[] {
  const isNeeded = (use: Use | undefined) =>
    use && uses.some(({ term, zh }) => term === use.term && zh !== use.zh);
  return [
    ...homonyms.filter((form) => !isNeeded(uses.find((use) => use.form === form && !isReleased(use)))),
    ...Object.entries(released).flatMap(([file, forms]) =>
      forms.filter((form) => !isNeeded(uses.find((use) => use.form === form && use.file === file))),
    ),
  ];
}

const synonymsIn = ({ file, text }: Source) =>
  Object.entries(synonyms).flatMap(([term, pattern]) => {
    const found = pattern.exec(text);
    return found && !keepsSynonyms.test(file) ? `${file}: replace ${found[0]} with ${term}` : [];
  });

const sources = chineseSources();
const uses = sources.flatMap(usesIn);

test("a term has one Chinese form", () => expect(secondForms(uses)).toEqual([]));
test("every exception is needed", () => expect(staleExceptions(uses)).toEqual([]));
test("no text contains a rejected synonym", () => expect(sources.flatMap(synonymsIn)).toEqual([]));

test.each([
  ["Page.tsx", 'inBothLanguages({ kinds: { a: "Witness" } }, { kinds: { a: "见证人" } })'],
  ["words.json", '{ "a": [{ "en": "Witness", "zh": "见证人" }] }'],
  ["definitions/locale/zh/cli.json", '{ "witness": "见证人" }'],
  ["words.cpp", 'Text{"Witness",\n "见证"\n "人"}'],
])("a second form in %s is rejected", (file, text) => {
  expect(secondForms([...uses, ...usesIn({ file, text })])).toContain(
    `${file}: "witness" is 见证人, but 见证方 in ${glossary}`,
  );
});

test("a released form is rejected in another file", () => {
  const planted = { file: "new.json", text: '{ "en": "Guarantee fund", "zh": "保证基金" }' };
  expect(secondForms([...uses, ...usesIn(planted)]).join()).toContain("new.json");
  expect(synonymsIn(planted)).toEqual(["new.json: replace 保证基金 with 保障基金"]);
});

test.each([
  ["首页", "home 首页"],
  ["主目录", "home 首页"],
])("without %s, the exception %s is stale", (gone, form) => {
  expect(staleExceptions(uses.filter(({ zh }) => zh !== gone))).toContain(form);
});
