import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { dayAfter, endOfDay, startOf } from "../src/pages/title/day.ts";
import { nodes, status, subject } from "./answers.ts";
import { barriers, describePages, type View } from "./browser.ts";

const recorded = (name: string) => readFileSync(new URL(`recorded/${name}`, import.meta.url), "utf8");
const ms = (day: string) => String(Date.parse(`${day}T09:00:00+08:00`));
const seconds = (day: string) => String(Number(ms(day)) / 1000);

const id = "as-h16405yyhrjt4qd0yawbxnk48r";
const certificate = "R1-2026-000007-M";
const harbour = "91990000000000008X";
const river = "919900000000000091";

type Event = readonly [day: string, type: number, fields: object];

function history(key: string, events: readonly Event[]) {
  const rows = events.map(([day, type, fields], seq) => ({
    seq: String(seq),
    index: String(40 + seq),
    type,
    time_ms: ms(day),
    record: "ab".repeat(32),
    fields,
  }));
  return { [`/v1/history/${key}`]: { subject: key, rows } };
}

const issued: Event = ["2026-01-05", 806, { registrar: harbour, valid_to_s: seconds("2029-01-04") }];
const opened: Event = ["2026-01-05", 808, { certificate, holders: [{ oid: harbour, ppm: 1_000_000 }] }];
const sold: Event = ["2026-05-01", 1101, { from: harbour, to: [{ oid: river, ppm: 300_000 }], ppm: 300_000 }];

interface Told {
  readonly certificate?: readonly Event[];
  readonly title?: object;
  readonly others?: readonly string[];
}

/** A title of "Harbour Data", who has sold 30 % of each right on 1 May. */
function answers({ certificate: events = [issued], title = {}, others = [] }: Told = {}) {
  const other = { applicant: river, certificate, valid_to_s: seconds("2028-01-01"), status: "certified" };
  const organisation = (oid: string, name: string) => ({
    [`/v1/subjects/org/${oid}`]: subject(`org/${oid}`, { profile: { name } }),
  });
  return {
    "/v1/status": status,
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/subjects": { subjects: [] },
    [`/v1/subjects/asset/${id}`]: subject(`asset/${id}`, {
      applicant: harbour,
      description: {
        title: "Tide tables",
        summary: "",
        sources: [],
        content: { digest: "d1", salted: false },
      },
      certificate,
    }),
    ...organisation(harbour, "Harbour Data"),
    ...organisation(river, "River Data"),
    ...history(`asset/${id}`, [
      ["2026-01-01", 601, {}],
      ["2026-01-02", 801, { notice_ends_s: seconds("2026-01-05") }],
    ]),
    ...history(`certificate/${certificate}`, events),
    ...history(`title/${id}`, [["2026-01-05", 812, { data: "d1", ...title }]]),
    ...Object.assign(
      {},
      ...["H", "U", "O"].map((letter) => history(`right/${id}/${letter}`, [opened, sold])),
    ),
    ...history("data/d1", [["2026-01-05", 603, { assets: [id, ...others] }]]),
    ...Object.fromEntries(others.map((one) => [`/v1/subjects/asset/${one}`, subject(`asset/${one}`, other)])),
  };
}

test("a day lasts until midnight at UTC+8, and one that has not been has no copy", () => {
  const nowMs = Date.parse("2026-05-02T03:00:00+08:00");
  expect(endOfDay("2026-05-01", nowMs)).toBe(Date.parse("2026-05-01T23:59:59.999+08:00"));
  expect(endOfDay("2026-05-02", nowMs)).toBe(nowMs);
  for (const day of ["2026-05-03", "2026-02-30", "1 May", ""]) expect(endOfDay(day, nowMs)).toBeUndefined();
  expect(dayAfter("2026-12-31")).toBe("2027-01-01");
});

describePages("a title", (pages) => {
  const sentence = async (told: Told, at = "", view: View = {}) => {
    const page = await pages.open(`#/title/${id}${at && `?at=${at}`}`, answers(told), view);
    await page.getByRole("heading").getByText("Data").first().waitFor();
    const said = await page.locator("h1").innerText();
    await page.context().close();
    return said.replaceAll("\u00a0", " ");
  };

  test("says who holds it and who else has a title to the same data", async () => {
    const told = { others: ["as-1", "as-2"] };
    expect(await sentence(told)).toBe(
      "Harbour Data and River Data hold this title, 70 % and 30 %. Two other titles cover the same data.",
    );
    expect(await sentence(told, "", { language: "zh" })).toBe(
      "Harbour Data和River Data持有本产权，分别占 70 %和30 %。另有 2 项登记涵盖相同数据。",
    );
  });

  test("knows titles of chains that still run by rules 1", async () => {
    const { [`/v1/history/title/${id}`]: _, "/v1/history/data/d1": __, ...older } = answers();
    const page = await pages.open(`#/title/${id}`, older);
    await page.getByRole("heading", { name: "hold this title" }).waitFor();
    await page.getByText("Nothing is entered on it").waitFor();
  });

  test("shows any day by its address", async () => {
    expect(await sentence({}, "2026-04-30")).toBe("Harbour Data holds this title.");
    expect(await sentence({}, "2026-05-01")).toContain("70 % and 30 %");
  });

  test("says first when it is not in force, or stopped", async () => {
    const revoked: Event = ["2026-06-01", 807, { reason: "ruling" }];
    expect(await sentence({ certificate: [issued, revoked] })).toMatch(
      /^This title was revoked on 1 June 2026\./,
    );
    const short: Event = ["2026-01-05", 806, { valid_to_s: String(startOf("2026-07-02") / 1000) }];
    expect(await sentence({ certificate: [short] })).toMatch(/^This title lapsed on 1 July 2026\./);
    expect(await sentence({ title: { reg_orders: ["ro-1"] } })).toMatch(
      /^A regulator's order stops this title\./,
    );
    expect(await sentence({ title: { objections: ["ob-1"] } })).toMatch(
      /^An objection to this title is open\./,
    );
  });

  test("shows a revocation that follows a deregistration", async () => {
    const events: Event[] = [issued, ["2026-05-20", 807, {}], ["2026-06-01", 807, { reason: "ruling" }]];
    expect(await sentence({ certificate: events })).toMatch(/^This title was revoked on 1 June 2026\./);
  });

  test("shows the freeze that a derived asset inherits", async () => {
    const given = answers();
    given[`/v1/subjects/asset/${id}`].fields.description.sources = [{ how: "derived", asset: "as-7k2m" }];
    const freeze = { reg_order: "ro-1", regulator: river, target: "as-7k2m", inherited: true };
    given["/v1/restrictions"] = { restrictions: [{ kind: "asset", id, code: "E_FROZEN", freeze }] };
    const page = await pages.open(`#/title/${id}`, given);
    await page.locator("h1", { hasText: "This title is frozen through its source." }).waitFor();
  });

  test("shows a history that the node has altered as one that does not match its proof", async () => {
    const told = JSON.parse(recorded("right.history.json"));
    const given = {
      ...answers(),
      [`/v1/history/right/${id}/H`]: told,
      [`/v1/proofs/${told.subject}`]: recorded("right.bundle.json"),
      "/v1/policy": recorded("right.policy.txt"),
    };
    const honest = await pages.open(`#/title/${id}`, given);
    await honest.getByText("Matches its proof").waitFor();

    told.rows[1].fields.to[0].oid = harbour;
    const altered = await pages.open(`#/title/${id}`, given);
    await altered.getByRole("alert").getByText("Something on this copy does not match its proof").waitFor();
  });

  test("has no barriers, and fits a phone", async () => {
    const page = await pages.open(`#/title/${id}`, answers({ others: ["as-1"] }), { width: 390 });
    await page.getByText("River Data").first().waitFor();
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    // The QR code's first dark module follows a quiet zone of 4.
    expect(await page.locator(".title-code path").getAttribute("d")).toMatch(/^M4 4h/);
  });

  test("an id that the ledger does not know leads to the search", async () => {
    const page = await pages.open("#/title/as-1", answers());
    await page.getByRole("heading", { name: "There is no title with this id" }).waitFor();
  });
});
