import {
  effectLabel,
  effectTypes,
  type FieldDefinition,
  type Json,
  type JsonObject,
  type MessageType,
} from "circula";
import { to } from "../address.ts";
import { count } from "../amount.ts";
import { ExternalLink } from "../components/ExternalLink.tsx";
import { Id } from "../components/Id.tsx";
import { UserText } from "../components/UserText.tsx";
import { capitalised, language } from "../language.ts";
import { day, dayMs, lastValid } from "../time.ts";
import { type FieldFormat, FieldTree } from "./Fields.tsx";
import { effectLabels } from "./labels/effects.ts";
import { fieldLabel, optionLabel } from "./labels/labels.ts";
import { industryName, regionName } from "./places.ts";
import { Status } from "./Status.tsx";
import { SubjectLink } from "./SubjectLink.tsx";

interface Props {
  readonly type: MessageType<object> | undefined;
  /** In the API's JSON view. */
  readonly view: object | undefined;
  readonly currency?: string | undefined;
  readonly withHashes?: boolean;
}

/** The fields of a subject or an effect, with names as links and without empty fields. */
export function LinkedFields({ type, view, currency, withHashes }: Props) {
  const format: FieldFormat = {
    label: (field) => fieldLabel("", field),
    name: (id) => <SubjectLink id={id} />,
    omits: (field, value) =>
      isEmpty(field, value) || (!withHashes && (field.kind === "hex" || field.kind === "digest")),
    value: readable,
  };
  return type && view ? (
    <FieldTree type={type} view={view as JsonObject} format={format} currency={currency} />
  ) : null;
}

function isEmpty({ path, kind }: FieldDefinition, value: Json): boolean {
  if (/^(balance|total|price)_minor$/.test(path)) return false;
  if (Array.isArray(value)) return value.length === 0;
  return !value || (kind !== "text" && (value === "0" || value === "unspecified"));
}

function readable(field: FieldDefinition, value: Json) {
  const { path, kind } = field;
  const text = String(value);
  if (kind === "digest") return <Id value={(value as { digest?: string }).digest ?? ""} />;
  if (kind === "choice") return path === "status" ? <Status of={text} /> : optionLabel(path, text);
  if (field.kind === "time" && field.exclusive) return lastValid(text);
  if (kind === "number" && /^(holi|work)days$/.test(path)) return day(Number(text) * dayMs);
  if (kind === "number" && path !== "year") return count(text);
  if (kind !== "text") return undefined;
  if (path === "region" || path === "territory") return <UserText text={regionName(text)} />;
  if (path === "industry") return <UserText text={capitalised(industryName(text))} />;
  if (path.endsWith("certificate")) return <UserText text={text} href={to("certificate", text)} />;
  return path.endsWith("_url") ? <ExternalLink url={text} /> : undefined;
}

/** The node names effects more precisely than the SDK, but only in English. */
export function effectName({ type = 0, name }: { type?: number; name?: string }): string {
  return capitalised(
    effectLabels()[type] ||
      (language() === "en" && name) ||
      effectLabel(language(), effectTypes[type]?.name ?? String(type)),
  );
}
