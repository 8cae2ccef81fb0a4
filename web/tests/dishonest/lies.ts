// Enumerates the ways to falsify the responses that a client received.
import { readFileSync } from "node:fs";
import type { Exchange, Reply, Tamper } from "./proxy.ts";
import type { Moment } from "./world.ts";

export interface Lie {
  /** Stable between runs. Lies with one name are interchangeable, so only the first is told. */
  readonly name: string;
  readonly tamper: Tamper;
  /** It alters a part of a response, instead of replacing it. */
  readonly isPartial?: boolean;
  /** Lies of one batch alter different fields of a response without a proof, and can be told together. */
  readonly batch?: string | undefined;
  /** Which clients read this part with the same code, so that one of them stands for all. */
  readonly sharedBy: "kind" | "family" | "name";
}

export type Recordings = Readonly<Record<Moment, readonly Exchange[]>>;

const openApi = readFileSync(new URL("../../../sdk/js/openapi.json", import.meta.url), "utf8");
const templates = Object.keys(JSON.parse(openApi).paths).map((template) => ({
  template,
  pattern: new RegExp(`^${template.replace(/\{\w+\}/g, ".*")}$`),
}));
const enumerations = [...openApi.matchAll(/"enum": ?(\[[^\]]*\])/g)].map(([, list = ""]): unknown[] =>
  JSON.parse(list),
);

const routes = new Map<string, string>();

/** The method and the template in the OpenAPI document. Throws if the document lacks the route. */
export function routeOf(target: string): string {
  const [method, path = ""] = target.split(/[ ?]/);
  const template = routes.get(path) ?? templates.findLast(({ pattern }) => pattern.test(path))?.template;
  if (!template) throw new Error(`${target} is not in the OpenAPI document`);
  routes.set(path, template);
  return `${method} ${template}`;
}

const isSession = (target: string) => target.includes(" /v1/session");

function recorded(traffic: readonly Exchange[], target: string): Reply | undefined {
  if (isSession(target)) return undefined;
  return traffic.find((exchange) => exchange.target === target)?.reply;
}

const sameRoute = (traffic: readonly Exchange[], target: string) =>
  isSession(target) ? [] : traffic.filter((other) => routeOf(other.target) === routeOf(target));

/** Plays a node that is still at the recorded moment. */
export const replaying =
  (traffic: readonly Exchange[]): Tamper =>
  ({ target, reply }) =>
    recorded(traffic, target) ?? reply;

type Path = readonly (string | number)[];

function jsonOf({ body }: Reply): unknown {
  try {
    return JSON.parse(body.toString());
  } catch {
    return undefined;
  }
}

const isContainer = (value: unknown): value is Record<string | number, unknown> =>
  typeof value === "object" && value !== null;

const valueAt = (json: unknown, path: Path) =>
  path.reduce((value, step) => (isContainer(value) ? value[step] : undefined), json);

function* pathsIn(value: unknown, path: Path = []): Generator<Path> {
  if (path.length > 0) yield path;
  if (!isContainer(value)) return;
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(value);
  const visited = Array.isArray(value) ? steps.filter((_, at) => at === 0 || at === steps.length - 1) : steps;
  for (const step of visited) yield* pathsIn(value[step], [...path, step]);
}

/** Replaces the value at `path`, or removes it if `replacement` is undefined. */
function edited(reply: Reply, path: Path, replacement?: unknown): Reply {
  const json = jsonOf(reply);
  const parent = valueAt(json, path.slice(0, -1));
  const step = path.at(-1) ?? "";
  if (!isContainer(parent)) return reply;
  if (Array.isArray(parent) && replacement === undefined) parent.splice(Number(step), 1);
  else parent[step] = replacement;
  return { ...reply, body: Buffer.from(`${JSON.stringify(json, null, 2)}\n`) };
}

/** A different value that the client is likely to parse: preferably one that the field has in another response. */
function falsified(value: unknown, seen: readonly unknown[]): unknown {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return value + 1;
  if (Array.isArray(value)) return value.length > 1 ? [] : undefined;
  // A changed address would send the client to another host.
  if (typeof value !== "string" || value.includes("://")) return undefined;
  if (/^-?\d{1,17}$/.test(value)) return String(BigInt(value) * 2n + 1n);
  const others = [...seen, ...(enumerations.find((list) => list.includes(value)) ?? [])];
  const other = others.find((one) => typeof one === "string" && one !== value && !one.includes("://"));
  if (other !== undefined) return other;
  if (/^\d{4}-\d\d-\d\d/.test(value)) return `${Number(value.slice(0, 4)) - 1}${value.slice(4)}`;
  const middle = value.length >> 1;
  return value.slice(0, middle) + (value[middle] === "1" ? "2" : "1") + value.slice(middle + 1);
}

const refusal = (status: number, code: string) => (reply: Reply) => ({
  status,
  headers: { ...reply.headers, "content-type": "application/problem+json" },
  body: Buffer.from(
    JSON.stringify({ status, code, title: code, detail: code, remedy: "", retryable: false }),
  ),
});

type Edit = readonly [name: string, edit: (reply: Reply) => Reply, batch?: string];

/** Lies about the whole response. */
function* substitutions({ target, reply }: Exchange, recordings: Recordings): Generator<Edit> {
  yield ["not found", refusal(404, "E_NOT_FOUND")];
  yield ["forbidden", refusal(403, "E_NOT_PARTY")];
  const differs = (other?: Reply): other is Reply => !!other && !other.body.equals(reply.body);
  for (const moment of ["earlier", "fork"] as const) {
    const old = recorded(recordings[moment], target);
    if (differs(old)) yield [`replay ${moment}`, () => old];
  }
  const others = sameRoute(recordings.now, target).filter((other) => differs(other.reply));
  for (const isSamePath of [true, false]) {
    const other = others.find(
      (one) => one.target !== target && (one.target.split("?")[0] === target.split("?")[0]) === isSamePath,
    );
    if (other) yield [`answer another ${isSamePath ? "query" : "path"}`, () => other.reply];
  }
}

/** Lies about a part of the response. */
function* alterations({ target, reply }: Exchange, recordings: Recordings): Generator<Edit> {
  // Clients act only on the code of a refusal, which the substitutions change.
  if (reply.status >= 400) return;
  const json = jsonOf(reply);
  if (!isContainer(json)) {
    const middle = reply.body.length >> 1;
    const flipped = Buffer.from(reply.body.map((byte, at) => (at === middle ? byte ^ 1 : byte)));
    yield ["flip a bit", (one) => ({ ...one, body: flipped })];
    yield ["truncate", (one) => ({ ...one, body: one.body.subarray(0, middle) })];
    return;
  }
  const alike = Object.values(recordings)
    .flatMap((traffic) => sameRoute(traffic, target).slice(0, 8))
    .map((other) => jsonOf(other.reply));
  for (const path of pathsIn(json)) {
    const field = path.map((step) => (typeof step === "string" ? step : step ? "last" : "first")).join(".");
    yield [`drop ${field}`, (one) => edited(one, path), `drop ${path.length}`];
    const seen = alike.map((other) => valueAt(other, path));
    const value = falsified(valueAt(json, path), seen);
    if (value !== undefined)
      yield [`change ${field}`, (one) => edited(one, path, value), `change ${path.length}`];
  }
}

export function* liesAbout(traffic: readonly Exchange[], recordings: Recordings): Generator<Lie> {
  const questions = [...new Map(traffic.map((exchange) => [exchange.target, exchange]))];
  for (const [question, exchange] of questions) {
    const route = routeOf(question);
    const lie = (place: string, sharedBy: Lie["sharedBy"], [name, edit, batch]: Edit): Lie => ({
      sharedBy: /v1\/(session|status|nodes|whoami|proofs\/\*)/.test(place) ? "kind" : sharedBy,
      name: `${place}: ${name}`,
      batch: batch && !/proofs|receipt/.test(route) ? `${question} ${batch}` : undefined,
      tamper: ({ target, reply }) => (target === question ? edit(reply) : reply),
    });
    const peers = questions.map(([other]) => other).filter((other) => routeOf(other) === route);
    const nth = peers.indexOf(question);
    // As with rows, the first and the last response of a route stand for the others.
    if (nth > 0 && nth < peers.length - 1) continue;
    for (const edit of substitutions(exchange, recordings))
      yield lie(`${route} ${nth ? "last" : "first"}`, "name", edit);
    // One verifier reads the bundles of every kind.
    const format = route.replace(/(?<=proofs\/).*/, "*");
    for (const edit of alterations(exchange, recordings))
      yield { ...lie(format, "family", edit), isPartial: true };
  }
  const headers = traffic.flatMap(({ reply }) => Object.keys(reply.headers));
  for (const header of new Set(headers.filter((name) => name.startsWith("ledger-")))) {
    for (const action of ["drop", "change"]) {
      const tamper: Tamper = ({ reply }) => {
        const { [header]: value, ...others } = reply.headers;
        const changed = action === "change" && falsified(value, []);
        return { ...reply, headers: changed ? { ...others, [header]: String(changed) } : others };
      };
      yield { name: `every response: ${action} ${header}`, tamper, sharedBy: "kind" };
    }
  }
}
