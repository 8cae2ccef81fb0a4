import { publicKey, readAllKeys, toHex } from "circula";
import { isEncryptedKey, isExternalKey, provePossession } from "circula/internal";
import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { isSigningApp } from "../../connection.ts";
import { signingContext } from "../../draft/context.ts";
import { useLoaded } from "../../loaded.ts";
import type { AssistantProps } from "../model.ts";
import { words } from "../words.ts";
import { FileControl } from "./FileControl.tsx";

const maxKeyFileBytes = 16_384;

/** Derives a public key and its proof of possession from a key file, but only in the signing app. */
export function NewKey({ by, path, onFill }: AssistantProps) {
  const context = useLoaded(signingContext, []).value;
  const [state, setState] = useState<{ file?: File | undefined; isLocked?: boolean; error?: string }>({});
  const [passphrase, setPassphrase] = useState("");
  if (!context || !isSigningApp) return null;
  const say = words();
  const fill = (key: string, proof: string) =>
    onFill({ [path]: key, [path.replace("public_key", "possession")]: proof });
  const open = async (file: File | undefined, secret?: string) => {
    fill("", "");
    setPassphrase("");
    if (!file) return setState({});
    try {
      const pem = await file.slice(0, maxKeyFileBytes).text();
      if (isExternalKey(pem)) return setState({ file, error: say.externalKey });
      if (secret === undefined && isEncryptedKey(pem)) return setState({ file, isLocked: true });
      const seeds = (await readAllKeys(pem, secret)).map(({ seed }) => seed);
      const [seed] = seeds.length === 1 ? seeds : [];
      if (seed) fill(toHex(publicKey(seed)), toHex(provePossession(context.chainId, by, seed)));
      for (const one of seeds) one.fill(0);
      setState(seed ? { file } : { file, error: say.severalKeys });
    } catch {
      setState({ file, isLocked: secret !== undefined, error: say.badKey });
    }
  };
  return (
    <>
      <Field label={say.keyFile} hint={say.keyFileHint} error={state.error}>
        <FileControl value={state.file} onChange={(file) => void open(file || undefined)} />
      </Field>
      {state.isLocked && (
        <Field label={say.passphrase}>
          <TextInput
            type="password"
            autocomplete="off"
            maxLength={1024}
            value={passphrase}
            onText={setPassphrase}
          />
          <Button onClick={() => void open(state.file, passphrase)}>{say.unlock}</Button>
        </Field>
      )}
    </>
  );
}
