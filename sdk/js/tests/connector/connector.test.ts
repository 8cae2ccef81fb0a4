// The SDK and jose against a real chain and connector.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import {
  accessToken,
  type ConnectorClient,
  downloadLink,
  fetchAccess,
  fileUrl,
  findConnector,
  listEntitlements,
  openSession,
  revokeTokens,
  toHex,
} from "../../src/index.ts";
import { program } from "../client/rehearsal.ts";
import { signWithJose, verifyWithJose } from "./jose.ts";
import { type Connector, type Market, openMarket, startConnector } from "./provider.ts";

describe.skipIf(!program)("a connector (needs CIRCULA_BIN)", () => {
  const data = "station,trips\nnorth,12\n";
  let market: Market;
  let connector: Connector;
  let client: ConnectorClient;
  let asset: string;

  const get = (token: string, url = `${connector.url}/v1/access`) =>
    fetch(url, { headers: { Authorization: `Bearer ${token}` } });
  const outcome = async (token: string) => {
    const response = await get(token);
    return response.ok ? "ok" : ((await response.json()) as { code: string }).code;
  };

  beforeAll(async () => {
    market = openMarket();
    market.write("trips.csv", data);
    asset = market.certify(market.submit("provider", "asset --title Trips --content trips.csv"));
    const subject = market.license(asset);
    market.cli("provider", `connector publish trips.csv --for ${asset}`);
    connector = await startConnector(market, "provider");
    client = {
      url: connector.url,
      chainId: market.chainId,
      subject,
      key: (await market.signer("buyer")).seed,
    };
  });
  afterAll(async () => {
    await connector?.stop();
    market?.end();
  });

  it("serves a file for the SDK's link and API key", async () => {
    const session = await openSession({ url: market.url }, client.key);
    expect(await listEntitlements(session, [client.subject])).toMatchObject([
      { id: client.subject, files: { allowed: true }, api: { allowed: false, code: "E_SCOPE_EXCEEDS" } },
    ]);
    const [file] = (await fetchAccess(client)).files;
    if (!file) throw new Error("the connector lists no file");
    expect(await (await fetch(await downloadLink(client, file))).text()).toBe(data);
    expect(await (await get(await accessToken(client, 600), fileUrl(client, file))).text()).toBe(data);
  });

  it("issues a token from the command that jose verifies", async () => {
    const [token = ""] = /eyJ[\w.-]+/.exec(market.cli("buyer", `token ${client.subject}`)) ?? [];
    const { payload } = await verifyWithJose(token, market.chainId);
    expect(payload).toMatchObject({ sub: client.subject, scope: "access" });
  });

  it("accepts a token that jose signs, unless it is expired, altered, foreign or revoked", async () => {
    const iat = Math.floor(Date.now() / 1000);
    const claims = { aud: toHex(market.chainId), sub: client.subject, scope: "access", iat, exp: iat + 3600 };
    const buyer = await market.signer("buyer");
    const token = await signWithJose(buyer, claims);
    expect(await outcome(token)).toBe("ok");

    const expired = await signWithJose(buyer, { ...claims, iat: iat - 60, exp: iat - 1 });
    expect(await outcome(expired)).toBe("E_SESSION");
    expect(await outcome(expired.replace(/\..*\./, `.${token.split(".")[1]}.`))).toBe("E_SESSION");
    expect(await outcome(await signWithJose(await market.signer("merchant"), claims))).toBe("E_NOT_PARTY");

    await revokeTokens(client);
    expect(await outcome(token)).toBe("E_SESSION");
    expect(await outcome(await accessToken(client, 600))).toBe("ok");
  });

  it("is found through the listing, then through the delivery, and only through valid proofs", async () => {
    const product = market.certify(
      market.submit("provider", `product --title Flows --kind dataset --input ${asset} --process policy.txt`),
    );
    const listing = market.submit(
      "provider exchange-a",
      `listing list ${product} --exchange @exchange-a --agreement ${market.agree(product)} --offer policy.txt --description Flows --category transport --contact-url https://data.example.com/circula-connector`,
    );
    const contract = market.submit(
      "provider buyer exchange-a",
      `contract sign ${market.order(listing)} --acts download --through 2026-12-31 --instalment 0@2026-06-30 --acceptance-days 5 --forum @arbitrator --text policy.txt`,
    );
    const session = await openSession({ url: market.url }, client.key);
    const policy = readFileSync(join(market.directory, "policy.txt"), "utf8");
    const find = (subject = contract) => findConnector(session, policy, subject);
    expect(await find(client.subject)).toBeUndefined();
    expect(await find()).toBe("https://data.example.com");

    for (const line of [
      "start --provider-process connector:old.example.com:443 --consumer-process in",
      "suspend",
      "start --provider-process connector:new.example.com:8443 --consumer-process in",
    ])
      market.submit("provider", `delivery ${line} ${contract}`);
    expect(await find()).toBe("https://new.example.com:8443");

    // A valid proof, but without the history that names the connector.
    const realFetch = fetch;
    vi.stubGlobal("fetch", (url: URL, init: RequestInit) => realFetch(url.origin + url.pathname, init));
    onTestFinished(() => void vi.unstubAllGlobals());
    await expect(find()).rejects.toMatchObject({ code: "E_PROOF" });
  });
});
