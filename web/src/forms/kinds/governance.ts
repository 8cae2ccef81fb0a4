import { fieldsOf, Invite, type JsonObject, Member, ParameterChange, type Shape } from "circula";
import { decode, fromBase64, toView } from "circula/internal";
import { orUndefined } from "../../or_undefined.ts";
import { dayMs, isoDay } from "../../time.ts";
import { inputOf } from "../inputs.ts";
import { lookUp } from "../lookup.ts";
import type { Input, Values } from "../model.ts";
import { textOf } from "../values.ts";
import { words } from "../words.ts";
import { type Adapter, type Adapters, computed } from "./completion.ts";

function guestIn(invitation: string): Member | undefined {
  return orUndefined(
    () => decode(Invite, fromBase64(JSON.parse(invitation).invite) ?? new Uint8Array()).guest,
  );
}

/** A new node is a learner, unless it replaces a voter. */
const invitedNode: Adapter = {
  inputs: () => ({
    add: computed,
    invitation: { caption: words().invitation, file: "text", required: true },
  }),
  async complete(body) {
    const guest = guestIn(body.text("invitation")) ?? body.refuse("invitation", words().badInvitation);
    const { members = [] } = (await lookUp<Shape<"Configuration">>("config/voters")) ?? {};
    const leaving = members.find(({ node_id }) => body.text("remove").split(",").includes(String(node_id)));
    body.set("add", [{ ...toView(Member, guest), role: leaving?.role ?? "learner" }]);
  },
};

/** A proposal states the value that it replaces, so that the ledger can detect a concurrent change. */
const replacedValues: Readonly<Record<string, (change: JsonObject) => Promise<object>>> = {
  async standing({ oid }) {
    const { kinds, profile, registrar_code } = (await lookUp<Shape<"OrgState">>(`org/${oid}`)) ?? {};
    return { before: { kinds, region: profile?.region, industry: profile?.industry, registrar_code } };
  },
  bank: async ({ exchange, currency }) => ({
    before: (await lookUp<Shape<"BankState">>(`bank/${exchange}/${currency}`))?.bank,
  }),
  async calendar({ year }) {
    const { holidays, workdays } = (await lookUp<Shape<"Parameters">>("config/parameters")) ?? {};
    const inYear = (days: readonly number[] = []) =>
      days.map((day) => isoDay(day * dayMs)).filter((date) => date.startsWith(`${year}-`));
    return { before: { holidays: inYear(holidays), workdays: inYear(workdays) } };
  },
  async parameter({ parameter }) {
    const current: JsonObject = {
      outage_after_ms: "1800000", // the default is not stored
      ...(await lookUp<JsonObject>("config/parameters")),
      ...(await lookUp<JsonObject>("config/title_terms")),
      ...(await lookUp<JsonObject>("config/terms")),
    };
    const before = current[String(parameter)];
    return { before: typeof before === "boolean" ? Number(before) : before };
  },
  async stop({ type }) {
    const { stops } = (await lookUp<Shape<"Stops">>("config/stops")) ?? {};
    return { before_ms: BigInt(stops?.find((stop) => stop.type === Number(type))?.until_ms ?? 0) };
  },
};

/** The values of a parameter that holds money are entered as amounts, and all others as numbers. */
function parameterInputs(): Input[] {
  const isMoney = ({ parameter }: Values) => textOf(parameter).endsWith("_minor");
  return fieldsOf(ParameterChange).flatMap((field): Input[] => {
    const input = inputOf("Resolution.propose.parameter", field);
    if (input.kind !== "number") return [input];
    return [
      { ...input, when: (values) => !isMoney(values) },
      { ...input, kind: "amount", allowsZero: true, when: isMoney },
    ];
  });
}

export const governanceAdapters: Adapters = {
  "node add": invitedNode,
  "node replace": invitedNode,
  "Resolution.propose": {
    inputs: () => ({ parameter: { members: parameterInputs() } }),
    async complete(body) {
      for (const [topic, replaced] of Object.entries(replacedValues))
        for (const change of body.rows(topic)) body.set(topic, { ...(await replaced(change)), ...change });
    },
  },
};
