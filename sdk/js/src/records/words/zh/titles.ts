// Records 7 ASSET_UPDATE, 8 CERTIFY, 9 OBJECTION, 11 RIGHTS and 33 REG_ORDER.
import type { Body, Sentences } from "../body.ts";

const rights = { holding: "数据持有权", use: "数据使用权", operation: "数据经营权" };

/** What is moved, and by whom. */
const share = (move: Body) =>
  `${move.organisation("from")} 将 ${move.object("subject")} 的${move.term("right")}的 ${move.percent("ppm")} `;

function takers(move: Body): string | undefined {
  const to = move.items("to");
  return to.length === 1 ? to[0]?.organisation("oid") : move.holders("to");
}

function issued(given: Body): string {
  const issue = given.has("issue") ? given.below("issue") : given; // of version 2
  const held = Object.entries(rights)
    .map(([right, name]) => ({ name, holders: issue.holders(right) }))
    .filter(({ holders }) => holders);
  const says = `${issue.object("subject")} 的登记凭证有效期至 ${issue.lastValid("valid_to")}。`;
  const isWhole = held.length === Object.keys(rights).length;
  if (isWhole && new Set(held.map(({ holders }) => holders)).size === 1) {
    return `${says}三项权利均由 ${held[0]?.holders} 持有`;
  }
  const tables = held.map(({ name, holders }) => `${name}由 ${holders} 持有`).join("；");
  return says + tables + (isWhole ? "" : `${tables && "。"}该登记没有其他权利`);
}

function stopped(freeze: Body): string {
  if (freeze.has("subject")) return freeze.object("subject");
  if (freeze.has("data")) return `摘要为 ${freeze.code("data")} 的数据的全部登记`;
  if (freeze.has("organisation")) return `${freeze.organisation("organisation")} 的资金`;
  const account = freeze.below("account");
  return `${account.organisation("oid")} 在 ${account.organisation("exchange")} 的资金`;
}

export const titleSentences: Sentences = {
  "7.renew": (renew) => `请登记机构将 ${renew.object("subject")} 的登记有效期改为至 ${renew.lastValid("to")}`,
  "7.deregister": (title) => `${title.object("subject")} 的登记将永久注销，经登记机构签署后生效`,
  "8.answer": (answer) =>
    answer.flag("refused")
      ? `请求 ${answer.text("title_request")} 被拒绝（${answer.quoted("reason")}）`
      : `请求 ${answer.text("title_request")} 中约定的事项从现在起生效`,
  "8.issue": issued,
  "8.revoke": (revoke) =>
    `${revoke.object("subject")} 的登记凭证被永久撤销（${revoke.term("reason")}` +
    `${revoke.has("note") ? `：${revoke.quoted("note")}` : ""}）`,
  "9.open": (objection) =>
    `对 ${objection.object("subject")} 的登记提出异议（${objection.term("ground")}）` +
    (objection.has("note") ? `：${objection.quoted("note")}` : ""),
  "9.resolve": (resolve) =>
    `异议 ${resolve.text("objection")} ${resolve.flag("upheld") ? "成立：该登记永久终止" : "不成立：该登记继续有效"}`,
  "11.transfer": (transfer) =>
    `${share(transfer)}转让给 ${takers(transfer)}` +
    (transfer.minor("price_minor") === 0n ? "，无偿" : `，价款 ${transfer.amount("price_minor")}`) +
    (transfer.has("contract") ? `，依据 ${transfer.object("contract")}` : ""),
  "11.surrender": (surrender) => `${share(surrender)}放弃给 ${takers(surrender)}，无偿`,
  "33.freeze": (freeze) =>
    `在本命令解除之前，${stopped(freeze)} 不得变动` +
    `${freeze.flag("with_products") ? "，以其制成的产品也不得变动" : ""}。原因：${freeze.quoted("reason")}`,
  "33.unfreeze": (order) => `命令 ${order.text("reg_order")} 解除。原因：${order.quoted("reason")}`,
};
