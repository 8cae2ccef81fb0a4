import { type FieldDefinition, fieldsOf, type Json, type JsonObject, type MessageType, toHex } from "circula";
import { isOrganisationCode, parseObjectId, toView } from "circula/internal";
import type { ComponentChildren } from "preact";
import { currencyName, money, share, unitPrice } from "../amount.ts";
import { Id } from "../components/Id.tsx";
import { UserText } from "../components/UserText.tsx";
import { language } from "../language.ts";
import { endInstant, moment } from "../time.ts";
import { CodeLabel } from "./CodeLabel.tsx";
import { type KnownNames, Named } from "./Named.tsx";
import { isObjectId } from "./subject_address.ts";
import { choiceWord, words } from "./words.ts";

interface Message {
  readonly type: MessageType<object>;
  /** The currency of amounts, unless the message has its own. */
  readonly currency?: string | undefined;
}

/** Every field of a decoded message. It makes no requests, and shows only the given names. */
export function Fields({ fields, names, ...message }: Message & { fields: object; names: KnownNames }) {
  const format: FieldFormat = {
    label: ({ label }) => label[language()],
    name: (id) => <Named id={isObjectId(id) ? toHex(parseObjectId(id).id) : id} text={id} names={names} />,
  };
  return <FieldTree {...message} view={toView(message.type, fields)} format={format} />;
}

export interface FieldFormat {
  label(field: FieldDefinition): string;
  /** Displays an organisation code or an object id. */
  name(id: string): ComponentChildren;
  omits?(field: FieldDefinition, value: Json): boolean;
  /** Replaces the display of a value, unless it returns undefined. */
  value?(field: FieldDefinition, value: Json): ComponentChildren;
}

interface TreeProps extends Message {
  readonly view: JsonObject;
  readonly format: FieldFormat;
}

/** The fields of a message in the API's JSON view. */
export function FieldTree({ type, view, format, currency: outer }: TreeProps) {
  const { currency: own } = view;
  const context = { type, view, format, currency: typeof own === "string" && own ? own : outer };
  const row = (field: FieldDefinition) => {
    const value = view[field.path];
    if (value === undefined || format.omits?.(field, value)) return null;
    const show = (item: Json) => format.value?.(field, item) ?? display(field, item, context);
    return (
      <div key={field.path}>
        <dt>{homonymLabel(type, field) ?? format.label(field)}</dt>
        <dd>
          {Array.isArray(value) ? (
            <ol>
              {value.map((item) => (
                <li>{show(item)}</li>
              ))}
            </ol>
          ) : (
            show(value)
          )}
        </dd>
      </div>
    );
  };
  return <dl class="facts field-tree">{fieldsOf(type).map(row)}</dl>;
}

/** Labels follow field names, and these names usually mean a purchase order and a document's digest. */
function homonymLabel(type: Message["type"], { path, kind }: FieldDefinition): string | undefined {
  if (path === "order" && type.name.startsWith("Payout")) return words().payoutOrder;
  return path === "offer" && kind === "group" ? words().listingTerms : undefined;
}

function display(
  field: FieldDefinition,
  value: Json,
  { type, view, format, currency }: TreeProps,
): ComponentChildren {
  const text = String(value);
  switch (field.kind) {
    case "group":
    case "digest":
      return <FieldTree type={field.type} view={value as JsonObject} format={format} currency={currency} />;
    case "flag":
      return value ? words().yes : words().no;
    case "choice":
      return choiceWord(text);
    case "object":
    case "hex":
      return isObjectId(text) ? format.name(text) : <Id value={text} />;
    case "number":
      return type.name === "DataDigest" && text === "1" ? "SHA-256" : text;
    case "ppm":
      return share(text);
    case "unit_price":
      return currency ? unitPrice(text, currency) : words().minorUnits(String(Number(text) / 1e6));
    case "amount":
      return currency ? money(text, currency) : words().minorUnits(text);
    case "time": {
      const time = view[field.path.replace(/_m?s$/, "")]; // absent if out of range
      return typeof time === "string" ? (field.exclusive ? endInstant : moment)(Date.parse(time)) : text;
    }
    default:
      if (/^purposes?$/.test(field.path)) return <CodeLabel list="purposes" code={text} />;
      if (field.path === "category") return <CodeLabel list="categories" code={text} />;
      if (field.kind === "currency" && /^[A-Z]{3}$/.test(text)) return currencyName(text);
      return isOrganisationCode(text) ? format.name(text) : <UserText text={text} />;
  }
}
