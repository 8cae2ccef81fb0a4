import {
  type FieldDefinition,
  fieldsOf,
  isOrganisationCode,
  type JsonObject,
  type MessageType,
  parseObjectId,
  toHex,
  toView,
} from "circula";
import type { ComponentChildren } from "preact";
import { money, share } from "../amount.ts";
import { Id } from "../components/Id.tsx";
import { UserText } from "../components/UserText.tsx";
import { language } from "../language.ts";
import { endInstant, moment } from "../time.ts";
import { CodeLabel } from "./CodeLabel.tsx";
import { type KnownNames, Named } from "./Named.tsx";
import { choiceWord, words } from "./words.ts";

interface Props {
  readonly type: MessageType<object>;
  readonly fields: object;
  readonly names: KnownNames;
  /** Of the amounts; the message's own, where it names one. */
  readonly currency?: string | undefined;
}

/**
 * Every field of a message, decoded from its bytes: amounts with their currency, names before ids, and what somebody
 * wrote in quotes.
 */
export function Fields({ type, fields, names, currency: outer }: Props) {
  const values = fields as Record<string, unknown>;
  const view = toView(type, fields);
  const { currency: own } = values;
  const currency = typeof own === "string" && own ? own : outer;
  const shown = fieldsOf(type).filter(({ path }) => Object.hasOwn(view, path));
  return (
    <dl class="facts">
      {shown.map((field) => (
        <div key={field.path}>
          <dt>{field.label[language()]}</dt>
          <dd>{contentOf(field, view, values[field.path], { names, currency })}</dd>
        </div>
      ))}
    </dl>
  );
}

interface Context {
  readonly names: KnownNames;
  readonly currency: string | undefined;
}

function contentOf(
  field: FieldDefinition,
  view: JsonObject,
  value: unknown,
  context: Context,
): ComponentChildren {
  if (!field.repeated) return oneOf(field, view, view[field.path], value, context);
  const texts = view[field.path] as unknown[];
  return (
    <ol>
      {(value as unknown[]).map((element, at) => (
        <li>{oneOf(field, view, texts[at], element, context)}</li>
      ))}
    </ol>
  );
}

function oneOf(
  field: FieldDefinition,
  view: JsonObject,
  shown: unknown,
  value: unknown,
  context: Context,
): ComponentChildren {
  const { names, currency } = context;
  const text = String(shown);
  switch (field.kind) {
    case "group":
    case "digest":
      return <Fields type={field.type} fields={value as object} names={names} currency={currency} />;
    case "flag":
      return value ? words().yes : words().no;
    case "choice":
      return choiceWord(text);
    case "object":
    case "hex":
      return <Bytes text={text} names={names} />;
    case "number":
      return text;
    case "ppm":
      return share(text);
    case "amount":
      return currency ? money(text, currency) : text;
    case "time": {
      const time = view[field.path.replace(/_m?s$/, "")]; // absent if out of range
      return typeof time === "string" ? (field.exclusive ? endInstant : moment)(Date.parse(time)) : text;
    }
    default:
      if (/^purposes?$/.test(field.path)) return <CodeLabel list="purposes" code={text} />;
      if (field.path === "category") return <CodeLabel list="categories" code={text} />;
      if (field.kind === "currency" && /^[A-Z]{3}$/.test(text)) return text;
      return isOrganisationCode(text) ? <Named id={text} names={names} /> : <UserText text={text} />;
  }
}

function Bytes({ text, names }: { text: string; names: KnownNames }) {
  if (!/^[a-z]{2}-[0-9a-z]{26}$/.test(text)) return <Id value={text} />;
  const id = toHex(parseObjectId(text).id);
  return <Named id={id} text={text} names={names} />;
}
