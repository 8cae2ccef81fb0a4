import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Badge } from "../../../components/Badge.tsx";
import { Button } from "../../../components/Button.tsx";
import { Id } from "../../../components/Id.tsx";
import { Section } from "../../../components/Layout.tsx";
import { LoadedTable } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { bytesOf } from "../../../draft/context.ts";
import { loadKeyNames, maxNameBytes } from "../../../identity/key_names.ts";
import { type UnlockedKey, useUnlockedKeys } from "../../../identity/keys.ts";
import { isCurrent, organisationKeys, type RegisteredKey } from "../../../identity/registered.ts";
import { TextForm } from "../../../identity/TextForm.tsx";
import { keyText, usageName } from "../../../identity/words.ts";
import { byteLength } from "../../../joining/application.ts";
import { words as joinWords } from "../../../joining/words.ts";
import { schemeOf } from "../../../ledger/key_scheme.ts";
import { choiceWord } from "../../../ledger/words.ts";
import { useLoaded } from "../../../loaded.ts";
import { askPortal, type Portal, portalFor } from "../../../portal/client.ts";
import { moment } from "../../../time.ts";
import type { Person } from "../people/load.ts";
import { words } from "./words.ts";

const tones = { active: "valid", waiting: "pending", expired: "inactive", revoked: "inactive" } as const;

export function OrganisationKeys({ oid, onRevoke }: { oid: string; onRevoke: (holder: Person) => void }) {
  const say = words();
  const keys = useLoaded((signal) => organisationKeys(oid, signal), [oid]);
  const naming = useLoaded(
    async (signal) => {
      const portal = await portalFor(oid);
      return portal && { portal, names: await loadKeyNames(portal, signal) };
    },
    [oid],
  );
  const { portal, names } = naming.value ?? {};
  const [renamed, setRenamed] = useState<RegisteredKey>();
  const nameOf = ({ key }: RegisteredKey) => names?.get(key) ?? "";
  const status = ({ status, not_before_s }: RegisteredKey) => (
    <Badge tone={tones[status]}>
      {status === "waiting" ? say.validFrom(moment(Number(not_before_s) * 1000)) : say.statuses[status]}
    </Badge>
  );
  const actions = (row: RegisteredKey) => (
    <div class="actions">
      {portal && (
        <Button
          kind="link"
          label={`${say.rename}: ${keyText(row, nameOf(row))}`}
          onClick={() => setRenamed(row)}
        >
          {say.rename}
        </Button>
      )}
      {isCurrent(row) && (
        <Button
          kind="link"
          label={`${say.confirmRevoke}: ${keyText(row, nameOf(row))}`}
          onClick={() => onRevoke({ name: keyText(row, nameOf(row)), keys: [row] })}
        >
          {say.confirmRevoke}
        </Button>
      )}
    </div>
  );
  const close = () => {
    setRenamed(undefined);
    naming.again();
  };
  return (
    <>
      <LoadedTable<RegisteredKey>
        of={keys}
        caption={say.title}
        rowKey={({ key }) => key}
        actions={<Button href={to("new", "key add")}>{say.addByForm}</Button>}
        columns={[
          { title: say.keyUsage, show: ({ usage }) => usageName(usage) },
          ...(portal
            ? [{ title: say.name, show: (row: RegisteredKey) => <UserText text={nameOf(row) || "—"} /> }]
            : []),
          { title: say.publicKey, show: ({ key }) => <Id value={key} /> },
          { title: say.scheme, show: (row) => choiceWord(schemeOf(row)) },
          { title: say.status, show: status },
          { title: say.actions, show: actions },
        ]}
      />
      {portal && renamed && (
        <Rename key={renamed.key} portal={portal} of={renamed} name={nameOf(renamed)} close={close} />
      )}
    </>
  );
}

interface RenameProps {
  readonly portal: Portal;
  readonly of: RegisteredKey;
  readonly name: string;
  readonly close: () => void;
}

/** The portal lets an officer key name any key, and another key only itself. */
const namer = (unlocked: readonly UnlockedKey[], named: string) =>
  unlocked.find(({ usage }) => usage === "officer") ?? unlocked.find(({ key }) => key === named);

function Rename({ portal, of, name: before, close }: RenameProps) {
  const say = words();
  const unlocked = useUnlockedKeys();
  const save = async (name: string) => {
    const seed = namer(unlocked, of.key)?.seedFor(bytesOf(portal.chain_id));
    if (!seed) return say.needsOfficer;
    if (byteLength(name) > maxNameBytes) return joinWords().errors.tooLong(maxNameBytes);
    await askPortal(portal, `/v1/keys/${of.key}`, { method: "POST", json: { name }, seed });
    return void close();
  };
  return (
    <Section title={keyText(of)}>
      <TextForm
        submit={say.save}
        label={say.name}
        hint={say.nameHint}
        initial={before}
        send={save}
        onCancel={close}
      />
    </Section>
  );
}
