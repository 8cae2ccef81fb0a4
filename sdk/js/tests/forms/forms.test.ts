import { expect, test } from "vitest";
import {
  AgreementV2,
  bodyFromForm,
  ClockMove,
  choiceLabel,
  type FormField,
  fieldsOf,
  type JsonObject,
  type RecordKind,
  recordForm,
  recordKinds,
  recordTypes,
} from "../../src/index.ts";

const chinese = /\p{Script=Han}/u;
const zeros = "0".repeat(26);
const fieldOf = (kind: RecordKind, option: string) =>
  recordForm(kind).fields.find((field) => field.option === option);

test("every title, label, help text and choice has a Chinese version", () => {
  const texts = (field: FormField): string[] => [
    field.label.zh,
    ...(field.help ? [field.help.zh] : []),
    ...(field.kind === "choice" ? field.choices.map((choice) => choiceLabel("zh", choice)) : []),
    ...(field.kind === "group" ? fieldsOf(field.type).flatMap(texts) : []),
  ];
  const all = recordKinds()
    .map(recordForm)
    .flatMap(({ title, fields }) => [title?.zh ?? "", ...fields.flatMap(texts)]);
  expect(all.filter((text) => !chinese.test(text))).toEqual([]);
});

test("every record body has a form, from a command or from its descriptor", () => {
  const covered = recordKinds().map((kind) => recordForm(kind).body.name);
  const names = recordTypes.map(({ body }) => body.name);
  expect(names.filter((name) => !covered.includes(name))).toEqual([
    "AgreementV2",
    "Resolution",
    "ClockMove",
    "Approval",
  ]);
  const form = { body: ClockMove, fields: fieldsOf(ClockMove) };
  expect(bodyFromForm(form, { to_ms: "1970-01-02T00:00:00Z" })).toEqual({ to_ms: 86_400_000n });
  const agreement = { body: AgreementV2, fields: fieldsOf(AgreementV2) };
  expect(bodyFromForm(agreement, { register: { confidential: true } })).toMatchObject({
    register: { confidential: true },
  });
  expect(() => recordForm("toString" as RecordKind)).toThrow("unknown record kind");
});

test("a field combines its descriptor, label and option", () => {
  expect(fieldOf("refund", "--reason")).toMatchObject({
    path: "reason",
    kind: "choice",
    choices: ["agreed", "ruling", "recall", "duplicate"],
    default: "agreed",
    repeated: false,
    label: { en: "reason", zh: "理由" },
  });
  expect(fieldOf("title renew", "--through")).toMatchObject({
    kind: "time",
    exclusive: true,
    required: true,
  });
  expect(fieldOf("product", "--latency-ms")?.kind).toBe("number");
});

const refund = { event: `ev-${zeros}`, amount_minor: "1.00" };

test.each<[RecordKind, JsonObject, string]>([
  ["refund", { ...refund, event: "" }, "event: a value is required"],
  ["refund", { ...refund, event: `ct-${zeros}` }, "event: the id of"],
  ["refund", { ...refund, amount: "1" }, "amount: the form has no such field"],
  ["refund", { ...refund, amount_minor: "1.505" }, 'amount_minor: "1.505"'],
  ["refund", { ...refund, amount_minor: 100 }, "amount_minor: 100 is a number"],
  [
    "close",
    { agreement: `ag-${zeros}`, from_s: "2026-01-01", to_s: { to: "2026-01-31" } },
    "to_s: expected the last day",
  ],
  ["refund", { ...refund, reason: "whim" }, 'reason: unknown value "whim"'],
  ["refund", { ...refund, reason: ["agreed", "ruling"] }, "reason: only one value"],
  ["org exit", { "exit.oid": "@buyer" }, "exit.oid: "],
  ["payout-account withdraw", {}, "withdraw.payee: a value is required"],
  [
    "contract",
    { report: { milestones: [{ n: "1" }, { due_s: "soon" }] } },
    "report.milestones[1].due_s: expected a date",
  ],
])("%s rejects %j", (kind, values, message) => {
  expect(() => bodyFromForm(recordForm(kind), values, { currency: "CNY" })).toThrow(message);
});

test("an amount uses the form's currency, then the context's, and never a guess", () => {
  const report = { currency: "JPY", milestones: [{ amount_minor: "5" }] };
  expect(bodyFromForm(recordForm("contract"), { report }, { currency: "CNY" })).toMatchObject({
    report: { milestones: [{ amount_minor: 5n }] },
  });
  expect(() => bodyFromForm(recordForm("refund"), refund)).toThrow("requires a currency");
});
