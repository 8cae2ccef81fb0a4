import { to } from "../address.ts";
import { ask } from "../api.ts";
import type { Who } from "../api_types.ts";
import { Quoted } from "../components/Quoted.tsx";
import { SearchField } from "../components/SearchField.tsx";
import { type Language, language } from "../language.ts";
import { forgetSession } from "../session.ts";
import { LedgerLine } from "./LedgerLine.tsx";
import { linksFor } from "./links.ts";
import { words } from "./words.ts";

interface Props {
  readonly who: Who | undefined;
  readonly page: string;
  readonly speak: (language: Language) => void;
}

export function Header({ who, page, speak }: Props) {
  const say = words();
  return (
    <header class="head">
      <div class="head-line">
        <a class="mark" href="#/">
          Circula
        </a>
        <nav aria-label={say.pages}>
          {linksFor(who).map((name) => (
            <a key={name} href={to(name)} aria-current={name === page ? "page" : undefined}>
              {say.links[name]}
            </a>
          ))}
        </nav>
        {(page !== "" || who) && <SearchField />}
        <OtherLanguage speak={speak} />
        {who && <SignedIn who={who} />}
      </div>
      <LedgerLine />
    </header>
  );
}

function OtherLanguage({ speak }: { speak: (language: Language) => void }) {
  const other =
    language() === "en"
      ? ({ code: "zh", name: "中文" } as const)
      : ({ code: "en", name: "English" } as const);
  return (
    <button type="button" class="language" lang={other.code} onClick={() => speak(other.code)}>
      {other.name}
    </button>
  );
}

function SignedIn({ who }: { who: Who }) {
  const signOut = async () => {
    // The session ends here whatever the node says; there it ends within the hour.
    await ask("/v1/session", { method: "DELETE" }).catch(() => undefined);
    forgetSession();
    location.hash = "#/";
    location.reload();
  };
  return (
    <span class="who">
      <Quoted text={who.name} most={60} />{" "}
      <button type="button" onClick={signOut}>
        {words().signOut}
      </button>
    </span>
  );
}
