import { DataDigest, requiredAmount, type Shape } from "circula";
import { accountDigest, fromHex, referenceForm, toView } from "circula/internal";
import { homeExchange, lookUp } from "../lookup.ts";
import { ownExchanges, payoutAccounts } from "../sources.ts";
import { words } from "../words.ts";
import { type Adapter, type Adapters, type Completion, prominent } from "./completion.ts";

const fillExchange = (body: Completion) =>
  body.fill(
    "exchange",
    async () =>
      (await homeExchange(body.text("oid") || body.text("payee") || body.by)) ??
      body.refuse("exchange", words().noHomeExchange),
  );

/** The account is the digest of a registered one or, for a payout, any text. */
const withListedAccount = (operation: "order" | "withdraw"): Adapter => ({
  inputs: () => ({
    account: {
      kind: "reference",
      caption: words().bankAccount,
      source: { ...payoutAccounts(operation), ...(operation === "order" && { other: "enterOther" }) },
    },
    exchange: { required: false },
    payee: { required: false, defaultsToAuthor: true },
  }),
  async complete(body) {
    const digest = body.text("account");
    if (fromHex(digest)?.length === 32) body.set("account", { suite: 1, salted: true, digest });
    await fillExchange(body);
  },
});

const withAccountDetails = (operation: "register" | "confirm"): Adapter => ({
  inputs: () => ({
    account: { kind: "reference", caption: words().accountDetails },
    exchange: operation === "register" ? { required: true, source: ownExchanges } : prominent,
    salt: {
      caption: words().salt,
      hint: words().hints[`${operation}.salt`],
      file: operation === "register" ? "new salt" : "salt",
      required: true,
      saltName: "bank-account",
    },
  }),
  async complete(body) {
    const details = body.text("account");
    if (!referenceForm(details).includes(body.text("last_four")))
      body.refuse("last_four", words().badLastFour);
    const salt = fromHex(body.text("salt")) ?? body.refuse("salt", words().badSalt);
    body.set("account", toView(DataDigest, accountDigest(details, salt)));
    await fillExchange(body);
  },
});

export const moneyAdapters: Adapters = {
  "funds-in": { complete: fillExchange },
  "deposit correct": {
    inputs: () => ({ oid: prominent, amount_minor: prominent }),
    prefill: lookUp<object>,
    async complete(body) {
      const deposit = await body.state<Shape<"DepositState">>("deposit");
      await body.fill("oid", () => deposit.oid);
      await body.fill("amount_minor", () => requiredAmount(deposit, "amount_minor"));
    },
  },
  "payout order": withListedAccount("order"),
  "PayoutRequest.order": withListedAccount("order"),
  "payout residual": { complete: fillExchange },
  "payout repay": { complete: fillExchange },
  "payout-account register": {
    ...withAccountDetails("register"),
    async prefill(payee) {
      const exchange = await homeExchange(payee);
      return exchange ? { exchange } : undefined;
    },
  },
  "payout-account confirm": withAccountDetails("confirm"),
  "payout-account withdraw": withListedAccount("withdraw"),
};
