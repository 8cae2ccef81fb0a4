import { createHash, createHmac } from "node:crypto";
import { readFileSync } from "node:fs";
import { recordTypes } from "circula";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { formTitle, supports } from "../src/actions/directory.ts";
import { forms } from "../src/forms/catalogue.ts";
import type { Input } from "../src/forms/model.ts";
import { readForm } from "../src/forms/read_form.ts";
import { readValues } from "../src/forms/read_values.ts";
import { formSpec } from "../src/forms/spec.ts";
import { chooseLanguage } from "../src/language.ts";
import { optionLabel } from "../src/ledger/labels/labels.ts";
import { subjectAddress } from "../src/ledger/subject_address.ts";
import { readAmount, readCount, readPercent } from "../src/numbers.ts";

vi.mock("../src/session.ts", () => ({}));
vi.stubGlobal("localStorage", {});
beforeEach(() => chooseLanguage("en"));

const by = "919900000000000018";
const other = "91990000000000002B";
const asset = "as-196ryp8nwtpp30mk04544tp6yc";
const kinds = [...forms.keys()];

describe("numbers", () => {
  test("a count can have separators and Chinese units, but no fraction", () => {
    for (const text of ["2210400", "2,210,400", "2 210 400", "2，210，400次", "221.04万", "0.022104 亿"])
      expect(readCount(text), text).toBe(2_210_400n);
    for (const text of ["", "万", "2.5", "22,10400", "1.00001万", "-1"])
      expect(readCount(text), text).toBeUndefined();
  });

  test.each([
    "1200.5",
    "1,200.50",
    "１，２００．５０",
    "1200。5",
    " 1\u202f200.50 ",
    "¥1,200.50",
    "1200.5元",
    "1,200.50\u00a0CNY",
  ])("reads %s", (text) => {
    expect(readAmount(text, "CNY")).toBe(120_050n);
  });

  test.each([
    "1,20",
    "1.200",
    "1.200,50",
    "0,120",
    "1,200 000",
    "12,0000",
    "-5",
    "1e3",
    "10²",
    "5 USD",
    "5万",
    "",
    "90000000000000.01",
  ])("refuses %s", (text) => {
    expect(readAmount(text, "CNY")).toBeUndefined();
  });

  test("refuses a comma only where it could be a decimal point", () => {
    expect(["CNY", "JPY", "KWD"].map((currency) => readAmount("1,200", currency))).toEqual([
      120_000n,
      1200n,
      undefined,
    ]);
  });

  test("reads percentages exactly", () => {
    expect(["33.3333", "１００％", "0.0001 %"].map(readPercent)).toEqual([333_333n, 1_000_000n, 1n]);
    for (const text of ["100.0001", "0.00001", "12,5"]) expect(readPercent(text)).toBeUndefined();
  });
});

describe("the catalogue", () => {
  const textsOf = (input: Input): string[] =>
    input.hidden
      ? []
      : [
          input.caption,
          input.hint ?? [],
          input.kind === "choice" ? input.choices.map((choice) => optionLabel(input.path, choice)) : [],
          input.members.flatMap(textsOf),
        ].flat();

  test.each([
    ["en", /^[A-Z\d][ -~]+$/],
    ["zh", /\p{Script=Han}/u],
  ] as const)("labels everything in %s, without jargon", (language, script) => {
    chooseLanguage(language);
    const titles = kinds.map(formTitle);
    const texts = new Set([
      ...titles,
      ...kinds.flatMap((kind) => formSpec(kind, { by }).inputs.flatMap(textsOf)),
    ]);
    expect(
      [...texts].filter(
        (text) => !script.test(text) || /_|--|FILE|\b([Pp]pm|[Oo]id|minor|home)\b/.test(text),
      ),
    ).toEqual([]);
    expect(new Set(titles).size).toBe(kinds.length);
  });

  test("takes every amount in major units, and every end as its last day", () => {
    const visible = (input: Input): Input[] =>
      input.hidden ? [] : [input, ...input.members.flatMap(visible)];
    const inputs = kinds.flatMap((kind) => formSpec(kind, { by }).inputs.flatMap(visible));
    const isEnd = /(^|[._])(to|until|after|expires|due)_s$/;
    const misread = inputs.filter((input) =>
      input.kind === "time"
        ? // The period that data covers has no effect, and is stored as entered.
          isEnd.test(input.path) && !input.exclusive && !input.path.endsWith("span_to_s")
        : input.path.endsWith("_minor") && input.kind !== "amount",
    );
    expect(misread.map(({ path }) => path)).toEqual([]);
  });

  test("has a form for every record body except those of the inbox", () => {
    const bodies = new Set([...forms.values()].map(({ body }) => body));
    expect(recordTypes.filter(({ body }) => !bodies.has(body)).map(({ name }) => name)).toEqual(["APPROVAL"]);
  });

  test("offers only forms that the chain accepts", () => {
    const active = [
      { type: 6, version: 1 },
      { type: 39, version: 1 },
    ];
    const offered = (rules: number) =>
      (["asset", "transfer", "ClockMove", "freeze", "listing describe"] as const).filter((kind) =>
        supports({ rules, active, clock: "wall" }, kind),
      );
    expect([1, 2, 3].map(offered)).toEqual([
      ["asset"],
      ["asset", "freeze"],
      ["asset", "freeze", "listing describe"],
    ]);
  });
});

describe("reading a form", () => {
  test("reports every error at its position, in the page's language", async () => {
    chooseLanguage("zh");
    const { record, errors } = await readForm(formSpec("certify issue", { by }), {
      "issue.subject": asset.replace("as", "ct"),
      "issue.valid_to_s": "2027-02-30",
      "issue.holding": [
        { oid: by, ppm: "60" },
        { oid: other, ppm: "30" },
      ],
      "issue.use": [
        { oid: by, ppm: "50" },
        { oid: by, ppm: "50" },
      ],
      "issue.operation": [{ oid: "919900000000000019" }],
    });
    expect(record).toBeUndefined();
    expect(errors).toEqual({
      "issue.subject": expect.stringContaining("完整编号（as-…"),
      "issue.valid_to_s": expect.stringContaining("完整日期"),
      "issue.holding": expect.stringContaining("份额合计为 90"),
      "issue.use.1": expect.stringContaining("重复"),
      "issue.operation.0.oid": expect.stringContaining("统一社会信用代码"),
      "issue.operation.0.ppm": "请填写此项。",
    });
  });

  test("an end date includes its day, and a start date begins at midnight", async () => {
    const { record } = await readForm(formSpec("close", { by }), {
      agreement: asset.replace("as", "ag"),
      from_s: "2027-12-01",
      to_s: "2027-12-31",
    });
    expect(record?.fields).toMatchObject({
      from: "2027-12-01T00:00:00+08:00",
      to: "2028-01-01T00:00:00+08:00",
    });
  });

  test("an asset has either a file or an API's address", async () => {
    const vectors: [string, string | null][] = JSON.parse(
      readFileSync(new URL("../../tests/vectors/api_addresses.json", import.meta.url), "utf8"),
    );
    const read = (values: object) =>
      readForm(formSpec("asset", { by }), { "description.title": "API", ...values });
    for (const [api_address, normal] of vectors) {
      const { record, errors } = await read({ api_address });
      if (!normal)
        expect(Object.values(errors), api_address).toEqual([expect.stringMatching(/address|Choose a file/)]);
      else
        expect(record?.fields, api_address).toMatchObject({
          description: { content: { digest: createHash("sha256").update(normal).digest("hex") } },
        });
    }
    const api_address = "https://api.example.com";
    expect((await read({ api_address, "description.content": "ab".repeat(32) })).record).toBeUndefined();

    const salt = "cd".repeat(32);
    const personal = { "description.personal_information": "personal", salt: new File([salt], "api.salt") };
    const digest = createHmac("sha256", Buffer.from(salt, "hex")).update(api_address).digest("hex");
    expect((await read({ api_address, ...personal })).record?.fields).toMatchObject({
      description: { content: { salted: true, digest } },
    });
  });

  test("a parameter that holds money is entered in yuan", async () => {
    const proposed = async (parameter: string) => {
      const spec = formSpec("Resolution.propose", { by });
      const { parsed } = await readValues(spec, { "propose.parameter": { parameter, after: "6000" } });
      return parsed["propose.parameter"];
    };
    expect(await proposed("two_finance_above_minor")).toMatchObject({ after: 600_000n });
    expect(await proposed("title_days_max")).toMatchObject({ after: 6000n });
  });

  test("applies the length limit of the kind", async () => {
    const errorOf = async (kind: "asset" | "title apply", length: number) =>
      (await readForm(formSpec(kind, { by }), { "description.title": "数".repeat(length) })).errors[
        "description.title"
      ];
    expect([await errorOf("asset", 66), await errorOf("title apply", 40)]).toEqual([undefined, undefined]);
    expect(await errorOf("asset", 67)).toMatch(/too long/);
    expect(await errorOf("title apply", 41)).toMatch(/too long/);
  });

  test("a caller fixes, selects and relabels fields", async () => {
    const spec = formSpec("freeze", {
      by,
      fixed: { "freeze.organisation": other },
      only: ["freeze.document", "freeze.reason"],
      labels: { "freeze.reason": "Grounds" },
    });
    expect(spec.inputs.filter(({ hidden }) => !hidden).map(({ caption }) => caption)).toEqual([
      "Document",
      "Grounds",
    ]);
    const digest = "ab".repeat(32);
    const { record } = await readForm(spec, {
      "freeze.subject": asset,
      "freeze.organisation": by,
      "freeze.reason": " Case\n7 ",
      "freeze.document": digest,
    });
    expect(record).toEqual({
      body: "RegOrder",
      fields: { freeze: { organisation: other, reason: "Case 7", document: { suite: 1, digest } } },
    });
  });
});

test.each([
  [by, `#/organisation/${by}`],
  [asset, `#/title/${asset}`],
  ["asset/0a4d8f5915e6ad618293010a426ac6f3", `#/title/${asset}`],
  ["product/pd-196ryp/2", "#/object/product/pd-196ryp/2"],
  ["gr-196ryp", "#/object/grant/gr-196ryp"],
])("the address of %s is %s", (id, address) => {
  expect(subjectAddress(id)).toBe(address);
});
