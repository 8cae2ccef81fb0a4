import { UserText } from "../../components/UserText.tsx";
import { words } from "../../draft/review/words.ts";
import { useKeyNames } from "../../identity/key_names.ts";

/** The holders of those keys that belong to the reader's organisation. */
export default function People({ keys, reader }: { keys: readonly string[]; reader: string }) {
  const names = useKeyNames(reader);
  const known = keys.flatMap((key) => names.get(key) ?? []);
  if (known.length === 0) return null;
  return (
    <>
      {[...new Set(known)].map((name) => (
        <div key={name}>
          <UserText text={name} />
        </div>
      ))}
      <div class="quiet">{words().namesUnproven}</div>
    </>
  );
}
