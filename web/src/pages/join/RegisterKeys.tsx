import { type Shape, toHex } from "circula";
import { provePossession } from "circula/internal";
import { useEffect, useState } from "preact/hooks";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Select } from "../../components/FilterBar.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { signingContext } from "../../draft/context.ts";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { NewRecord } from "../../draft/new_record.ts";
import { type NewKey, useNewKeys } from "../../identity/keys.ts";
import { unlockRegistered } from "../../identity/unlock.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { usageName, usages } from "../../identity/words.ts";
import { words } from "../../joining/words.ts";
import { useLoaded } from "../../loaded.ts";

/** Registers the keys that were opened together with a registered one, and then continues to `next`. */
export default function RegisterKeys({ oid, next }: { oid: string; next: string }) {
  const say = words().setup;
  const keys = useNewKeys(oid);
  const context = useLoaded(signingContext, []);
  const [chosen, setChosen] = useState<Readonly<Record<string, string>>>({});
  const { attempt, problem } = useAttempt();
  useEffect(() => {
    if (keys.length === 0) location.replace(next);
  }, [keys.length]);
  if (keys.length === 0) return null;

  const usageOf = ({ key, usage }: NewKey) => usage ?? chosen[key] ?? "";
  const unlabelled = keys.filter(({ usage }) => !usage);
  const record = (key: NewKey, chainId: Uint8Array): NewRecord => {
    const add = {
      public_key: key.key,
      usage: usageOf(key),
      possession: toHex(provePossession(chainId, oid, key.seed)),
    };
    return { body: "Key", fields: { add } as Shape<"Key"> };
  };
  return (
    <>
      <PageHeader title={say.title} actions={<Button href={next}>{say.later}</Button>}>
        {say.summary([...new Set(keys.map(({ fileName }) => fileName))].join(", "))}
      </PageHeader>
      {unlabelled.length > 0 && (
        <Section>
          {unlabelled.map((one) => (
            <Select
              key={one.key}
              label={say.usageOf(one.fileName)}
              value={usageOf(one)}
              options={[["", words().choose], ...usages.map((usage) => [usage, usageName(usage)] as const)]}
              onChange={(usage) => setChosen({ ...chosen, [one.key]: usage })}
            />
          ))}
        </Section>
      )}
      {problem && <Problem problem={problem} />}
      {keys.every(usageOf) && (
        <Answer of={context} isPart>
          {({ chainId }) => (
            <DraftToSign
              key={keys.map(usageOf).join()}
              by={oid}
              records={keys.map((key) => record(key, chainId))}
              onAccepted={() => attempt(() => unlockRegistered(keys))}
            />
          )}
        </Answer>
      )}
    </>
  );
}
