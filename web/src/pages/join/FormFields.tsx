import { signatureSchemes } from "circula";
import { isOrganisationCode } from "circula/internal";
import type { ComponentChildren, JSX } from "preact";
import { FileButton } from "../../components/Button.tsx";
import { Field, FieldError, TextInput } from "../../components/Field.tsx";
import { Option } from "../../components/Form.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isSite } from "../../connection.ts";
import { isCurrent, organisationKeys } from "../../identity/registered.ts";
import { keyText, usageName, usages } from "../../identity/words.ts";
import { findOrganisation, roles } from "../../joining/application.ts";
import {
  type Entries,
  type Errors,
  minPassphrase,
  type Purpose,
  readCode,
  type TextField,
} from "../../joining/entries.ts";
import { words } from "../../joining/words.ts";
import { capitalised } from "../../language.ts";
import { industryCodes, industryName, provinceCodes, regionName } from "../../ledger/places.ts";
import { rulesInForce } from "../../ledger/queries.ts";
import { choiceWord } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { roleNames } from "../../members/words.ts";

interface Props {
  readonly purpose: Purpose;
  readonly entries: Entries;
  readonly errors: Errors;
  readonly change: (changed: Partial<Entries>) => void;
  /** The keys exist already, which also fixes the kind of application. */
  readonly hasKeys: boolean;
  /** The name of the licence that was sent before. */
  readonly storedLicence: string | undefined;
  readonly licenceBytes: number;
}

type Options = readonly (readonly [value: string, text: string])[];

export function FormFields({
  purpose,
  entries,
  errors,
  change,
  hasKeys,
  storedLicence,
  licenceBytes,
}: Props) {
  const say = words();
  const { kind } = entries;
  const member = useMember(purpose === "join" ? "" : readCode(entries.oid));
  const text = (name: TextField, hint?: ComponentChildren, attributes?: JSX.IntrinsicElements["input"]) => (
    <Field key={name} label={say[name]} hint={hint} error={errors[name]} optional={name === "phone"}>
      <TextInput
        maxLength={1024}
        value={entries[name]}
        onText={(text) => change({ [name]: text })}
        {...(attributes as object)}
      />
    </Field>
  );
  const choice = (
    name: TextField,
    options: Options,
    hint?: string,
    effect?: (value: string) => Partial<Entries>,
  ) => (
    <Field key={name} label={say[name]} hint={hint} error={errors[name]}>
      <select
        value={entries[name]}
        onChange={({ currentTarget: { value } }) => change({ [name]: value, ...effect?.(value) })}
      >
        <option value="">{say.choose}</option>
        {options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </Field>
  );
  const licenceName = entries.licence?.name ?? storedLicence;
  const secret = { type: "password", autocomplete: "new-password" } as const;
  const lostKeys = member?.keys.filter(isCurrent) ?? [];
  return (
    <>
      {purpose === "lost" && !hasKeys && (
        <fieldset>
          <legend>{say.hasOfficer}</legend>
          {(["key", "recovery"] as const).map((one) => (
            <Option key={one} group="kind" checked={kind === one} onChange={() => change({ kind: one })}>
              {say.hasOfficerAnswers[one]}
            </Option>
          ))}
        </fieldset>
      )}
      {text("oid", member ? <UserText text={member.name} /> : say.oidHint, {
        autocomplete: "off",
        spellcheck: false,
      })}
      {kind === "join" && [
        text("name", say.nameHint, { autocomplete: "organization" }),
        choice(
          "region",
          provinceCodes().map((code) => [code, regionName(code)]),
        ),
        choice(
          "industry",
          industryCodes().map((code) => [code, capitalised(industryName(code))]),
        ),
        <Roles key="roles" entries={entries} errors={errors} change={change} />,
      ]}
      {kind === "key" &&
        purpose === "key" &&
        !isSite &&
        choice(
          "usage",
          usages.filter((usage) => usage !== "system").map((usage) => [usage, usageName(usage)]),
          say.usageHint,
        )}
      {kind === "key" &&
        purpose === "lost" &&
        choice(
          "replaces",
          lostKeys.map((one) => [one.key, keyText(one)]),
          say.replacesHint,
          (value) => ({
            usage: lostKeys.find(({ key }) => key === value)?.usage ?? "",
          }),
        )}
      {kind !== "key" && (
        <Field label={say.licence} hint={say.licenceHint(licenceBytes / 2 ** 20)} error={errors.licence}>
          <FileButton onFiles={([licence]) => change({ licence })}>{say.chooseFile}</FileButton>
          {licenceName && <UserText text={licenceName} most={60} />}
        </Field>
      )}
      {text("person", undefined, { autocomplete: "name" })}
      {!isSite && text("email", say.emailHint, { type: "email", autocomplete: "email" })}
      {text("phone", undefined, { inputMode: "tel", autocomplete: "tel" })}
      {!hasKeys && [
        <Schemes key="schemes" entries={entries} change={change} />,
        text("passphrase", say.passphraseHint(minPassphrase), secret),
        text("repeated", undefined, secret),
      ]}
    </>
  );
}

function Roles({ entries: { kinds }, errors, change }: Pick<Props, "entries" | "errors" | "change">) {
  const say = words();
  const toggle = (role: string, isChosen: boolean) =>
    change({ kinds: roles.filter((one) => (one === role ? isChosen : kinds.includes(one))) });
  return (
    <fieldset aria-invalid={Boolean(errors.kinds)} tabIndex={-1}>
      <legend>{say.roles}</legend>
      {roles.map((role) => (
        <Option key={role} checked={kinds.includes(role)} onChange={(isChosen) => toggle(role, isChosen)}>
          {roleNames([role])} <span class="quiet">{say.roleHints[role]}</span>
        </Option>
      ))}
      <FieldError>{errors.kinds}</FieldError>
    </fieldset>
  );
}

function Schemes({ entries, change }: Pick<Props, "entries" | "change">) {
  const say = words();
  const schemes = signatureSchemes(useLoaded(rulesInForce, []).value ?? 1);
  if (schemes.length === 1) return null;
  return (
    <Disclosure title={say.advanced}>
      <fieldset>
        <legend>{say.scheme}</legend>
        {schemes.map((scheme) => (
          <Option
            key={scheme}
            group="scheme"
            checked={entries.scheme === scheme}
            onChange={() => change({ scheme })}
          >
            {choiceWord(scheme)} <span class="quiet">{say.schemeHints[scheme]}</span>
          </Option>
        ))}
      </fieldset>
    </Disclosure>
  );
}

function useMember(oid: string) {
  const load = async (signal: AbortSignal) => {
    const found = isOrganisationCode(oid) ? await findOrganisation(oid, signal) : undefined;
    return found && { name: found.profile?.name ?? oid, keys: await organisationKeys(oid, signal) };
  };
  return useLoaded(load, [oid]).value;
}
