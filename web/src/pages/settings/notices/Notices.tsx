import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import type { Who } from "../../../api_types.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { EmptyState } from "../../../components/EmptyState.tsx";
import { Field } from "../../../components/Field.tsx";
import { Form, Option } from "../../../components/Form.tsx";
import { Columns, Section } from "../../../components/Layout.tsx";
import { Problem } from "../../../components/Problem.tsx";
import { Tabs } from "../../../components/Tabs.tsx";
import { isSite } from "../../../connection.ts";
import { bytesOf } from "../../../draft/context.ts";
import { unlockedKeys } from "../../../identity/keys.ts";
import { PasswordForm } from "../../../identity/site/PasswordForm.tsx";
import { useAttempt } from "../../../identity/use_attempt.ts";
import { type Language, language } from "../../../language.ts";
import { useLoaded } from "../../../loaded.ts";
import { askPortal, isPortalDown, type Portal, portalFor, portals } from "../../../portal/client.ts";
import { OperatorName } from "../../../portal/Operator.tsx";
import type { Preferences } from "../../../portal/types.ts";
import { AddChannel, addressError, type NewChannel, NewChannelFields, SavedChannel } from "./Channels.tsx";
import { words } from "./words.ts";

const path = "/v1/preferences";
const maxChannels = 8;
// A new channel's first message can fail while the page is open.
const refreshMs = 5000;

async function loadPortals(operator: string | undefined) {
  const [all, portal, isDown] = await Promise.all([portals(), portalFor(operator), isPortalDown()]);
  return { all, portal, isDown };
}

export default function Notices({ who, operator }: { who: Who; operator: string | undefined }) {
  const say = words();
  const found = useLoaded(() => loadPortals(operator), [operator]);
  return (
    <Answer of={found} isPart>
      {({ all, portal, isDown }) => (
        <>
          {all.length > 1 && (
            <Tabs
              label={say.portals}
              of={all.map(({ operator }) => operator)}
              current={portal?.operator}
              titles={(oid) => all.map((one) => one.operator === oid && <OperatorName portal={one} />)}
              href={(oid) => to("settings", "notices", oid)}
            />
          )}
          {portal ? (
            <PortalNotices key={portal.url} portal={portal} isReadOnly={who.usage === "audit"} />
          ) : isDown ? (
            <Problem problem={{ code: "NO_PORTAL", status: 0, title: "" }} again={found.again} />
          ) : (
            <EmptyState title={say.noPortal}>{say.noPortalWhy}</EmptyState>
          )}
        </>
      )}
    </Answer>
  );
}

function PortalNotices({ portal, isReadOnly }: { portal: Portal; isReadOnly: boolean }) {
  const say = words();
  const loaded = useLoaded((signal) => askPortal<Preferences>(portal, path, { signal }), [], {
    everyMs: refreshMs,
  });
  // The response to a change replaces the loaded value until the next refresh.
  const [posted, setPosted] = useState<{ before: Preferences; after: Preferences }>();
  const side = (
    <Section title={say.about}>
      <p>{say.causes}</p>
      <p>{say.contents}</p>
    </Section>
  );
  return (
    <Columns side={side}>
      {isReadOnly && <Banner tone="info">{say.readOnly}</Banner>}
      <Answer of={loaded} isPart>
        {(saved) => (
          <Section>
            <fieldset disabled={isReadOnly}>
              <PreferencesForm
                portal={portal}
                saved={posted?.before === saved ? posted.after : saved}
                onSaved={(after) => {
                  setPosted({ before: saved, after });
                  loaded.again();
                }}
              />
            </fieldset>
          </Section>
        )}
      </Answer>
    </Columns>
  );
}

function PreferencesForm({
  portal,
  saved,
  onSaved,
}: {
  portal: Portal;
  saved: Preferences;
  onSaved: (result: Preferences) => void;
}) {
  const say = words();
  const [choices, setChoices] = useState({
    language: saved.channels.length > 0 ? saved.language : language(),
    immediate: saved.immediate,
    summary_hour: saved.summary_hour,
  });
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const [added, setAdded] = useState<readonly NewChannel[]>([]);
  const [stage, setStage] = useState<"editing" | "invalid" | "confirming" | "saved">("editing");
  const { attempt, isBusy, problem } = useAttempt();
  const kept = saved.channels.filter(({ id }) => !removed.includes(id));
  const lacksSummary = !choices.immediate && choices.summary_hour === null;

  const edit =
    <Value,>(set: (value: Value) => void) =>
    (value: Value) => {
      set(value);
      if (stage === "saved") setStage("editing");
    };
  const choose = edit((change: Partial<typeof choices>) => setChoices({ ...choices, ...change }));
  const changeAdded = edit(setAdded);
  const remove = edit((id: string) => setRemoved([...removed, id]));

  const save = async (seed?: Uint8Array) => {
    if (lacksSummary || added.some(addressError)) return setStage("invalid");
    // A stolen phone must not be able to silence the notices.
    if (isSite && !seed) return setStage("confirming");
    setStage("editing");
    const channels = [
      ...kept.map(({ id }) => ({ id })),
      ...added.map(({ kind, address, secret }) => ({ kind, address, ...(secret && { secret }) })),
    ];
    onSaved(await askPortal<Preferences>(portal, path, { json: { ...choices, channels }, seed }));
    setRemoved([]);
    setAdded([]);
    setStage("saved");
  };

  if (stage === "confirming")
    return (
      <PasswordForm
        submit={say.save}
        actions={<Button onClick={() => setStage("editing")}>{say.back}</Button>}
        unlocks
        onOpened={() => attempt(() => save(unlockedKeys()[0]?.seedFor(bytesOf(portal.chain_id))))}
      />
    );
  return (
    <Form submit={say.save} isBusy={isBusy} onSubmit={() => attempt(save)}>
      <h2>{say.channels}</h2>
      {kept.length + added.length === 0 && (
        <Banner tone="warning">{portal.channels.length > 0 ? say.noChannels : say.noneOffered}</Banner>
      )}
      {kept.map((channel) => (
        <SavedChannel key={channel.id} channel={channel} onRemove={() => remove(channel.id)} />
      ))}
      {added.map((channel, at) => (
        <NewChannelFields
          key={at}
          channel={channel}
          showsError={stage === "invalid"}
          onChange={(next) => changeAdded(next ? added.with(at, next) : added.toSpliced(at, 1))}
        />
      ))}
      {kept.length + added.length < maxChannels && (
        <AddChannel kinds={portal.channels} onAdd={(channel) => changeAdded([...added, channel])} />
      )}
      <h2>{say.delivery}</h2>
      <Option checked={choices.immediate} onChange={(immediate) => choose({ immediate })}>
        {say.immediate}
      </Option>
      <Field label={say.summary} hint={say.summaryHint} error={lacksSummary ? say.needsSummary : undefined}>
        <select
          value={choices.summary_hour ?? ""}
          onChange={({ currentTarget: { value } }) => choose({ summary_hour: value ? Number(value) : null })}
        >
          <option value="">{say.none}</option>
          {Array.from({ length: 24 }, (_, hour) => (
            <option key={hour} value={hour}>{`${String(hour).padStart(2, "0")}:00`}</option>
          ))}
        </select>
      </Field>
      <Field label={say.language}>
        <select
          value={choices.language}
          onChange={({ currentTarget: { value } }) => choose({ language: value as Language })}
        >
          <option value="zh">中文</option>
          <option value="en">English</option>
        </select>
      </Field>
      {problem && <Problem problem={problem} />}
      {stage === "saved" && <Banner tone="valid">{say.saved}</Banner>}
    </Form>
  );
}
