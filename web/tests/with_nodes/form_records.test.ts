// A real node accepts the records that forms build from typed values. No browser is involved, so many kinds are cheap.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Answer,
  catalogueEntryId,
  draftRecord,
  type Json,
  type ObjectKind,
  objectText,
  openSession,
  QualityClaim,
  readRecord,
  submit,
  toHex,
} from "circula";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { sealEnvelope } from "../../../sdk/js/src/records/envelope.ts";
import { fromView } from "../../../sdk/js/src/wire/view.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { ask } from "../../src/api.ts";
import type { FormKind } from "../../src/forms/catalogue.ts";
import { lookUp } from "../../src/forms/lookup.ts";
import type { Values } from "../../src/forms/model.ts";
import { prefill } from "../../src/forms/prefill.ts";
import { readForm } from "../../src/forms/read_form.ts";
import { objects, payoutAccounts } from "../../src/forms/sources.ts";
import { formSpec } from "../../src/forms/spec.ts";
import { isoDay } from "../../src/time.ts";
import { slowMachineMs, waitMs } from "../browser.ts";

const session = vi.hoisted(() => ({ token: "" }));
vi.mock("../../src/session.ts", () => ({ sessionToken: () => session.token }));

const inDays = (days: number) => isoDay(Date.now() + days * 86_400_000);
const file = "ab".repeat(32);

describe.skipIf(!program)("records from forms (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  const oid = (member: string) => market.oid(member);

  beforeAll(() => {
    market = rehearse();
    const home = ["--home", join(market.directory, "homes/exchange-a")];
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
    vi.stubGlobal("localStorage", { "circula-language": "en" });
    vi.stubGlobal("location", { origin: market.url });
  }, slowMachineMs);
  afterAll(() => market?.end(), slowMachineMs);

  /** The first of `members` fills in the form, and all of them sign. Paths are relative to the operation. */
  async function send(
    members: string,
    kind: FormKind,
    typed: Values,
    creates: ObjectKind = "asset",
  ): Promise<string> {
    const [member = ""] = members.split(" ");
    const author = await market.signer(member);
    const signers = await Promise.all(
      members
        .split(" ")
        .flatMap((name) => ["officer", "cdo", "finance"].map((key) => market.signer(name, key))),
    );
    const node = await openSession({ url: market.url }, author.seed);
    session.token = node.token;
    const spec = formSpec(kind, { by: oid(member) });
    const pathOf = (name: string) =>
      spec.inputs.some(({ path }) => path === name) ? name : spec.prefix + name;
    const values = Object.fromEntries(Object.entries(typed).map(([name, value]) => [pathOf(name), value]));
    const { record, errors } = await readForm(spec, { ...(await prefill(spec, values)), ...values });
    expect(errors, kind).toEqual({});
    const { body } = spec.form;
    const draft = await draftRecord(node, body, fromView(body, record?.fields as Json), {
      chainId: market.chainId,
      author: author.key,
      signers: signers.map(({ key }) => key),
    });
    const bytes = draft.records[0]?.bytes ?? new Uint8Array();
    const { records } = await submit(
      { url: market.url },
      sealEnvelope(
        market.chainId,
        [bytes],
        signers.map(({ seed }) => seed),
      ),
      waitMs,
    );
    expect(records?.[0]?.code, `${kind}: ${records?.[0]?.detail}`).toBe("E_OK");
    return objectText(creates, readRecord(bytes).id.slice(0, 16));
  }

  /** Waits for the node's index of related subjects. */
  const indexed = (id: string, to: string) =>
    expect
      .poll(async () => JSON.stringify(await ask(`/v1/related?to=${to}`)), { timeout: waitMs })
      .toContain(`"id":"${id}"`);

  async function certify(subject: string): Promise<string> {
    await send("registrar", "certify accept", { subject });
    await send("registrar", "certify waive", { subject, waived_because: "Urgent" });
    await send("registrar", "certify issue", { subject, valid_to_s: inDays(150) });
    return subject;
  }

  const newAsset = async (title: string) =>
    certify(
      await send("provider", "title apply", {
        title,
        content: toHex(crypto.getRandomValues(new Uint8Array(32))),
        region: "350000",
      }),
    );

  test("credentials, assessments and revocations", async () => {
    const document = file;
    const asset = await newAsset("Taxi GPS");
    const product = await send(
      "provider",
      "product",
      {
        "description.title": "Taxi index",
        "description.kind": "index",
        "description.inputs": [{ subject: asset, weight_ppm: "100" }],
        "description.process": file,
      },
      "product",
    );
    const assess = (kind: FormKind, values: Values) =>
      send("assessor provider", kind, { document, ...values });
    const assessor = { "scope.organisation": oid("assessor") };
    const activities = ["valuation", "quality", "conformity", "compliance"];
    await send("regulator", "attest credential", { ...assessor, activities, document });
    await send("provider", "attest cdo", { document, to_s: inDays(700) });
    const standard = { "scope.standard": "GB/T 36073-2025" };
    const conformity = { ...standard, "scope.organisation": oid("provider") };
    await assess("attest conformity", { ...conformity, level: "3" });
    await assess("attest conformity", { ...standard, "scope.subject": product });
    await assess("attest compliance", { "scope.subject": asset });
    const scores = Object.fromEntries(QualityClaim.fields.map(({ name }, at) => [name, String(at * 19.5)]));
    await assess("attest quality", { "scope.subject": product, ...scores });
    expect(await lookUp(`attestation/${product}/quality/1`)).toHaveProperty("quality.accuracy_ppm", 390_000);
    await assess("attest valuation", {
      "scope.subject": asset,
      value_minor: "3,000,000",
      methods: ["income", "cost"],
    });
    for (const target of [
      { kind: "quality", "scope.subject": product },
      { kind: "valuation", "scope.subject": asset },
      { kind: "conformity", ...conformity },
      { kind: "credential", ...assessor, "scope.activity": "quality" },
    ])
      await send("regulator", "attest revoke", { ...target, reason: "Issued in error" });
  });

  test("catalogue entries and sharing requests", async () => {
    const [provider, receiver, reason, document] = ["department", "tax-authority", "Agreed", file];
    for (const name of [provider, receiver])
      await send("regulator", "attest credential", {
        "scope.organisation": oid(name),
        activities: ["department"],
        document,
      });
    const content = { code: "A", name: "Marriages", attribute: "conditional", conditions: "Tax relief" };
    await expect(send(provider, "catalogue enter", content)).rejects.toHaveProperty([
      "actual",
      "enter.modes",
    ]);
    await send(provider, "catalogue enter", {
      ...content,
      modes: ["api"],
      grade: "3",
      personal_information: "none",
    });
    const catalogue = catalogueEntryId(oid(provider), "A");
    await send("regulator", "catalogue publish", { catalogue });
    const terms = { "terms.purposes": ["research"], "terms.to_s": inDays(90) };
    const share = await send(
      receiver,
      "share request",
      { catalogue, basis: file, scenario: "Checks", ...terms },
      "share",
    );
    await send(`${provider} regulator`, "share extend", { share, working_days: "5", reason });
    await send(provider, "share refuse", { share, reason });
    await send("regulator", "share grant", { share, "terms.retention_days": "30" });
    await send(provider, "share provided", { share, document });
    await send(receiver, "share correct", { share, reason });
    await send(provider, "share suspend", { share, reason });
    await send(provider, "share resume", { share });
    await send(receiver, "share end", { share, reason });
    await send(receiver, "attest erasure", { "scope.share": share, document });
    await send(receiver, "attest revoke", { kind: "erasure", "scope.share": share, reason });
    await send(provider, "catalogue retire", { catalogue });
  });

  test("titles, licences, objections and freezes", async () => {
    const subject = await newAsset("Bus GPS");
    const before = await lookUp<{ description: object }>(subject);
    const title_request = await send(
      "provider",
      "title change",
      { subject, "description.title": "Bus positions" },
      "title_request",
    );
    await send("registrar", "certify answer", { title_request });
    expect(await lookUp(subject)).toHaveProperty("description", {
      ...before?.description,
      title: "Bus positions",
    });
    await send("provider", "title renew", { subject, to_s: inDays(700) });
    await send("registrar", "certify note", { subject, remarks: ["Pledged"] });
    const to = [
      { oid: oid("vendor-b"), ppm: "12.5" },
      { oid: oid("buyer"), ppm: "5" },
    ];
    await send("provider vendor-b buyer registrar", "transfer", {
      subject,
      right: "operation",
      to,
      price_minor: "1,000",
    });
    const terms = {
      "terms.acts": ["derive", "view"],
      "terms.purposes": ["research"],
      "terms.to_s": inDays(90),
    };
    const grant = await send(
      "provider merchant",
      "licence grant",
      { subject, licensee: oid("merchant"), ...terms },
      "grant",
    );
    await send("merchant", "product", {
      "description.title": "Licensed",
      "description.kind": "api",
      "description.process": file,
      "description.inputs": [{ subject }],
    });
    await send("provider merchant", "licence revoke", { grant, reason: "Agreed" });
    const objection = await send(
      "broker",
      "objection open",
      { subject, ground: "source", note: "Copied", evidence: file },
      "objection",
    );
    await send("registrar", "objection resolve", { objection, reason: "Unfounded" });
    const account = { oid: oid("broker"), exchange: oid("exchange-a") };
    const reg_order = await send(
      "regulator",
      "freeze",
      { account, reason: "Case 7", document: file },
      "reg_order",
    );
    await send("regulator", "unfreeze", { reg_order, reason: "Closed" });
  });

  test("a product from registration to refund", async () => {
    const inputs = [{ subject: await newAsset("Roads") }, { subject: await newAsset("Rain") }];
    const description = {
      "description.title": "Delays",
      "description.kind": "dataset",
      "description.process": file,
      "description.inputs": inputs,
    };
    const product = await certify(await send("provider", "product", description, "product"));
    await send("provider", "product version", { product, "description.sla.availability_ppm": "99.9" });
    const steps = [
      { percent: { payee: oid("exchange-a"), rate_ppm: "2", base: "gross" } },
      { split: { payees: [{ party: oid("provider"), share_ppm: "100" }] } },
    ];
    const agreement = await send(
      "provider exchange-a",
      "agreement",
      { product, "terms.steps": steps },
      "agreement",
    );
    await indexed(agreement, `product/${product}`);
    await send("provider exchange-a", "AgreementV2.register", {
      product,
      "terms.steps": steps,
      confidential: true,
      effective_from_s: inDays(60),
    });
    const listing = await send(
      "provider exchange-a",
      "listing list",
      { product, exchange: oid("exchange-a"), offer: file, price_minor: "400" },
      "listing",
    );
    await send("provider exchange-a", "listing describe", {
      listing,
      "details.description": "Hourly delays",
      "details.category": "transport",
    });
    await send("provider exchange-a", "listing price", { listing, price_minor: "500.5" });
    const order = await send(
      "buyer",
      "order place",
      { listing, open_until_s: inDays(5), quantity: "2", purpose: "research" },
      "order",
    );
    await indexed(order, `org/${oid("buyer")}`);
    expect(await objects("order").list(oid("buyer"), [])).toEqual([
      [order, expect.stringMatching(/^Delays · 1,001.00\sCNY/)],
    ]);
    await send("provider", "order accept", { order });
    const parties = "provider buyer exchange-a";
    const milestones = [
      { amount_minor: "601", due_s: inDays(5) },
      { amount_minor: "400", due_s: inDays(9) },
    ];
    const terms = {
      "licence.acts": ["view"],
      "licence.to_s": inDays(90),
      acceptance_days: "3",
      forum: oid("arbitrator"),
      text: file,
    };
    const contract = await send(parties, "contract sign", { order, milestones, ...terms }, "contract");
    await send(parties, "contract amend", {
      contract,
      milestones: [milestones[0], { amount_minor: "400", due_s: inDays(12) }],
    });
    const deposit = await send(
      "bank",
      "funds-in",
      { oid: oid("buyer"), amount_minor: "9000", bank_reference: "T-1", value_date_s: inDays(0) },
      "deposit",
    );
    await send("bank exchange-a", "deposit correct", { deposit, amount_minor: "900", reason: "Typo" });
    await send("buyer", "hold place", { contract, expires_s: inDays(30) });
    await send("provider", "delivery start", { contract, provider_process: "p1", consumer_process: "c1" });
    await send("provider", "delivery complete", { contract, endpoint: "feed-7" });
    await send("buyer", "acceptance accept", { contract, score_ppm: "98" });
    const event = await send(
      "exchange-a",
      "settle",
      { contract, amount_minor: "601", invoice: file },
      "event",
    );

    // A settlement's public effects must not reveal its trade certificate.
    const { rows } = await ask<{ rows: { index: string; record: string }[] }>(`/v1/history/event/${event}`);
    expect(JSON.stringify(await ask(`/v1/records/${rows[0]?.record}`))).toContain("trade_certificate/");
    const { effects } = await ask<Answer<"getEntryEffects">>(`/v1/entries/${rows[0]?.index}/effects`);
    expect(JSON.stringify(effects)).not.toMatch(/trade_certificate|account\/|income\/|contract\//);

    await send(parties, "refund", { event, amount_minor: "1" });
    const deal = {
      seller: oid("provider"),
      buyer: oid("buyer"),
      product,
      milestones: [{ amount_minor: "50" }],
      text: file,
    };
    const { ledger_time } = await ask<Answer<"getClock">>("/v1/clock");
    await send("provider buyer", "contract", { ...deal, signed_at_s: ledger_time.slice(0, 19) });
  });

  test("payout accounts and payouts", async () => {
    const payee = oid("merchant");
    await send("bank", "funds-in", {
      oid: payee,
      amount_minor: "90",
      bank_reference: "T-2",
      value_date_s: inDays(0),
    });
    const payout = await send(
      "merchant",
      "payout order",
      { amount_minor: "10", account: "ICBC 62224711" },
      "payout",
    );
    await send("bank", "payout paid", { payout, bank_reference: "T-3" });
    const details = { account: "Merchant Ltd 6222 4711", salt: new File([`${file}\n`], "a.salt") };
    await send("merchant", "payout-account register", { ...details, bank_name: "ICBC", last_four: "4711" });
    await send("bank", "payout-account confirm", { ...details, payee });
    const [[account, name] = []] = await payoutAccounts("order").list(payee, []);
    expect(name).toBe("ICBC 4711");
    await send("merchant", "PayoutRequest.order", { amount_minor: "10", account, reference: "May" });
    await send("merchant", "payout-account withdraw", { account });
  });

  test("members and governance", async () => {
    const before = await lookUp<{ profile: object }>(oid("assessor"));
    await send("assessor", "org update", { "profile.name": "Renamed" });
    expect(await lookUp(oid("assessor"))).toHaveProperty("profile", { ...before?.profile, name: "Renamed" });
    const decision = await send(
      "exchange-a",
      "Resolution.propose",
      { parameter: { parameter: "stop_max_ms", after: "3,600,000" } },
      "resolution",
    );
    expect(await lookUp(decision)).toHaveProperty("proposal.parameter.before", "86400000");
    for (const after of ["1", "0"]) {
      await send("exchange-a regulator", "Resolution.propose", {
        parameter: { parameter: "risk_required", after },
      });
      expect(await lookUp("config/terms")).toHaveProperty("risk_required", after === "1");
    }
    for (const holidays of [["2099-10-02", "2099-10-01"], ["2099-10-01"]])
      await send("exchange-a regulator", "Resolution.propose", {
        calendar: { year: "2099", after: { holidays } },
      });
    await send("exchange-a regulator broker", "Resolution.propose", {
      standing: { oid: oid("broker"), after: { kinds: ["broker", "bank"] } },
    });
    await send("exchange-a regulator broker", "Resolution.propose", {
      bank: { exchange: oid("exchange-a"), after: oid("broker") },
    });
    await send("exchange-a", "node add", {
      invitation: new File([readFileSync(join(market.directory, "invite.json"))], "invite.json"),
    });
  });
});
