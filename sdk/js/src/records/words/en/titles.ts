// Records 7 ASSET_UPDATE, 8 CERTIFY, 9 OBJECTION, 11 RIGHTS and 33 REG_ORDER.
import type { Body, Sentences } from "../body.ts";

const letters: { readonly [right: string]: string } = { holding: "H", use: "U", operation: "O" };

function moved(move: Body, verb: string): string {
  const takers = move.items("to");
  const to = takers.length === 1 ? takers[0]?.organisation("oid") : move.holders("to");
  const right = `the right ${letters[move.text("right")] ?? ""} (${move.term("right")}) in ${move.object("subject")}`;
  return `${move.organisation("from")} ${verb} ${move.percent("ppm")} of ${right} to ${to}`;
}

function issued(given: Body): string {
  const issue = given.has("issue") ? given.below("issue") : given; // of version 2
  const tables = Object.entries(letters).map(([right, letter]) => ({
    right: `${letter} (${right})`,
    holders: issue.holders(right),
  }));
  const says = `${issue.object("subject")} is certified until ${issue.lastValid("valid_to")}. `;
  const held = tables.filter(({ holders }) => holders);
  if (held.length < tables.length) {
    const rights = held.map(({ right, holders }) => `The right ${right} is held by ${holders}. `);
    return `${says}${rights.join("")}The title has no other right`;
  }
  const [holding, use, operation] = tables.map(({ holders }) => holders);
  if (holding === use && use === operation) return `${says}All three rights are held by ${holding}`;
  return `${says}The right H (holding) is held by ${holding}; U (use) by ${use}; O (operation) by ${operation}`;
}

function stopped(freeze: Body): string {
  if (freeze.has("subject")) return freeze.object("subject");
  if (freeze.has("data")) return `every title to the data with digest ${freeze.code("data")}`;
  if (freeze.has("organisation")) return `the money of ${freeze.organisation("organisation")}`;
  const account = freeze.below("account");
  return `the money of ${account.organisation("oid")} at ${account.organisation("exchange")}`;
}

export const titleSentences: Sentences = {
  "7.renew": (renew) =>
    `The registrar is asked to let the title to ${renew.object("subject")} run until ${renew.lastValid("to")}`,
  "7.deregister": (title) =>
    `The title to ${title.object("subject")} is given up for good, when the registrar has signed`,
  "8.answer": (answer) =>
    answer.flag("refused")
      ? `The request ${answer.text("title_request")} is refused (${answer.quoted("reason")})`
      : `What is agreed in ${answer.text("title_request")} counts from now on`,
  "8.issue": issued,
  "8.revoke": (revoke) =>
    `The certificate of ${revoke.object("subject")} is revoked for good (${revoke.term("reason")}` +
    `${revoke.has("note") ? `: ${revoke.quoted("note")}` : ""})`,
  "9.open": (objection) =>
    `The title to ${objection.object("subject")} is objected to (${objection.term("ground")})` +
    (objection.has("note") ? `: ${objection.quoted("note")}` : ""),
  "9.resolve": (resolve) =>
    `The objection ${resolve.text("objection")} is ` +
    (resolve.flag("upheld") ? "upheld: the title ends for good" : "rejected: the title goes on"),
  "11.transfer": (transfer) =>
    moved(transfer, "gives") +
    (transfer.minor("price_minor") === 0n ? ", without a price" : `, at ${transfer.amount("price_minor")}`) +
    (transfer.has("contract") ? `, as ${transfer.object("contract")} says` : ""),
  "11.surrender": (surrender) => `${moved(surrender, "gives up")}, without a price`,
  "33.freeze": (freeze) =>
    `Until the order is lifted nothing moves of ${stopped(freeze)}` +
    `${freeze.flag("with_products") ? ", nor of what was made of it" : ""}. Reason: ${freeze.quoted("reason")}`,
  "33.unfreeze": (order) =>
    `The order ${order.text("reg_order")} is lifted. Reason: ${order.quoted("reason")}`,
};
