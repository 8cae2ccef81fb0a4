import { useState } from "preact/hooks";
import { isSite } from "../../connection.ts";
import { containsPrivateKey } from "../../documents/private_key.ts";
import { words as documentWords } from "../../documents/words.ts";
import { findOrganisation } from "../../joining/application.ts";
import { check, type Entries, type Errors, type Needs, tidied } from "../../joining/entries.ts";
import { words } from "../../joining/words.ts";

async function contentError(file: File | undefined): Promise<string | undefined> {
  const say = documentWords();
  return file?.text().then(
    (text) => (containsPrivateKey(text) ? say.privateKey(file.name) : undefined),
    () => say.unreadable,
  );
}

/** The state of an application form. */
export function useEntries(initial: () => Entries) {
  const [entries, setEntries] = useState(initial);
  const [errors, setErrors] = useState<Errors>({});
  const change = (changed: Partial<Entries>) => {
    setEntries((before) => ({ ...before, ...("oid" in changed && { replaces: "" }), ...changed }));
    setErrors((before) => Object.fromEntries(Object.entries(before).filter(([name]) => !(name in changed))));
  };
  /** Shows the faults. Without any, returns the tidied entries and their organisation. */
  const validate = async (needs: Needs) => {
    const say = words().errors;
    const ready = tidied(entries);
    const found = check(ready, needs);
    const member = found.oid ? undefined : await findOrganisation(ready.oid);
    const isMember = isSite ? say.hasJoined : say.isMember;
    const mismatch = needs.purpose === "join" ? member && isMember : !member && say.isNoMember;
    const all = {
      ...found,
      oid: found.oid ?? (mismatch || undefined),
      licence: found.licence ?? (await contentError(ready.licence)),
    };
    setErrors(all);
    return Object.values(all).some(Boolean) ? undefined : { ready, member };
  };
  return { entries, errors, change, validate };
}
