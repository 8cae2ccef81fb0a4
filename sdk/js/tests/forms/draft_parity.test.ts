// For every record kind, bodyFromForm() and `circula draft` produce the same bytes. Inputs are generated from the form,
// so a new kind needs an entry in specialCases() only if its command computes fields.
import { execFile } from "node:child_process";
import { createHash, createHmac } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  bodyFromForm,
  DataDigest,
  type FormField,
  type Json,
  type JsonObject,
  type ObjectKind,
  objectText,
  type RecordKind,
  readDraft,
  recordForm,
  recordKinds,
  toHex,
  writeDraft,
} from "../../src/index.ts";
import { provePossession } from "../../src/records/possession.ts";
import { accountDigest } from "../../src/values/reference.ts";
import { encode } from "../../src/wire/message.ts";
import { toView } from "../../src/wire/view.ts";
import { program, type Rehearsal, rehearse } from "../client/rehearsal.ts";

const id = (kind: ObjectKind, byte = 7) => objectText(kind, new Uint8Array(16).fill(byte));
const data = "account 4711";
const hex = createHash("sha256").update(data).digest("hex");
const digest = { suite: 1, digest: hex };
const saltedHex = createHmac("sha256", Buffer.from(hex, "hex")).update(data).digest("hex");
const account = toView(DataDigest, accountDigest(data, Buffer.from(hex, "hex")));

/** Keys are paths below the operation or, with a leading slash, below the body. */
interface SpecialCase {
  /** Options whose syntax differs from the form's values. */
  args?: string;
  /** Values that the command computes. No option is generated for these fields. */
  values?: JsonObject;
  /** Values that the command computes if the option is omitted. */
  defaults?: JsonObject;
}

describe.skipIf(!program)("forms and `circula draft` (requires CIRCULA_BIN)", () => {
  let market: Rehearsal;
  let special: Partial<Record<RecordKind, SpecialCase>>;
  let low: string;
  let high: string;
  let rules: number;
  const file = (name: string) => join(market.directory, name);

  // The commands read subjects in many states, so a stub serves them. The rehearsal supplies homes and an invite.
  const node = createServer(({ url = "" }, response) => {
    const currency = "CNY";
    const subjects: Record<string, JsonObject> = {
      asset: { description: { title: "Old", grade: 2 } },
      title: { rights: ["holding", "use", "operation"], data: hex },
      product: { versions: 4 },
      right: { holders: [{ oid: low }] },
      listing: { currency, price_minor: "500", price_version: 2 },
      offer: { version: 6, terms: { quantity_min: 2 } },
      order: { currency, total_minor: "500", purpose: "research" },
      contract: { currency, total_minor: "500", milestones: [{ amount_minor: "500", settled_minor: "0" }] },
      event: { currency },
      cycle: { currency },
      dispute: { currency },
      operation: { currency },
      pledge: { subject: id("asset"), right: "use", ppm: 7 },
      deposit: { currency, oid: low, amount_minor: "500" },
      org: { admitted_by: low, profile: { name: "Old", level: 2 } },
      "config/voters": { rules: { number: rules } },
      payout_accounts: { accounts: [{ bank_name: "ICBC", last_four: "4711", account }] },
    };
    const fields = subjects[/^\/v1\/subjects\/(config\/\w+|\w+)/.exec(url)?.[1] ?? ""];
    const clock = { clock: "scripted", ledger_time_ms: String(Date.parse("2026-01-01T00:00:00+08:00")) };
    const body = url === "/v1/clock" ? clock : fields && { fields };
    response.writeHead(body ? 200 : 404, { "content-type": "application/json" });
    response.end(JSON.stringify(body ?? { code: "E_NOT_FOUND" }));
  });

  beforeAll(async () => {
    market = rehearse();
    [low = "", high = ""] = [market.oid("vendor-b"), market.oid("buyer")].sort();
    writeFileSync(file("data.txt"), data);
    writeFileSync(file("data.txt.salt"), hex, { mode: 0o600 });
    special = await specialCases();
    await once(node.listen(0, "127.0.0.1"), "listening");
  });
  afterAll(() => {
    node.close();
    market?.end();
  });

  function invitedMember(): JsonObject {
    const home = ["--home", file("homes/exchange-a")];
    market.run("node", "init", "--dir", "guest", "--address", new URL(market.url).host, ...home);
    market.run(
      "node",
      "invite",
      "guest/member.json",
      "--config",
      "1/node.toml",
      "-o",
      "invite.json",
      ...home,
    );
    return JSON.parse(readFileSync(file("invite.json"), "utf8")).view.guest;
  }

  function wholeBody(name: string, body: (amount: string) => JsonObject): SpecialCase {
    writeFileSync(file(name), JSON.stringify(body("500")));
    return { args: name, values: body("5.00") };
  }

  async function specialCases(): Promise<typeof special> {
    const author = market.oid("provider");
    const { key, seed } = await market.signer("provider");
    const newKey = {
      public_key: toHex(key),
      possession: toHex(provePossession(market.chainId, author, seed)),
    };
    const member = invitedMember();
    const [asset, other] = [id("asset"), id("asset", 1)];
    const application = {
      args: `--source derived:${asset}`,
      values: { sources: [{ how: "derived", asset }], size_bytes: data.length },
    };
    const inputs = `--input ${asset},${other}`;
    const product = {
      "description.inputs": [asset, other].map((subject) => ({
        subject,
        basis: "right",
        weight_ppm: "500000",
      })),
    };
    const inherited = { "description.grade": "2" };
    const milestone = "--instalment 5.00@2029-12-31";
    const schedule = {
      milestones: [{ n: "1", amount_minor: "5.00", trigger: "delivery", due_s: "2030-01-01" }],
      total_minor: "5.00",
    };
    const holders = [{ oid: low, ppm: "1000000" }];
    const decision = { args: hex, values: { decision: hex.slice(0, 32) } };
    const latest = { "/scope.version": "4" };
    const dimensions = [
      "conformance",
      "completeness",
      "accuracy",
      "consistency",
      "timeliness",
      "accessibility",
    ];
    writeFileSync(file("scores.csv"), dimensions.map((name, at) => `${name},9${at}%\n`).join(""));
    const scores = Object.fromEntries(dimensions.map((name, at) => [`${name}_ppm`, `9${at}0000`]));
    writeFileSync(file("tariff.csv"), "up_to,price\n50000,0\n,0.00035\n");
    const exchange = { exchange: low };
    return {
      asset: application,
      transfer: { defaults: { ppm: "3" } },
      surrender: { defaults: { ppm: "3" } },
      "title apply": application,
      "title change": {
        args: "--title New --standards B,A",
        values: { description: { title: "New", grade: "2", standards: ["A", "B"] } },
      },
      "certify issue": {
        args: `--holders ${low}=1000000`,
        defaults: { holding: holders, use: holders, operation: holders },
      },
      "certify answer": { args: "--refuse late", values: { refused: true, reason: "late" } },
      "certify group": { args: `--with ${other}`, values: { data: hex } },
      "certify adopt": { values: { "description.size_bytes": data.length } },
      "attest conformity": { args: asset, values: { "/scope.subject": asset } },
      "attest quality": { args: "--figures scores.csv", values: scores, defaults: latest },
      "attest compliance": { defaults: latest },
      "attest valuation": { defaults: { "/scope.client": low } },
      "attest basis": {
        args: "--document data.txt",
        values: { "/document": { suite: 1, salted: true, digest: saltedHex } },
      },
      "attest deidentification": { defaults: latest },
      "attest risk": { defaults: { "/scope.client": author } },
      "attest revoke": { args: low, values: { "/scope.organisation": low } },
      "pledge enforce": { values: { subject: asset, right: "use" }, defaults: { ppm: "7" } },
      "licence grant": {
        args: asset,
        values: { subject: asset },
        defaults: { "terms.from_s": "2026-01-01" },
      },
      product: { args: inputs, values: product, defaults: inherited },
      "product version": { args: inputs, values: { ...product, version: "5" }, defaults: inherited },
      "listing list": {
        args: "--price 5.00",
        values: { model: "fixed", price_minor: "5.00" },
        defaults: { product_version: "4" },
      },
      "listing tariff": {
        args: "--tariff tariff.csv",
        values: {
          "tariff.tiers": [{ up_to_units: "50000", price_micros: "0" }, { price_micros: "0.00035" }],
        },
      },
      "listing offer": {
        args: `--forum ${low} --text data.txt`,
        values: { "terms.forum": low, "terms.text": digest },
        defaults: {
          "terms.acts": ["view", "query", "download", "process"],
          "terms.modes": ["file"],
          "terms.licence_days": "365",
          "terms.delivery_days": "5",
          "terms.acceptance_days": "5",
          "terms.cure_days": "10",
          "terms.quantity_min": "1",
          "terms.quantity_max": "1",
        },
      },
      "contract buy": {
        args: "--purpose research",
        values: { purpose: "research" },
        defaults: { price_version: "2", offer_version: "6", quantity: "2", total_minor: "10.00" },
      },
      "order place": { defaults: { price_version: "2", total_minor: "5.00" } },
      contract: wholeBody("contract.json", (amount_minor) => ({
        report: { seller: low, currency: "CNY", milestones: [{ n: 1, amount_minor }], text: digest },
      })),
      "contract sign": { args: milestone, values: schedule, defaults: { "licence.purposes": ["research"] } },
      "contract amend": { args: milestone, values: schedule },
      "delivery complete": { args: "--endpoint Feed\u00a0A", values: { endpoint: "Feed A", content: "" } },
      "funds-in": { defaults: exchange },
      "deposit correct": { defaults: { oid: low, amount_minor: "5.00" } },
      "hold place": { defaults: { amount_minor: "5.00" } },
      "payout order": { defaults: exchange },
      "payout residual": { defaults: exchange },
      "payout repay": { defaults: exchange },
      "payout-account register": {
        args: "--details data.txt --last-four 4711",
        values: { account, last_four: "4711" },
        defaults: exchange,
      },
      "payout-account confirm": { args: "4711 --details data.txt", values: { account }, defaults: exchange },
      "payout-account withdraw": { args: "4711", values: { account }, defaults: exchange },
      agreement: wholeBody("agreement.json", () => ({
        register: {
          product: asset,
          terms: { steps: [{ split: { payees: [{ party: low, share_ppm: 1 }] } }] },
        },
      })),
      "approval-policy set": {
        args: "--rule contract:5,000.00:grade3:cdo,finance,finance --rule order:officer",
        values: {
          approval_rules: [
            { record_type: "17", min_amount_minor: "5000", min_grade: "3", cdo_keys: "1", finance_keys: "2" },
            { record_type: "16", officer_keys: "1" },
          ],
        },
      },
      "org register": { args: "--kind provider,buyer", values: { kinds: ["buyer", "provider"] } },
      "org update": { values: { oid: author, "profile.level": "2" }, defaults: { "profile.name": "Old" } },
      "key add": { args: "officer", values: { ...newKey, usage: "officer" } },
      "key rotate": { args: "officer", values: newKey },
      freeze: { args: asset, values: { subject: asset, with_products: true } },
      "attest erasure": {
        args: `${id("contract")} --after ${id("reg_order", 1)}`,
        values: { "/scope.licence": id("licence"), "/scope.reg_order": id("reg_order", 1) },
      },
      "node add": { args: "invite.json", values: { add: [{ ...member, role: "learner" }] } },
      "node replace": {
        args: "4 invite.json",
        values: { remove: ["4"], add: [{ ...member, role: "voter" }] },
      },
      "decision agree": decision,
      "decision veto": decision,
      "decision enact": decision,
    };
  }

  /** A form value, and its spelling on the command line if that differs. Lists are deliberately unsorted. */
  function sample(field: FormField): [value: Json, typed?: string] {
    const some = (...values: string[]): [Json] => [field.repeated ? values : (values.at(-1) ?? "")];
    switch (field.kind) {
      case "flag":
        return [true];
      case "number":
      case "ppm":
        return some("9", "3");
      case "amount":
        return ["1,200.50"];
      case "unit_price":
        return ["0.0007"];
      case "currency":
        return ["USD"];
      case "time":
        return [field.exclusive ? "2031-01-01" : "2030-01-01T08:00:00Z"];
      case "choice":
        return some(...(field.repeated ? field.choices.toReversed() : field.choices.slice(0, 2)));
      case "organisation":
        return some(high, low);
      case "object":
        return [id(field.objects.at(-1) ?? "asset")];
      case "hex":
        return [hex];
      case "digest":
        return [digest, "data.txt"];
      case "group":
        return [
          [
            { oid: high, ppm: "1" },
            { oid: low, ppm: "2" },
          ],
          `${high}=1,${low}=2`,
        ];
      default:
        if (field.path.endsWith(".purpose")) return ["research"]; // the command accepts only a code
        return field.repeated ? some("b", "a") : [` ${field.path}\u3000 数据`];
    }
  }

  const cases = recordKinds().flatMap(
    (kind) =>
      [
        [kind, "required"],
        [kind, "all"],
      ] as const,
  );
  it.each(cases)("agree on %s with %s options", async (kind, options) => {
    const form = recordForm(kind);
    rules = kind === "contract buy" ? 5 : 2;
    const { args, values: computed = {}, defaults = {} } = special[kind] ?? {};
    const below = (values: JsonObject): JsonObject =>
      Object.fromEntries(
        Object.entries(values).map(([path, value]) => [
          path.startsWith("/") ? path.slice(1) : form.operation ? `${form.operation}.${path}` : path,
          value,
        ]),
      );
    const values = below(computed);
    const words = ["draft", ...kind.split(" ")];
    for (const field of form.fields) {
      if (!field.option || field.path in values || (options === "required" && !field.required)) continue;
      if (field.kind === "time" && field.exclusive) {
        values[field.path] = { through: "2030-12-31" };
        words.push("--through", "2030-12-31");
        continue;
      }
      const [value, typed] = sample(field);
      values[field.path] = value;
      if (!field.option.startsWith("--")) words.push(...[value].flat().map(String));
      else if (value === true) words.push(field.option);
      else words.push(field.option.replace(/-minor$/, ""), typed ?? String(value));
    }
    const output = file(`${kind} ${options}.json`);
    const url = `http://127.0.0.1:${(node.address() as AddressInfo).port}`;
    words.push(...(args?.split(" ") ?? []), "--no-dry-run", "-o", output, "--url", url);
    await promisify(execFile)(program, [...words, "--home", file("homes/provider")], {
      cwd: market.directory,
    });

    const written = readFileSync(output, "utf8");
    const draft = readDraft(written);
    expect(writeDraft(draft)).toBe(written);
    const [record] = draft.records;
    const body = bodyFromForm(
      form,
      { ...below(defaults), ...values },
      { author: market.oid("provider"), currency: "CNY" },
    );
    expect(form.body).toBe(record?.bodyType);
    expect(body).toEqual(record?.body);
    expect(encode(form.body, body)).toEqual(record?.fields.body);
  });
});
