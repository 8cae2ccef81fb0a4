import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { changesIn } from "../../src/documents/changes.ts";
import { readDocument } from "../../src/documents/parts.ts";
import { visibleText } from "../../src/documents/visible_text.ts";
import { makeDocument, verify } from "../../src/index.ts";

const vector = (name: string) =>
  readFileSync(new URL(`../../../../tests/vectors/documents/${name}`, import.meta.url), "utf8");
const policy = vector("policy.txt");
const pages = ["account", "certificate", "income", "product", "record", "right"].flatMap((name) =>
  ["en", "zh"].map((language) => `${name}.${language}.html`),
);

test.each([...pages, "nothing.en.html"])(
  "%s, which the program has made, says what its proofs show",
  (name) => {
    const found = verify(vector(name), policy);
    expect(found.kind === "document" ? found.changes : found.kind).toBeUndefined();
    expect(found).toMatchObject({ kind: "document", verified: true, contradicts: false });
  },
);

const version2 = [
  "asset.en",
  "early.en",
  "future.en",
  "height.zh",
  "june.en",
  "last-day.en",
  "nothing.en",
  "partial.en",
];

test.each([...version2.map((name) => `${name}.v2.html`), "income.en.html"])(
  "%s is verified and rendered as the command line does",
  (name) => {
    const page = vector(name);
    expect(verify(page, policy).verified).toBe(true);
    const { proofs = [], details = "", language = "en" } = readDocument(page) ?? {};
    expect(makeDocument(proofs, details, policy, language)).toBe(page);
  },
);

test("a dated proof cannot be moved past a change of holders", () => {
  const [proof = ""] = readDocument(vector("june.en.v2.html"))?.proofs ?? [];
  const ms = (day: string) => `"to_ms": "${Date.parse(`${day}T00:00:00+08:00`)}"`;
  const moved = proof
    .replace(ms("2023-06-11"), ms("2023-06-10"))
    .replace("before 2023-06-11", "before 2023-06-10");
  expect(verify(moved, policy).steps.at(-1)).toMatchObject({ name: "range", ok: false });
  expect(() => makeDocument([moved], "", policy, "en")).toThrow("not a verified bundle");
});

test("an audit report with turnover is rendered as the command line does", () => {
  const [page, trusted] = [vector("turnover.zh.v6.html"), vector("turnover.policy.txt")];
  expect(verify(page, trusted)).toMatchObject({ kind: "document", verified: true });
  expect(verify(page.replace("882,000.00", "0.00"), trusted)).toMatchObject({ reason: "changed" });
});

test("of an audit the checkpoint is proven, and the report is what the page says", () => {
  const page = vector("audit.en.html");
  const found = verify(page, vector("audit.policy.txt"));
  expect(found).toMatchObject({ kind: "document", verified: true, steps: [{ name: "checkpoint" }, {}] });
  const better = page.replace(/<td>(\d+)<\/td><\/tr>\n<tr class="total">/, (row) =>
    row.replace(/\d+/, "9999"),
  );
  expect(verify(better, vector("audit.policy.txt"))).toMatchObject({ reason: "changed" });
});

test("a page that somebody changed is told by the passages, and accuses nobody", () => {
  const page = vector("income.en.html");
  const [amount = ""] = /[\d,]+\.\d\d CNY/.exec(page) ?? [];
  const found = verify(page.replace(`<b>${amount}</b>`, "<b>9.00 CNY</b>"), policy);
  expect(found).toMatchObject({
    verified: false,
    contradicts: false,
    reason: "changed",
    changes: [{ said: "9.00 CNY", shown: amount }],
  });
  const hidden = page.replace("</style>", "b { display: none }\n</style>");
  expect(verify(hidden, policy)).toMatchObject({ reason: "changed" });
});

test("a damaged page is told from a changed one, and both from one whose proof was altered", () => {
  const page = vector("income.en.html");
  expect(verify(page.slice(0, -4000), policy)).toMatchObject({ reason: "damaged", contradicts: false });
  expect(verify(page.replaceAll("\n", "\r\n"), policy)).toMatchObject({ reason: "line_ends" });
  const [, proof = ""] = /\nproof (.*)/.exec(page) ?? [];
  const text = Buffer.from(proof, "base64").toString();
  const [, value = ""] = /"value": "(.{20})/.exec(text) ?? [];
  const altered = text.replace(
    value,
    value.replace(/.$/, (last) => (last === "A" ? "B" : "A")),
  );
  const forged = page.replace(proof, Buffer.from(altered).toString("base64"));
  expect(verify(forged, policy)).toMatchObject({ reason: "contradiction", contradicts: true });
  expect(verify(page, vector("../proofs/policy.txt"))).toMatchObject({
    reason: "policy",
    contradicts: false,
  });
});

test("names show what nobody sees, as the program writes them", () => {
  for (const { name, shown } of JSON.parse(vector("names.json")) as { name: string; shown: string }[])
    expect(visibleText(name)).toBe(shown);
});

test("changed passages are paired while nothing was added or taken out", () => {
  expect(changesIn("<p>a</p><p>b</p><p>c</p>", "<p>x</p><p>b</p><p>y</p>")).toEqual([
    { said: "a", shown: "x" },
    { said: "c", shown: "y" },
  ]);
  expect(changesIn("<p>a</p><p>more</p>", "<p>a</p>")).toEqual([{ said: "more", shown: "" }]);
});
