// Records 12 LICENCE, 15 LISTING, 16 ORDER, 17 CONTRACT and 22 ACCEPTANCE.
import type { Body, Sentences } from "../body.ts";

function schedule(contract: Body): string {
  return contract
    .items("milestones")
    .map((milestone) => {
      const due = milestone.lastValid("due");
      return milestone.units("amount_minor") + (due && `（最迟于 ${due} 交付的部分）`);
    })
    .join("，");
}

const exclusivities: { readonly [word: string]: string } = {
  exclusive: "，其他任何人不得使用",
  sole: "，不再许可其他人使用",
};

const licensed = (terms: Body) =>
  `（${terms.terms("acts")}），用途：${terms.listed("purposes")}，至 ${terms.lastValid("to")} 为止`;

function granted(grant: Body): string {
  const terms = grant.below("terms");
  const royalty = grant.has("royalty_ppm")
    ? `。以其制成的产品须支付毛收入的 ${grant.percent("royalty_ppm")}`
    : "";
  return (
    `${grant.organisation("licensee")} 可以使用 ${grant.object(grant.has("grant") ? "grant" : "subject")}` +
    `${licensed(terms)}${exclusivities[terms.text("exclusivity")] ?? ""}${royalty}`
  );
}

export const dealSentences: Sentences = {
  "12.grant": granted,
  "12.revoke": (revoke) =>
    `许可 ${revoke.object("grant")} 立即终止，由其转授的许可一并终止（${revoke.quoted("reason")}）`,
  "15.list": (offer) =>
    `${offer.object("product")} 第 ${offer.code("product_version")} 版在 ${offer.organisation("exchange")} 挂牌，` +
    `${offer.minor("price_minor") === 0n ? "免费" : `每单位 ${offer.amount("price_minor")}`}` +
    `${offer.has("to") ? `，有效期至 ${offer.lastValid("to")}` : ""}；收益按 ${offer.object("agreement")} 分配`,
  "15.price": (price) =>
    `${price.object("listing")} 的单价从现在起为 ${price.units("price_minor")}；已下订单的价格不变`,
  "16.place": (order) =>
    `买方订购 ${order.object("listing")}，数量 ${order.code("quantity")}，总价 ${order.units("total_minor")}；卖方最迟可于 ` +
    `${order.lastValid("open_until")} 接受`,
  "16.accept": (accept) => `卖方按订单所列价格接受订单 ${accept.object("order")}`,
  "17.sign": (sign) =>
    `订单 ${sign.object("order")} 成为合同，金额 ${sign.units("total_minor")}：${schedule(sign)}。买方可以使用数据` +
    `${licensed(sign.below("licence"))}。交付后 ${sign.code("acceptance_days")} 天视为验收；争议由 ` +
    `${sign.organisation("forum")} 裁决`,
  "17.amend": (amend) =>
    `合同 ${amend.object("contract")} 的金额从现在起为 ${amend.units("total_minor")}：${schedule(amend)}`,
  "17.terminate": (terminate) =>
    `${terminate.object("contract")} 中尚未交付的部分作废，为其预留的款项重新归买方所有`,
  "17.report": (report) =>
    `${report.organisation("seller")} 在场外将 ${report.object("product")} 售予 ${report.organisation("buyer")}，金额 ` +
    `${report.amount("total_minor")}；收益按 ${report.object("agreement")} 分配`,
  "22.accept": (_, acceptance) =>
    `买方验收 ${acceptance.object("contract")} 第 ${acceptance.code("milestone")} 期的交付，为其预留的款项可以支付`,
};
