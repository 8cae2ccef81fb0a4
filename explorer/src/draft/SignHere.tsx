import { type Draft, LedgerError, publicKey, readKeyFile, signDraft, signersOf, toHex } from "circula";
import { useState } from "preact/hooks";
import { isLocked } from "../locked_key.ts";
import type { KeyFile } from "./take_files.ts";
import { words } from "./words.ts";

interface Props {
  readonly draft: Draft;
  readonly keys: readonly KeyFile[];
  readonly take: (files: FileList | null) => void;
  readonly askInstead: (keys: readonly string[]) => Promise<Draft | undefined>;
  readonly onSigned: (draft: Draft) => void;
}

/** Signs within the page: shown in rehearsals alone. */
export function SignHere({ draft, keys, take, askInstead, onSigned }: Props) {
  const say = words();
  const [passphrase, setPassphrase] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [faults, setFaults] = useState<readonly string[]>([]);
  const sign = async (event: Event) => {
    event.preventDefault();
    setBusy(true);
    const { opened, faults: unopened } = await openKeys(keys, passphrase);
    // Somebody has several keys that would do, and not the one that was chosen.
    const others = opened.map(({ key }) => key).filter((key) => !signersOf(draft).includes(key));
    const other = others.length > 0 ? await askInstead(others) : undefined;
    const { signed, unasked } = signWith(other ?? draft, opened);
    setBusy(false);
    setPassphrase("");
    setFaults([...unopened, ...unasked.map(({ name }) => words().notAsked(name))]);
    if (signed.signatures.size > draft.signatures.size) onSigned(signed);
  };
  return (
    <form class="draft-way" onSubmit={sign}>
      <h3>{say.here}</h3>
      <p>{say.hereHow}</p>
      <p>
        <label class="file-field">
          <input
            type="file"
            accept=".pem"
            multiple
            onChange={({ currentTarget }) => take(currentTarget.files)}
          />
          <span>{say.chooseKeys}</span>
        </label>{" "}
        {keys.map(({ name }) => name).join(", ")}
      </p>
      {keys.some(({ pem }) => isLocked(pem)) && (
        <p>
          <label>
            {say.passphrase}{" "}
            <input
              type="password"
              autocomplete="off"
              value={passphrase}
              onInput={({ currentTarget }) => setPassphrase(currentTarget.value)}
            />
          </label>
        </p>
      )}
      {keys.length > 0 && (
        <p>
          <button type="submit" class="primary" disabled={isBusy}>
            {isBusy ? say.signing : say.sign}
          </button>
        </p>
      )}
      {faults.map((fault) => (
        <p key={fault} class="draft-note" role="alert">
          {fault}
        </p>
      ))}
    </form>
  );
}

interface OpenKey {
  readonly name: string;
  /** The public one, in hex. */
  readonly key: string;
  readonly seed: Uint8Array;
}

async function openKeys(files: readonly KeyFile[], passphrase: string) {
  const opened: OpenKey[] = [];
  const faults: string[] = [];
  for (const { name, pem } of files) {
    try {
      const seed = await readKeyFile(pem, passphrase || undefined);
      opened.push({ name, key: toHex(publicKey(seed)), seed });
    } catch (fault) {
      if (!(fault instanceof LedgerError)) throw fault;
      faults.push(words().noDraft(name, fault.message));
    }
  }
  return { opened, faults };
}

function signWith(draft: Draft, keys: readonly OpenKey[]) {
  const signers = signersOf(draft);
  const asked = keys.filter(({ key }) => signers.includes(key));
  const signed = asked.reduce((next, { seed }) => signDraft(next, seed), draft);
  for (const { seed } of keys) seed.fill(0);
  return { signed, unasked: keys.filter((key) => !asked.includes(key)) };
}
