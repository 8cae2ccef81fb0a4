import { choices, encodings, isProfile, type Profile, type Role } from "circula/internal";
import type { Refusal } from "circula/tables";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { currencyUnit } from "../amount.ts";
import { Button, FileButton } from "../components/Button.tsx";
import { Field, FieldError } from "../components/Field.tsx";
import { Grid } from "../components/Layout.tsx";
import { downloadText } from "../download.ts";
import { words } from "./bank_words.ts";

interface ProfileProps {
  readonly profile: Profile;
  readonly onProfile: (profile: Profile) => void;
}

interface Props extends ProfileProps {
  /** The file cannot be read without one of the options. */
  readonly isNeeded: boolean;
  /** Also offers the options that only a bank statement has. */
  readonly isStatement?: boolean;
  readonly currency: string;
  readonly skipRows: readonly number[];
  readonly onSkipRows: (rows: readonly number[]) => void;
}

const profileBytesMax = 65_536;

const lists = { ...choices, encoding: encodings };

/** Names the field that resolves a refusal, if there is one. */
export function settingHint(
  { problem, setting = "" }: Refusal,
  wording: "resolveWith" | "resolveInImport" = "resolveWith",
): string {
  const say = words();
  if (["other_column", "wrong_balance", "wrong_capitals", "mixed_rows"].includes(problem))
    return say.ignoreColumn;
  const labels: Readonly<Record<string, string>> = say.settings;
  return labels[setting] ? say[wording](labels[setting]) : "";
}

/** The reading options of `circula reconcile` and `circula import`, as a form. */
export function ReadingOptions({
  isNeeded,
  isStatement,
  currency,
  skipRows,
  onSkipRows,
  ...editing
}: Props): JSX.Element {
  const say = words();
  const { profile, onProfile } = editing;
  const [isOpen, setOpen] = useState(false);
  useEffect(() => setOpen((was) => was || isNeeded), [isNeeded]);
  const labels: Readonly<Record<string, string>> = say.choices;
  return (
    <details
      class="disclosure stack"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{say.readingOptions}</summary>
      <Grid>
        {(Object.keys(lists) as (keyof typeof lists)[])
          .filter((key) => isStatement || key !== "debit_sign")
          .map((key) => (
            <Field key={key} label={say.settings[key]}>
              <select
                value={profile[key] ?? ""}
                onChange={({ currentTarget }) => onProfile({ ...profile, [key]: currentTarget.value })}
              >
                <option value="">{key === "hidden_rows" ? say.ask : say.automatic}</option>
                {lists[key].map((choice) => (
                  <option key={choice} value={choice}>
                    {labels[choice] ?? choice.toUpperCase()}
                  </option>
                ))}
              </select>
            </Field>
          ))}
        {(isStatement ? (["account", "sheet"] as const) : []).map((key) => (
          <TextOption
            key={key}
            name={say.settings[key]}
            value={profile[key] ?? ""}
            onValue={(text) => onProfile({ ...profile, [key]: text })}
          />
        ))}
        <TextOption
          name={say.settings.skip_rows}
          value={skipRows.join(", ")}
          onValue={(text) => onSkipRows(text.match(/\d+/g)?.map(Number) ?? [])}
        />
      </Grid>
      {isStatement && <Columns {...editing} />}
      <Meanings currency={currency} {...editing} />
      {isStatement && <ProfileFile {...editing} />}
    </details>
  );
}

interface TextProps {
  readonly name: string;
  readonly value: string;
  readonly onValue: (text: string) => void;
  readonly hint?: string;
  readonly error?: string | undefined;
  /** Set for an amount. */
  readonly currency?: string;
}

export function TextOption({ name, value, onValue, currency, ...notes }: TextProps): JSX.Element {
  // A comparison that finishes in the background must not reset a field while the user types.
  const [draft, setDraft] = useState<string>();
  return (
    <Field label={name} {...notes}>
      <input
        inputMode={currency && "decimal"}
        autocomplete="off"
        value={draft ?? value}
        onInput={({ currentTarget }) => setDraft(currentTarget.value)}
        onChange={({ currentTarget }) => {
          setDraft(undefined);
          onValue(currentTarget.value.trim());
        }}
      />
      {currency && currencyUnit(currency)}
    </Field>
  );
}

function Columns({ profile, onProfile }: ProfileProps): JSX.Element {
  const say = words();
  const { columns = {} } = profile;
  const assign = (role: Role, text: string): void => {
    const { [role]: _, ...others } = columns;
    onProfile({ ...profile, columns: text ? { ...others, [role]: text === "-" ? "" : text } : others });
  };
  return (
    <fieldset class="stack">
      <legend>{say.columnsHow}</legend>
      <Grid>
        {(Object.entries(say.roles) as [Role, string][]).map(([role, name]) => (
          <TextOption
            key={role}
            name={name}
            value={columns[role] === "" ? "-" : (columns[role] ?? "")}
            onValue={(text) => assign(role, text)}
          />
        ))}
      </Grid>
    </fieldset>
  );
}

function Meanings({ profile, onProfile, currency }: ProfileProps & { currency: string }): JSX.Element {
  const say = words();
  const entries = Object.entries(profile.meanings ?? {});
  const assign = (meaning: string, list: string): void => {
    const texts = list
      .split(/,(?!\d{3})|，/)
      .map((text) => text.trim())
      .filter(Boolean);
    const others = entries.filter(([, given]) => given !== meaning);
    onProfile({
      ...profile,
      meanings: Object.fromEntries([...others, ...texts.map((text) => [text, meaning])]),
    });
  };
  return (
    <fieldset class="stack">
      <legend>{say.meaningsHow}</legend>
      <Grid>
        {Object.entries<string>({ ...say.meanings, [currency]: say.currencyName(currency) }).map(
          ([meaning, name]) => (
            <TextOption
              key={meaning}
              name={name}
              value={entries.flatMap(([text, given]) => (given === meaning ? text : [])).join(", ")}
              onValue={(list) => assign(meaning, list)}
            />
          ),
        )}
      </Grid>
    </fieldset>
  );
}

function ProfileFile({ profile, onProfile }: ProfileProps): JSX.Element {
  const say = words();
  const [mistake, setMistake] = useState<string>();
  const load = async (file: File): Promise<void> => {
    const loaded: unknown = await file
      .slice(0, profileBytesMax)
      .text()
      .then(JSON.parse)
      .catch(() => undefined);
    if (isProfile(loaded)) onProfile(loaded);
    setMistake(isProfile(loaded) ? undefined : say.invalidProfile(file.name));
  };
  const save = (): void =>
    downloadText("bank-profile.json", "application/json", `${JSON.stringify(profile, null, 2)}\n`);
  return (
    <>
      <div class="actions">
        <Button onClick={save}>{say.saveProfile}</Button>
        <FileButton onFiles={([file]) => load(file)}>{say.loadProfile}</FileButton>
      </div>
      <FieldError>{mistake}</FieldError>
    </>
  );
}
