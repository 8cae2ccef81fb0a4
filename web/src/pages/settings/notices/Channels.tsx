import { Plus } from "lucide-preact";
import { useEffect, useRef } from "preact/hooks";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Cause } from "../../../components/errors/Cause.tsx";
import { Field } from "../../../components/Field.tsx";
import { UserText } from "../../../components/UserText.tsx";
import type { Channel, ChannelKind } from "../../../portal/types.ts";
import { words } from "./words.ts";

export interface NewChannel {
  readonly kind: ChannelKind;
  readonly address: string;
  readonly secret: string;
}

/** Catches typing errors. The portal applies the full rules. */
export function addressError({ kind, address }: NewChannel): string | undefined {
  if (kind === "mail") return /^[^\s@,;]+@[^\s@,;]+$/.test(address) ? undefined : words().badMail;
  return /^https?:\/\/\S+$/.test(address) ? undefined : words().badWebhook;
}

export function SavedChannel({
  channel: { kind, address, error, message },
  onRemove,
}: {
  channel: Channel;
  onRemove: () => void;
}) {
  const say = words();
  return (
    <div class="field-group stack">
      <div class="spread">
        <p>
          <strong>{say.kinds[kind]}</strong> <UserText text={address} />
        </p>
        <Button label={`${say.remove} ${address}`} onClick={onRemove}>
          {say.remove}
        </Button>
      </div>
      {error && (
        <Banner tone="down" title={say.failing}>
          <Cause of={{ detail: error, message }} />
          <p>{say.failingWhy}</p>
        </Banner>
      )}
    </div>
  );
}

interface FieldsProps {
  readonly channel: NewChannel;
  readonly showsError: boolean;
  /** Receives undefined to remove the channel. */
  readonly onChange: (next: NewChannel | undefined) => void;
}

export function NewChannelFields({ channel, showsError, onChange }: FieldsProps) {
  const say = words();
  const { kind } = channel;
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const bound = (name: "address" | "secret") => ({
    value: channel[name],
    autocomplete: "off",
    spellcheck: false,
    onInput: ({ currentTarget }: { currentTarget: HTMLInputElement }) =>
      onChange({ ...channel, [name]: currentTarget.value.normalize("NFKC").trim() }),
  });
  return (
    <div class="field-group stack">
      <Field
        label={kind === "mail" ? say.mailAddress : say.webhook(say.kinds[kind])}
        hint={say.instructions[kind]}
        error={showsError ? addressError(channel) : undefined}
      >
        <input type="text" ref={first} {...bound("address")} />
        <Button onClick={() => onChange(undefined)}>{say.remove}</Button>
      </Field>
      {(kind === "dingtalk" || kind === "feishu") && (
        <Field label={say.secret} hint={say.secretHints[kind]} optional>
          <input type="text" {...bound("secret")} />
        </Field>
      )}
    </div>
  );
}

export function AddChannel({
  kinds,
  onAdd,
}: {
  kinds: readonly ChannelKind[];
  onAdd: (channel: NewChannel) => void;
}) {
  const say = words();
  return (
    <div class="actions">
      {kinds.map((kind) => (
        <Button
          key={kind}
          icon={Plus}
          label={say.add(say.kinds[kind])}
          onClick={() => onAdd({ kind, address: "", secret: "" })}
        >
          {say.kinds[kind]}
        </Button>
      ))}
    </div>
  );
}
