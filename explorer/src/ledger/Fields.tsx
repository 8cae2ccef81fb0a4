import {
  fieldWord,
  isExclusiveEnd,
  isOrganisationCode,
  type JsonObject,
  type MessageType,
  parseObjectId,
  termWord,
  toHex,
  toView,
} from "circula";
import type { ComponentChildren } from "preact";
import { money, share } from "../amount.ts";
import { Id } from "../components/Id.tsx";
import { Quoted } from "../components/Quoted.tsx";
import { language } from "../language.ts";
import { endInstant, moment } from "../time.ts";
import { type KnownNames, Named } from "./Named.tsx";
import { words } from "./words.ts";

interface Props {
  readonly type: MessageType<object>;
  readonly fields: object;
  readonly names: KnownNames;
  /** Of the amounts; the message's own, where it names one. */
  readonly currency?: string | undefined;
}

type Field = MessageType<object>["fields"][number];

/**
 * Every field of a message, decoded from its bytes: amounts with their currency, names before ids, and what somebody
 * wrote in quotes.
 */
export function Fields({ type, fields, names, currency: outer }: Props) {
  const values = fields as Record<string, unknown>;
  const view = toView(type, fields);
  const { currency: own } = values;
  const currency = typeof own === "string" && own ? own : outer;
  const shown = type.fields.filter(({ name }) => Object.hasOwn(view, name));
  return (
    <dl class="facts">
      {shown.map((field) => (
        <div key={field.name}>
          <dt>{labelOf(field, view)}</dt>
          <dd>{contentOf(field, view, values[field.name], { names, currency })}</dd>
        </div>
      ))}
    </dl>
  );
}

const labelOf = ({ name }: Field, view: JsonObject) =>
  fieldWord(language(), isTime(name, view) ? bare(name) : name.replace(/_(minor|ppm)$/, ""));

/** A point in time stands beside its number, without the unit in its name. */
const bare = (name: string) => name.replace(/_m?s$/, "");
const isTime = (name: string, view: JsonObject) => bare(name) !== name && Object.hasOwn(view, bare(name));

interface Context {
  readonly names: KnownNames;
  readonly currency: string | undefined;
}

function contentOf(field: Field, view: JsonObject, value: unknown, context: Context): ComponentChildren {
  if (!field.repeated) return oneOf(field, view, view[field.name], value, context);
  const texts = view[field.name] as unknown[];
  return (
    <ol>
      {(value as unknown[]).map((element, at) => (
        <li>{oneOf(field, view, texts[at], element, context)}</li>
      ))}
    </ol>
  );
}

function oneOf(
  field: Field,
  view: JsonObject,
  shown: unknown,
  value: unknown,
  context: Context,
): ComponentChildren {
  const { names, currency } = context;
  const text = String(shown);
  switch (field.type) {
    case "message":
      return <Fields type={field.of()} fields={value as object} names={names} currency={currency} />;
    case "bool":
      return value ? words().yes : words().no;
    case "enum":
      return termWord(language(), text);
    case "string":
      if (field.name === "currency" && /^[A-Z]{3}$/.test(text)) return text;
      return isOrganisationCode(text) ? <Named id={text} names={names} /> : <Quoted text={text} />;
    case "bytes":
      return <Bytes text={text} names={names} />;
    default:
      if (field.name.endsWith("ppm")) return share(text);
      if (field.name.endsWith("_minor") && currency) return money(text, currency);
      if (field.repeated || !isTime(field.name, view)) return text;
      if (field.name.endsWith("_ms")) return moment(text);
      return (isExclusiveEnd(bare(field.name)) ? endInstant : moment)(Number(text) * 1000);
  }
}

function Bytes({ text, names }: { text: string; names: KnownNames }) {
  if (!/^[a-z]{2}-[0-9a-z]{26}$/.test(text)) return <Id value={text} />;
  const id = toHex(parseObjectId(text).id);
  return <Named id={id} text={text} names={names} />;
}
