import { expect, test, vi } from "vitest";
import { upload, uploadName } from "../src/documents/transfer.ts";
import { forms } from "../src/forms/catalogue.ts";
import type { Input } from "../src/forms/model.ts";
import { formSpec } from "../src/forms/spec.ts";
import { inProportion } from "../src/ledger/deal/schedule.ts";
import { askPortal, type Portal } from "../src/portal/client.ts";

vi.mock("../src/portal/client.ts");
vi.stubGlobal("localStorage", { "circula-language": "en" });

const flat = (inputs: readonly Input[]): Input[] =>
  inputs.flatMap((input) => [input, ...flat(input.members)]);
const inputs = [...forms.keys()].flatMap((kind) =>
  flat(formSpec(kind, { by: "" }).inputs).map((input) => ({
    ...input,
    form: kind,
    name: input.path.split(".").at(-1),
  })),
);

test("no form uploads data, a log, contact details, an invitation or a salt", () => {
  const kept = inputs.filter(({ kind, file, audience }) => (kind === "digest" || file) && !audience);
  expect([...new Set(kept.map(({ name }) => name))].sort()).toEqual([
    "contact",
    "content",
    "invitation",
    "log",
    "salt",
  ]);
  expect(inputs.filter(({ audience, kind }) => audience && kind !== "digest")).toEqual([]);
});

test.each([
  ["contract sign", "text", "forum"],
  ["dispute open", "evidence", "forum"],
  ["attest valuation", "document", "parties"],
  ["seize", "document", "parties"],
  ["recall", "document", "restricted"],
  ["objection open", "evidence", "restricted"],
  ["title apply", "evidence", "restricted"],
  ["org update", "licence", "restricted"],
  ["product", "process", "restricted"],
  ["product", "schema", "anybody"],
  ["listing list", "offer", "anybody"],
  ["attest quality", "document", "anybody"],
])("in %s, the default audience of %s is %s", (form, name, audience) => {
  expect(inputs.find((input) => input.form === form && input.name === name)?.audience).toBe(audience);
});

test("a file name is made acceptable to the portal, and keeps its extension", () => {
  expect(uploadName(".a/b\n.txt")).toBe("_a_b_.txt");
  expect(uploadName(`${"合".repeat(100)}.pdf`)).toBe(`${"合".repeat(65)}.pdf`);
});

const pem = (label: string) => `密钥备份\r\n-----BEGIN ${label}-----\r\nAAAA\r\n-----END ${label}-----\r\n`;
const encodings = {
  "UTF-8": (text: string) => Buffer.from(text),
  "UTF-8 with a byte-order mark": (text: string) => Buffer.from(`\ufeff${text}`),
  "UTF-16LE": (text: string) => Buffer.from(`\ufeff${text}`, "utf16le"),
  "UTF-16BE": (text: string) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
};

test.each(Object.entries(encodings))("a private key in %s is never uploaded", async (_, encode) => {
  const send = (label: string) =>
    upload({ document_bytes: 1000 } as Portal, {
      file: new File([encode(pem(label))], "scan.pdf"),
      audience: "parties",
    });
  vi.mocked(askPortal).mockClear();
  for (const label of ["PRIVATE KEY", "ENCRYPTED PRIVATE KEY", "RSA PRIVATE KEY"])
    await expect(send(label)).rejects.toMatchObject({
      problem: { title: expect.stringContaining("scan.pdf contains a private key") },
    });
  expect(askPortal).not.toHaveBeenCalled();
  await send("PUBLIC KEY");
  expect(askPortal).toHaveBeenCalledOnce();
});

test("a total is divided among milestones without a remainder or an amount of 0", () => {
  expect(inProportion(100_000n, [100n, 100n, 100n])).toEqual([33_333n, 33_333n, 33_334n]);
  expect(inProportion(500n, [1n, 999n])).toEqual([1n, 499n]);
});

test("a name and a salt are sent as headers, which proxies do not log", async () => {
  const chosen = { file: new File(["x"], "名 单+1.pdf"), audience: "restricted", salt: "ab" } as const;
  await upload({ document_bytes: 1 } as Portal, chosen);
  const [, path, options] = vi.mocked(askPortal).mock.lastCall ?? [];
  expect(path).toBe("/v1/documents?restricted=1");
  expect(options?.headers).toEqual({
    "Circula-File-Name": "%E5%90%8D%20%E5%8D%95%2B1.pdf",
    "Circula-Salt": "ab",
  });
});
