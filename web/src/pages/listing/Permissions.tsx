import type { Shape } from "circula";
import { Check, X } from "lucide-preact";
import { words } from "../../listings/listing_words.ts";

type Act = Shape<"LicenceAct">;

/** Prohibitions that buyers most often overlook. */
const notable = ["download", "train", "derive", "redistribute"] as const;

/** A licence's acts in plain words. */
export function Permissions({ acts = [] }: { acts: readonly Act[] | undefined }) {
  const say = words();
  const texts: Readonly<Partial<Record<Act, string>>> = say.acts;
  const list = (title: string, shown: readonly Act[], isAllowed: boolean) =>
    shown.length > 0 && (
      <div>
        <h3>{title}</h3>
        <ul class="permissions" data-tone={isAllowed ? "valid" : "down"}>
          {shown.map((act) => (
            <li key={act}>
              {isAllowed ? <Check /> : <X />} {texts[act] ?? act}
            </li>
          ))}
        </ul>
      </div>
    );
  return (
    <div class="columns halves">
      {list(say.may, acts, true)}
      {list(
        say.mayNot,
        notable.filter((act) => !acts.includes(act)),
        false,
      )}
    </div>
  );
}
