// A wall-clock chain with enough history for every verifying client, in three states.
import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { type Connector, startConnector } from "../../../sdk/js/tests/connector/provider.ts";
import { proxyHost, startProxy } from "./proxy.ts";

/** `earlier` precedes both of the others. `fork` is a longer history that a restore from a backup has erased. */
export type Moment = "earlier" | "fork" | "now";

/** The highest `outage_after_ms`, so that the node adds no empty block during the test. */
export const ageLimitMs = 7 * 24 * 3_600_000;

export type World = Awaited<ReturnType<typeof foundWorld>>;

/** Replaces each `$name` with that value of the world. */
export const filledIn = (world: World, text: string) =>
  text.replace(/\$(\w+)/g, (_, name) => Reflect.get(world, name));

function actorsOf(market: Rehearsal) {
  let files = 0;
  const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
  function file(content: unknown): string {
    writeFileSync(join(market.directory, `${++files}.json`), JSON.stringify(content));
    return `${files}.json`;
  }
  function draft(author: string, line: string): string {
    run(author, `draft ${line} -o ${++files}.json`);
    return `${files}.json`;
  }
  /** Submits a record that all of `signers` sign. */
  function submit(signers: string, line: string): { id: string; record: string; draft: string } {
    const [author = "", ...others] = signers.split(" ");
    const saved = others.length > 0 && draft(author, line);
    if (saved) for (const member of others) run(member, `sign ${saved} --yes`);
    const output = run(author, `${saved ? `sign ${saved} --submit` : `submit ${line}`} --yes --json`);
    return { ...JSON.parse(/^\{.*/ms.exec(output)?.[0] ?? output), draft: saved };
  }
  return { run, file, draft, submit, create: (signers: string, line: string) => submit(signers, line).id };
}

function restart(market: Rehearsal, whileStopped: () => void): void {
  market.run("down", "--dir", ".");
  whileStopped();
  market.run("up", "--dir", ".");
}

export async function foundWorld() {
  const market = rehearse();
  const proxy = await startProxy(market.url);
  let connector: Connector | undefined;
  async function end(): Promise<void> {
    await connector?.stop();
    proxy.close();
    market.end();
  }
  try {
    restart(market, () =>
      appendFileSync(join(market.directory, "1/node.toml"), `[http]\nhosts = ["${proxyHost}"]\n`),
    );
    connector = await startConnector(market, "merchant");
    return { market, proxy, end, connector: connector.url, ...populate(market, connector) };
  } catch (fault) {
    await end();
    throw fault;
  }
}

function populate(market: Rehearsal, connector: Connector) {
  const { run, file, draft, submit, create } = actorsOf(market);
  const path = (name: string) => join(market.directory, name);
  /** The true names of organisations, key owners and titles, by id. */
  const names = new Map<string, string>();
  for (const member of readdirSync(path("homes"))) {
    const { oid, keys } = JSON.parse(readFileSync(path(`homes/${member}/member.json`), "utf8")).organisation;
    names.set(oid, member);
    for (const { public_key } of keys) names.set(public_key, member);
  }
  const paper = file("paper");
  const document = `--document ${paper}`;
  const day = (later: number) =>
    new Date(Date.now() + (24 * later + 8) * 3_600_000).toISOString().slice(0, 10);
  const [today, due, end] = [day(0), day(60), day(700)];
  function certified(holder: string, line: string, more = ""): string {
    const id = create(holder, line);
    names.set(id, /--title (\w+)/.exec(line)?.[1] ?? "");
    submit("registrar", `certify waive ${id} --reason urgent`);
    submit("registrar", `certify issue ${id} --through ${end} --holders @${holder}=1000000${more}`);
    return id;
  }
  run("exchange-a", `decide parameter outage-after ${ageLimitMs / 3_600_000}h -o limit.json`);
  const decision = /\brs-\w{26}/.exec(run("exchange-a", "sign limit.json --submit --yes"))?.[0];

  const data = file("buses");
  const asset = certified("provider", `asset --title Buses --content ${data}`);
  const product = certified(
    "provider",
    `product --title Delays --kind index --input ${asset} --process ${paper}`,
  );
  const payees = [
    { party: "@provider", share_ppm: 700_000 },
    { party: "@vendor-b", share_ppm: 300_000 },
  ];
  const terms = { rounding: "largest_remainder", steps: [{ split: { payees } }] };
  const register = { version: 1, product, currency: "CNY", terms };
  const agreement = create("provider vendor-b", `agreement ${file({ register })}`);
  const listing = create(
    "provider exchange-a",
    `listing list ${product} --exchange @exchange-a --agreement ${agreement} --price 1000.00 --offer ${paper}`,
  );
  const deposit = (reference: string, amount: string) =>
    submit(
      "bank",
      `funds-in @buyer --exchange @exchange-a --amount ${amount} --reference ${reference} --value-date ${today}`,
    );
  function acceptedSale(): string {
    const order = create("buyer", `order place ${listing} --purpose research --through ${due}`);
    submit("provider", `order accept ${order}`);
    const contract = create(
      "provider buyer exchange-a",
      `contract sign ${order} --acts query --through ${end} --instalment 1000.00@${due} --acceptance-days 5 --forum @arbitrator --text ${paper}`,
    );
    submit("buyer", `hold place ${contract} --through ${day(90)}`);
    submit(
      "provider",
      `delivery start ${contract} --provider-process connector:seller.invalid:443 --consumer-process in`,
    );
    submit("provider", `delivery complete ${contract} --content ${data}`);
    submit("buyer", `acceptance accept ${contract} --score-ppm 980000`);
    return contract;
  }
  function sell(): { contract: string; event: string } {
    const contract = acceptedSale();
    return {
      contract,
      event: create("exchange-a", `settle ${contract} --amount 1000.00 --invoice ${file(contract)}`),
    };
  }
  const transfer = (to: string, price: string) =>
    `transfer ${asset} --to @${to} --right O --ppm 100000 --price ${price} --signer @registrar`;

  deposit("T-1", "5000.00");
  const { contract, event } = sell();
  const { record, draft: submitted } = submit("provider vendor-b registrar", transfer("vendor-b", "4321.00"));
  const past = new Date(Date.now() + 1000).toISOString().replace(/\.\d+/, "");
  const objection = create("merchant", `objection open ${asset} --ground ownership --note ours`);
  submit("registrar", `objection resolve ${objection} --reason unfounded`);
  submit("regulator", `attest credential @department --for department ${document}`);
  submit("regulator", `attest credential @merchant --for operator ${document}`);
  submit("regulator", `attest credential @assessor --for valuation ${document}`);
  submit(
    "assessor provider",
    `attest valuation ${asset} --client @provider --value 30000.00 --methods cost,income ${document}`,
  );
  const permits = certified(
    "department",
    `asset --title Permits --class public --content ${file("permits")}`,
  );
  const operation = create(
    "department merchant",
    `operation authorise @merchant --through ${end} --purposes credit ${document}`,
  );
  const unsold = certified("merchant", `asset --title Trams --content ${file("trams")}`);
  const unsigned = draft("merchant", `transfer ${unsold} --to @broker --right U --ppm 5000`);
  /** Returns a contract whose data the broker has downloaded, so that another download adds no record. */
  function delivered(source: string, title: string): string {
    const options = "--price 0 --buy-now --exchange @exchange-a --with registrar,exchange-a --yes";
    const listed = market.run(...`sell ${source} --title ${title} ${options} --ctx merchant`.split(" "));
    const offer = /ls-\w{26}/.exec(listed);
    return /ct-\w{26}/.exec(run("broker", `buy ${offer} --purpose research -o ${title} --yes`))?.[0] ?? "";
  }
  mkdirSync(path("stops"));
  writeFileSync(path("stops/north.csv"), "1");
  const [fileDeal, folderDeal] = [delivered(file("fares"), "Fares"), delivered("stops", "Routes")];
  // A member's first sign-in link adds a record, which must not come between two moments.
  for (const member of ["regulator", "vendor-b", "buyer"]) run(member, "page");

  writeFileSync(path("bank.csv"), `Date,Amount,Reference\n${today},5000.00,T-1\n`);
  const stores = ["1", "homes"];

  /** Passes through the moments in order, and stays at `now`. */
  async function live(at: (moment: Moment) => Promise<void>): Promise<void> {
    async function whileStopped(action: () => void): Promise<void> {
      await connector.stop();
      restart(market, action);
      await connector.start();
    }
    await at("earlier");
    await whileStopped(() => {
      for (const name of stores) cpSync(path(name), path(`backup/${name}`), { recursive: true });
    });
    for (const price of ["1.00", "2.00"]) submit("provider broker registrar", transfer("broker", price));
    for (let sales = 0; sales < 3; sales++) sell();
    await at("fork");
    await whileStopped(() => {
      for (const name of stores) {
        rmSync(path(name), { recursive: true });
        cpSync(path(`backup/${name}`), path(name), { recursive: true });
      }
    });
    deposit("T-2", "900.00");
    sell();
    acceptedSale();
    submit("provider exchange-a", `refund ${event} --amount 100.00`);
    const request = transfer("merchant", "8765.00").replace(" --signer @registrar", "");
    submit("registrar", `certify answer ${create("provider merchant", request)}`);
    submit("department merchant", `operation add ${operation} ${permits}`);
    submit(
      "provider bank registrar",
      `pledge open ${asset} --right O --ppm 200000 --lender @bank --secures 2468.00 --due ${due}`,
    );
    certified("vendor-b", `asset --title Copy --content ${data}`, " --beside separate");
    submit("regulator", `freeze ${asset} --with-products --reason inquiry ${document}`);
    submit("regulator", `freeze ${product} --reason complaint ${document}`);
    await at("now");
  }

  return {
    asset,
    product,
    contract,
    fileDeal,
    folderDeal,
    past,
    operation,
    record,
    unsold,
    decision,
    certificate: `R1-${today.slice(0, 4)}-000001-0`,
    names,
    unsigned: path(unsigned),
    submitted: path(submitted),
    bankStatement: path("bank.csv"),
    today,
    policy: readFileSync(path("policy.txt"), "utf8"),
    live,
  };
}
