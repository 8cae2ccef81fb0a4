// Records 12 LICENCE, 15 LISTING, 16 ORDER, 17 CONTRACT and 22 ACCEPTANCE.
import type { Body, Sentences } from "../body.ts";

function schedule(contract: Body): string {
  return contract
    .items("milestones")
    .map((milestone) => {
      const due = milestone.lastValid("due");
      return `${milestone.units("amount_minor")}${due && ` for what is delivered by ${due}`}`;
    })
    .join(", ");
}

const exclusivities: { readonly [word: string]: string } = {
  exclusive: ", and nobody else may",
  sole: ", and no other licensee may",
};

function granted(grant: Body): string {
  const terms = grant.below("terms");
  const royalty = grant.has("royalty_ppm")
    ? `. What is made of it pays ${grant.percent("royalty_ppm")} of its gross income`
    : "";
  return (
    `${grant.organisation("licensee")} may use ${grant.object(grant.has("grant") ? "grant" : "subject")} ` +
    `(${terms.terms("acts")}) for ${terms.listed("purposes")} until ${terms.lastValid("to")}` +
    `${exclusivities[terms.text("exclusivity")] ?? ""}${royalty}`
  );
}

export const dealSentences: Sentences = {
  "12.grant": granted,
  "12.revoke": (revoke) =>
    `The licence ${revoke.object("grant")} ends at once, with all that was passed on from it (${revoke.quoted("reason")})`,
  "15.list": (offer) =>
    `Version ${offer.code("product_version")} of ${offer.object("product")} is offered at ${offer.organisation("exchange")} ` +
    `for ${offer.minor("price_minor") === 0n ? "nothing" : offer.amount("price_minor")} a unit` +
    `${offer.has("to") ? ` until ${offer.lastValid("to")}` : ""}; ${offer.object("agreement")} says who shares the income`,
  "15.price": (price) =>
    `A unit of ${price.object("listing")} costs ${price.units("price_minor")} from now on; orders that were placed keep ` +
    "their price",
  "16.place": (order) =>
    `The buyer orders ${order.code("quantity")} of ${order.object("listing")} for ${order.units("total_minor")} in all; the ` +
    `seller may accept that until ${order.lastValid("open_until")}`,
  "16.accept": (accept) =>
    `The seller accepts the order ${accept.object("order")}, at the price that it names`,
  "17.sign": (sign) => {
    const licence = sign.below("licence");
    return (
      `The order ${sign.object("order")} becomes a contract about ${sign.units("total_minor")}: ${schedule(sign)}. The buyer ` +
      `may use the data (${licence.terms("acts")}) for ${licence.listed("purposes")} until ${licence.lastValid("to")}. A delivery ` +
      `counts as accepted after ${sign.code("acceptance_days")} days; ${sign.organisation("forum")} rules on disputes`
    );
  },
  "17.amend": (amend) =>
    `The contract ${amend.object("contract")} is about ${amend.units("total_minor")} from now on: ${schedule(amend)}`,
  "17.terminate": (terminate) =>
    `What is not delivered yet of ${terminate.object("contract")} is given up, and money held for it is the buyer's again`,
  "17.report": (report) =>
    `${report.organisation("seller")} has sold ${report.object("product")} to ${report.organisation("buyer")} for ` +
    `${report.amount("total_minor")}, off the exchange; ${report.object("agreement")} says who shares the income`,
  "22.accept": (_, acceptance) =>
    `The buyer accepts what was delivered for milestone ${acceptance.code("milestone")} of ` +
    `${acceptance.object("contract")}, so that the money held for it can be paid`,
};
