import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { FieldError } from "../../components/Field.tsx";
import { Select } from "../../components/FilterBar.tsx";
import { Form, Option } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { type KeyNames, useKeyNames } from "../../identity/key_names.ts";
import { isCurrent, organisationKeys, type RegisteredKey } from "../../identity/registered.ts";
import { isInRole, roleNames, roleOf, roleWords } from "../../identity/roles.ts";
import { keyText } from "../../identity/words.ts";
import { type Application, confirmationCode } from "../../joining/application.ts";
import { RecoveryDelay } from "../../joining/RecoveryDelay.tsx";
import { publicSubjects } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

interface Props {
  readonly application: Application;
  readonly registered: readonly RegisteredKey[];
  readonly by: string;
  /** Receives the choice that approvalOf() takes. */
  readonly onReview: (choice: string) => void;
  readonly onCancel: () => void;
}

type Options = (names: KeyNames) => readonly (readonly [value: string, text: string])[];

async function revocableKeys(oid: string, signal: AbortSignal): Promise<Options> {
  const keys = (await organisationKeys(oid, signal)).filter(isCurrent);
  return (names) => [
    ["", words().none],
    ...keys.map((one) => [one.key, keyText(one, names.get(one.key))] as const),
  ];
}

async function approvers(excluded: readonly string[], signal: AbortSignal): Promise<Options> {
  const all = await publicSubjects<Required<Shape<"OrgState">>>("org/", signal);
  const eligible = (["bank", "exchange", "regulator"] as const)
    .flatMap((kind) => all.filter(({ fields }) => fields.kinds.includes(kind)))
    .filter(({ id, fields }) => fields.status === "active" && !excluded.includes(id));
  return () => [...new Set(eligible)].map(({ id, fields }) => [id, fields.profile.name ?? id]);
}

/** The roles that include the first key and all registered ones, and the role of the account that this one replaces. */
function rolesFor({ keys, revokes = [] }: Application, registered: readonly RegisteredKey[]) {
  const earlier = registered.filter(
    (one) =>
      isCurrent(one) && (revokes.includes(one.key) || keys.some(({ public_key }) => public_key === one.key)),
  );
  const fixed = [keys[0], ...earlier.filter(({ key }) => !revokes.includes(key))];
  const possible = roleNames.filter(
    (role) =>
      fixed.every(({ usage }) => isInRole(role, usage)) &&
      role === roleOf(keys.map(({ usage }) => usage).filter((usage) => isInRole(role, usage))),
  );
  return { possible, previous: roleOf(earlier.map(({ usage }) => usage)) };
}

/** Anybody can request a key in a member's name, so the reviewer confirms the code before the review. */
export function KeyApproval({ application, registered, by, onReview, onCancel }: Props) {
  const say = words();
  const { kind, oid, keys, replaces, site } = application;
  const { possible, previous } = rolesFor(application, registered);
  const [role, setRole] = useState(possible.find((one) => one === previous) ?? possible[0]);
  const names = useKeyNames(by);
  const loaded = useLoaded(
    (signal) => (kind === "key" ? revocableKeys(by, signal) : approvers([by, oid], signal)),
    [],
  );
  const [wanted, setWanted] = useState(replaces);
  const [isCompared, setCompared] = useState(false);
  const [isSubmitted, setSubmitted] = useState(false);
  const error = isSubmitted && !isCompared ? say.notCompared : undefined;
  const form = (optionsWith: Options) => {
    const options = optionsWith(names);
    // The applicant may have named a key that is revoked, or another organisation's.
    const [choice = ""] = options.find(([value]) => value === wanted) ?? options[0] ?? [];
    return (
      <Form
        submit={say.review}
        onSubmit={() => (isCompared ? onReview(site ? (role ?? "") : choice) : setSubmitted(true))}
        actions={<Button onClick={onCancel}>{words().cancel}</Button>}
      >
        <fieldset aria-invalid={Boolean(error)} tabIndex={-1}>
          <Option checked={isCompared} onChange={setCompared}>
            {say.compared(confirmationCode({ kind, keys }))}
          </Option>
          <FieldError>{error}</FieldError>
        </fieldset>
        {site ? (
          <fieldset>
            <legend>{say.role}</legend>
            {possible.map((one) => (
              <Option key={one} group="role" checked={one === role} onChange={() => setRole(one)}>
                <strong>{roleWords().names[one]}</strong> {roleWords().powers[one]}
              </Option>
            ))}
          </fieldset>
        ) : (
          <Select
            label={kind === "key" ? say.revokes : say.approver}
            options={options}
            value={choice}
            onChange={setWanted}
          />
        )}
        {kind === "recovery" && <RecoveryDelay />}
      </Form>
    );
  };
  return (
    <Section>
      <Answer of={loaded} isPart>
        {form}
      </Answer>
    </Section>
  );
}
