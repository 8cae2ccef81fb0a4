// The lists from which values are picked.

import { fieldsOf, Parameters, recordTypes, type Shape, Terms, TitleTerms } from "circula";
import { basicTerms, currencyDecimals, hasOutageGrace, isOrganisationCode } from "circula/internal";
import { count, currencyName } from "../amount.ts";
import { ask } from "../api.ts";
import type { RelatedSubject, SearchAnswer } from "../api_types.ts";
import { capitalised, language, locale } from "../language.ts";
import { describeSubject, isPublicKind, type SubjectFields } from "../ledger/describe.ts";
import { fieldLabel, optionLabel, recordTypeLabel } from "../ledger/labels/labels.ts";
import { nameOf } from "../ledger/names.ts";
import { industryCodes, industryName, provinceCodes, regionName } from "../ledger/places.ts";
import { rulesInForce } from "../ledger/queries.ts";
import { isObjectId } from "../ledger/subject_address.ts";
import { homeExchange, lookUp } from "./lookup.ts";
import type { Choice, Source, Values } from "./model.ts";
import { textOf } from "./values.ts";
import { words } from "./words.ts";

export const dependenciesOf = ({ dependsOn = [] }: Source, values: Values) =>
  dependsOn.map((path) => textOf(values[path]));

const maxObjects = 100;
const maxOrganisations = 1000;
const byText = (a: Choice, b: Choice) => a[1].localeCompare(b[1], locale());
const labelled = (values: string[], label: (value: string) => string) =>
  values.map((value): Choice => [value, capitalised(label(value))]);

export const regions: Source = {
  list: () =>
    labelled(
      provinceCodes().map((code) => `${code}0000`),
      regionName,
    ),
  other: "enterCode",
};
export const industries: Source = { list: () => labelled(industryCodes(), industryName), other: "enterCode" };
export const currencies: Source = {
  list: () => labelled(Object.keys(currencyDecimals), currencyName),
  other: "enterCode",
};
export const sizeClasses: Source = {
  list: () => labelled(["100", "1000", "10000", "100000", "1000000"], count),
};

export const codes = (list: "purposes" | "categories"): Source => ({
  list: () => Object.entries(basicTerms[language()][list]).map(([code, text]) => [code, capitalised(text)]),
  other: "enterCode",
});

/** The other parameters are fixed at genesis. */
const adjustable = /^(notice|key_recovery|veto|activation|stop|two_finance)_/;

export const parameters: Source = {
  async list() {
    const terms = (await lookUp("config/terms")) ? fieldsOf(Terms) : [];
    const hasOutages = hasOutageGrace(await rulesInForce());
    return [
      ...fieldsOf(Parameters).filter(
        ({ path }) => adjustable.test(path) || (hasOutages && path === "outage_after_ms"),
      ),
      ...fieldsOf(TitleTerms),
      ...terms.filter(({ path }) => !path.endsWith("_since_s")),
    ].map((field) => [field.path, fieldLabel("parameter", field)]);
  },
};

const typesExcept = (...excluded: string[]): Source => ({
  list: () =>
    recordTypes
      .filter(({ name, version }) => version === 1 && !excluded.includes(name))
      .map(({ type, name }) => [String(type), recordTypeLabel(name)]),
});

export const stoppableTypes = typesExcept("GOVERN", "CLOCK");
export const policyTypes = typesExcept("GOVERN", "CLOCK", "KEY", "POLICY", "APPROVAL");

const inFlight = new Map<string, Promise<{ subjects: unknown[] }>>();

/** Pickers that appear together share one request. */
async function firstPage<Fields>(path: string): Promise<RelatedSubject<Fields>[]> {
  const page = inFlight.get(path) ?? ask<{ subjects: unknown[] }>(path).finally(() => inFlight.delete(path));
  inFlight.set(path, page);
  return (await page).subjects as RelatedSubject<Fields>[];
}

/** Names are not unique, so equal ones get their ids. */
const distinct = (choices: Choice[]) =>
  choices.map(
    ([id, text]): Choice => [
      id,
      choices.some((other) => other[1] === text && other[0] !== id) ? `${text} (${id.slice(0, 20)})` : text,
    ],
  );

const searchFor = (kinds: readonly string[]) => async (text: string, signal: AbortSignal) => {
  // Both kinds of title together also match voucher numbers.
  const searched = [["asset", "product"], ["listing"], ["catalogue"], ["org"]].filter((group) =>
    group.some((kind) => kinds.includes(kind)),
  );
  const query = new URLSearchParams({ q: Array.from(text).slice(0, 50).join(""), kind: searched.join() });
  const { found } = await ask<SearchAnswer>(`/v1/search?${query}`, { signal });
  return distinct(
    found
      .filter(({ kind, status }) => kinds.includes(kind) && status !== "refused")
      .map(({ id, title, name }) => [id, [...new Set([title, name])].filter(Boolean).join(" · ") || id]),
  );
};

const tradingKinds = ["provider", "buyer", "merchant"];
const isTrader = ({ kinds = [] }: Shape<"OrgState">) =>
  kinds.some((kind) => tradingKinds.includes(kind)) &&
  !kinds.includes("department") &&
  !kinds.includes("exchange");

/** Buyers and sellers come first. Those that no exchange admitted are always included. */
export const organisations = (role?: string, includesMembersOf = (_exchange: string) => true): Source => ({
  async list() {
    const all = await firstPage<Shape<"OrgState">>(
      `/v1/subjects?prefix=org/&view=1&limit=${maxOrganisations}`,
    );
    const eligible = all
      .filter(({ fields }) => !fields.admitted_by || includesMembersOf(fields.admitted_by))
      .filter(({ fields }) => !role || fields.kinds?.some((kind) => kind === role));
    const choices = distinct(eligible.map(({ id, fields }) => [id, fields.profile?.name ?? id])).sort(byText);
    if (role) return choices;
    const traders = new Set(eligible.filter(({ fields }) => isTrader(fields)).map(({ id }) => id));
    return choices
      .sort(([a], [b]) => Number(traders.has(b)) - Number(traders.has(a)))
      .map(([id, name]) => [id, name, traders.has(id) ? words().traders : words().otherOrganisations]);
  },
  other: "search",
  filter: "filterOrganisations",
  search: searchFor(["org"]),
  describe: async (oid) => (isOrganisationCode(oid) ? nameOf(`org/${oid}`) : undefined),
});

/** The author's home exchange and those that keep its balances or, if there are none, all exchanges. */
export const ownExchanges: Source = {
  ...organisations("exchange"),
  async list(by) {
    const [all, home, accounts] = await Promise.all([
      organisations("exchange").list(by, []),
      homeExchange(by),
      firstPage(`/v1/related?to=org/${by}&kind=account&limit=${maxOrganisations}`),
    ]);
    const own = all.filter(
      ([oid]) => oid === home || accounts.some(({ subject }) => subject.includes(`/${by}@${oid}/`)),
    );
    return own.length > 0 ? own : all;
  },
};

/** The author's open objects come first, then its other objects, then public ones. */
export function objects(...kinds: string[]): Source {
  const isSearchable = kinds.some((kind) => ["asset", "product", "listing", "catalogue"].includes(kind));
  return {
    async list(by) {
      const related = `/v1/related?to=org/${by}&kind=${kinds}`;
      const paths = [
        `${related}&open=1`,
        related,
        ...kinds.filter(isPublicKind).map((kind) => `/v1/subjects?prefix=${kind}/&view=1`),
      ];
      const pages = await Promise.all(
        paths.map((path) => firstPage<SubjectFields>(`${path}&limit=${maxObjects}`)),
      );
      // Each kind gets its turn, so that the limit cannot exclude one.
      const [open = [], own = [], ...others] = pages;
      const inTurn = others
        .flatMap((page) => page.map((one, at) => ({ one, at })))
        .sort((a, b) => a.at - b.at);
      const found = new Map(
        [...open, ...own, ...inTurn.map(({ one }) => one).filter(({ fields }) => fields.status !== "refused")]
          .filter(({ id }) => !id.includes("/"))
          .map(({ id, fields }) => [id, fields]),
      );
      return distinct(
        await Promise.all(
          [...found]
            .slice(0, maxObjects)
            .map(async ([id, fields]): Promise<Choice> => [id, (await describeSubject(fields, by)) || id]),
        ),
      );
    },
    ...(isSearchable ? { other: "search", search: searchFor(kinds) } : { other: "enterId" }),
    describe: async (id) => (isObjectId(id) ? describeSubject((await lookUp(id)) ?? {}) : undefined),
  };
}

export const ownKeys: Source = {
  async list(by) {
    const keys = await firstPage<Shape<"KeyState">>(`/v1/related?to=org/${by}&kind=key&limit=${maxObjects}`);
    return keys
      .filter(({ fields }) => !Number(fields.revoked_at_s))
      .map(({ id, fields }) => [id, `${optionLabel("usage", fields.usage ?? "")} · ${id.slice(0, 12)}…`]);
  },
  other: "enterOther",
};

export const nodes: Source = {
  async list() {
    const { members = [] } = (await lookUp<Shape<"Configuration">>("config/voters")) ?? {};
    return Promise.all(
      members.map(
        async ({ node_id, role = "", oid }): Promise<Choice> => [
          String(node_id),
          `${optionLabel("role", role)} ${node_id} · ${(await nameOf(`org/${oid}`)) ?? oid}`,
        ],
      ),
    );
  },
};

/** Registered payout accounts, by their digests. */
export const payoutAccounts = (operation: string): Source => ({
  dependsOn: ["payee", "exchange", "currency"].map((name) => `${operation}.${name}`),
  async list(by, [payee, exchange, currency]) {
    const owner = payee || by;
    if (!isOrganisationCode(owner)) return [];
    const venue = exchange || (await homeExchange(owner));
    if (!venue) return [];
    const key = `payout_accounts/${owner}@${venue}/${currency || "CNY"}`;
    const { accounts = [] } = (await lookUp<Shape<"PayoutAccountsState">>(key)) ?? {};
    return accounts.map(({ account, bank_name, last_four }) => [
      account?.digest ?? "",
      `${bank_name} ${last_four}`,
    ]);
  },
});
