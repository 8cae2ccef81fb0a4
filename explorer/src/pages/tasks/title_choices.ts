import type { Shape } from "circula";
import { afterDay, type Choice, digested } from "./choice.ts";
import type { Task } from "./task.ts";

const wholePpm = 1_000_000;

/** What registrars, applicants and holders answer. */
export function titleChoices({ id, next: { action }, about }: Task): Choice[] {
  const reason = { name: "reason", kind: "text" } as const;
  switch (action) {
    case "answer_request":
      return [
        {
          name: "sign_request",
          record: () => ({ body: "TitleDecision", fields: { answer: { title_request: id } } }),
        },
        {
          name: "refuse",
          asks: [reason],
          record: ({ reason = "" }) => ({
            body: "TitleDecision",
            fields: { answer: { title_request: id, refused: true, reason } },
          }),
        },
      ];
    case "decide_objection":
    case "decide_instead":
      return [
        {
          name: "reject_objection",
          asks: [reason],
          record: ({ reason = "" }) => ({
            body: "Objection",
            fields: { resolve: { objection: id, upheld: false, reason } },
          }),
        },
        {
          name: "uphold",
          asks: [reason, { name: "ruling", kind: "file" }],
          record: ({ reason = "", ruling }) => ({
            body: "Objection",
            fields: { resolve: { objection: id, upheld: true, reason, document: digested(ruling) } },
          }),
        },
      ];
    case "reply_objection":
      return [
        {
          name: "reply",
          asks: [{ name: "note", kind: "text" }],
          record: ({ note = "" }) => ({ body: "Objection", fields: { reply: { objection: id, note } } }),
        },
      ];
    case "accept_application":
      return [
        {
          name: "accept_application",
          record: () => ({ body: "TitleDecision", fields: { accept: { subject: id } } }),
        },
        refusal(id),
      ];
    case "examine":
      return [
        { name: "publish", record: () => ({ body: "TitleDecision", fields: { notice: { subject: id } } }) },
        refusal(id),
      ];
    case "issue":
      return about.kind === "title" ? [...issue(id, about.applicants, about.rights), refusal(id)] : [];
    default:
      return [];
  }
}

const refusal = (subject: string): Choice => ({
  name: "refuse",
  asks: [
    { name: "refusal", kind: "refusal", initial: "description" },
    { name: "reason", kind: "text" },
  ],
  record: ({ refusal, reason = "" }) => ({
    body: "Certify",
    fields: { refuse: { subject, reason: refusal as Shape<"RefusalReason">, note: reason } },
  }),
});

/** To one applicant. What shares several have is for the registrar to say, on the command line. */
function issue(subject: string, applicants: readonly string[], rights: readonly string[]): Choice[] {
  const [oid, ...others] = applicants;
  if (!oid || others.length > 0) return [];
  const holders = Object.fromEntries(rights.map((right) => [right, [{ oid, ppm: wholePpm }]]));
  return [
    {
      name: "issue",
      asks: [{ name: "validUntil", kind: "day" }],
      record: ({ validUntil }) => ({
        body: "TitleDecision",
        fields: { issue: { issue: { subject, valid_to_s: afterDay(validUntil), ...holders } } },
      }),
    },
  ];
}
