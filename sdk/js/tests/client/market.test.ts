// Data, a product, an agreement, a listing and an order on a real node, through the SDK alone.
import { sha256 } from "@noble/hashes/sha2.js";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { RecordOutcome } from "../../src/client/answers.ts";
import { closeSession } from "../../src/client/close_session.ts";
import { ask, type LedgerNode } from "../../src/client/node.ts";
import { marketReport, taxReport } from "../../src/client/reports.ts";
import { openSession } from "../../src/client/session.ts";
import { dryRun, recordTime, statusOf, submit } from "../../src/client/submission.ts";
import { bytesOf, toHex } from "../../src/crypto/bytes.ts";
import {
  Agreement,
  AssetRegister,
  Certify,
  Listing,
  Order,
  Product,
  subjectKinds,
} from "../../src/generated/messages.ts";
import { newDraft } from "../../src/records/draft.ts";
import { sealEnvelope } from "../../src/records/envelope.ts";
import { buildRecord } from "../../src/records/record.ts";
import { objectText } from "../../src/values/object_id.ts";
import { parseTime } from "../../src/values/time.ts";
import { decode, type Init, type MessageType } from "../../src/wire/message.ts";
import { toView } from "../../src/wire/view.ts";
import { program, type Rehearsal, rehearse, type Signer } from "./rehearsal.ts";

describe.skipIf(!program)("a market on a real node (CIRCULA_BIN names a program)", () => {
  let market: Rehearsal;
  let node: LedgerNode;
  beforeAll(() => {
    market = rehearse();
    node = { url: market.url };
  });
  afterAll(() => market?.end());

  /** Signed by all, sent, and final; gives the id of what it made. */
  async function make<T extends object>(
    type: MessageType<T>,
    body: Init<T>,
    author: Signer,
    ...others: Signer[]
  ) {
    const { id, outcome } = await send(type, body, author, ...others);
    expect(outcome, outcome.detail).toMatchObject({ code: "E_OK" });
    return id;
  }

  async function send<T extends object>(
    type: MessageType<T>,
    body: Init<T>,
    author: Signer,
    ...others: Signer[]
  ) {
    const signers = others.map(({ key }) => key);
    const record = buildRecord(type, body, {
      author: author.key,
      signers,
      createdAtMs: await recordTime(node),
    });
    const envelope = sealEnvelope(
      market.chainId,
      [record],
      [author, ...others].map(({ seed }) => seed),
    );
    const { status, records } = await submit(node, envelope);
    expect(status).toBe("final");
    const id = envelope.records[0]?.id.slice(0, 16) ?? new Uint8Array();
    return { id, outcome: records?.[0] as RecordOutcome };
  }

  const digest = (text: string) => ({ suite: 1, digest: sha256(bytesOf(text)) });

  it("goes from an asset to an order", async () => {
    const [provider, vendor, exchange, buyer, registrar] = (await Promise.all(
      ["provider", "vendor-b", "exchange-a", "buyer", "registrar"].map((member) =>
        market.signer(member, member === "registrar" ? "officer" : "cdo"),
      ),
    )) as [Signer, Signer, Signer, Signer, Signer];
    const holders = [{ oid: market.oid("provider"), ppm: 1_000_000 }];
    const certify = async (subject: Uint8Array) => {
      await make(Certify, { notice: { subject } }, registrar);
      const tables = { holding: holders, use: holders, operation: holders };
      await make(Certify, { issue: { subject, valid_to_s: parseTime("2030-12-31"), ...tables } }, registrar);
    };

    const asset = await make(
      AssetRegister,
      {
        description: {
          asset_class: "enterprise",
          form: "dataset",
          title: "道路 roads",
          grade: 1,
          personal_information: "none",
          size_bytes: 4n,
          update: "once",
          content: digest("a,b\n"),
          rights_claimed: ["holding", "use", "operation"],
        },
      },
      provider,
    );
    await certify(asset);
    const product = await make(
      Product,
      {
        register: {
          description: {
            kind: "index",
            title: "Traffic index",
            inputs: [{ subject: asset, basis: "right", weight_ppm: 1_000_000 }],
            process: digest("process"),
            grade: 1,
            personal_information: "none",
            unit: "file",
          },
        },
      },
      provider,
    );
    await certify(product);
    const agreement = await make(
      Agreement,
      {
        register: {
          version: 1,
          product,
          currency: "CNY",
          terms: {
            rounding: "largest_remainder",
            steps: [
              { percent: { payee: market.oid("exchange-a"), base: "gross", rate_ppm: 20_000 } },
              {
                split: {
                  payees: [
                    { party: market.oid("provider"), share_ppm: 700_000 },
                    { party: market.oid("vendor-b"), share_ppm: 300_000 },
                  ],
                },
              },
            ],
          },
        },
      },
      provider,
      vendor,
      exchange,
    );
    const listing = await make(
      Listing,
      {
        list: {
          exchange: market.oid("exchange-a"),
          product,
          product_version: 1,
          model: "fixed",
          price_minor: 1_000_000n,
          currency: "CNY",
          purposes: ["traffic-planning"],
          agreement,
          offer: digest("offer"),
        },
      },
      provider,
      exchange,
    );
    const order = await make(
      Order,
      {
        place: {
          listing,
          price_version: 1,
          quantity: 1,
          total_minor: 1_000_000n,
          purpose: "traffic-planning",
          open_until_s: parseTime("2089-01-01"),
        },
      },
      buyer,
    );

    await showsWhatNodesShow({ asset, product, agreement, listing, title: asset, right: product });
    const session = await openSession(node, buyer.seed, market.chainId);
    expect(session.oid).toBe(market.oid("buyer"));
    const path = `/v1/subjects/order/${objectText("order", order)}`;
    expect(await ask(session, path)).toMatchObject({ fields: { status: "open", total_minor: "1000000" } });
    await closeSession(session);
    await expect(ask(session, path)).rejects.toMatchObject({ code: "E_SESSION" });
  });

  /** Views of states have what the node answers beside their bytes. */
  async function showsWhatNodesShow(objects: { [kind: string]: Uint8Array }) {
    const { product = new Uint8Array() } = objects;
    const kindOf = (id: Uint8Array) => (toHex(id) === toHex(product) ? "product" : "asset");
    for (const [kind, id] of Object.entries(objects)) {
      const path = `/v1/subjects/${kind}/${toHex(id)}${kind === "right" ? "/O" : ""}`;
      const { fields, value } = await ask<{ fields: object; value: string }>(node, path);
      const type = subjectKinds.find(({ name }) => name === kind)?.fields[0];
      if (!type) throw new Error(`${kind} is missing`);
      // u8 1 || u8 kind || u64 count || history_root[32] || fields
      const state = decode(type, Buffer.from(value, "base64url").subarray(42));
      expect(toView(type, state, { withDefaults: true, kindOf }), kind).toEqual(fields);
    }
  }

  it("answers what a rule refuses, and who would have to sign", async () => {
    const buyer = await market.signer("buyer");
    const body = { notice: { subject: new Uint8Array(16) } };
    const record = buildRecord(Certify, body, { author: buyer.key });
    const { records } = await dryRun(node, newDraft(market.chainId, [record]));
    expect(records[0]?.code).not.toBe("E_OK");
    const { outcome } = await send(Certify, body, buyer);
    expect(outcome.code).toBe(records[0]?.code);
    expect(await statusOf(node, outcome.record)).toMatchObject({
      status: "final",
      records: [{ code: outcome.code }],
    });
  });

  it("reads the market report and the tax report", async () => {
    const { token } = await openSession(node, (await market.signer("exchange-a")).seed);
    const session = { ...node, token };
    expect(await marketReport(session)).toMatchObject({ institutions: { regulator: 1 }, trades: 0 });
    expect(await taxReport(session, { from: "2023-01-01T00:00:00+08:00" })).toMatchObject({
      exchange: market.oid("exchange-a"),
      sellers: [],
    });
    await expect(taxReport(session, { to: "spring" })).rejects.toMatchObject({ code: "E_REQUEST" });
  });

  it("refuses an envelope for another chain", async () => {
    const buyer = await market.signer("buyer");
    const record = buildRecord(Certify, { notice: { subject: new Uint8Array(16) } }, { author: buyer.key });
    const envelope = sealEnvelope(new Uint8Array(32), [record], [buyer.seed]);
    await expect(submit(node, envelope)).rejects.toMatchObject({ code: "E_CHAIN", status: 422 });
    expect(await statusOf(node, toHex(envelope.id))).toMatchObject({ status: "unknown" });
  });
});
