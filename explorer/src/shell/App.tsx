import type { ComponentType } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { type PageProps, useAddress } from "../address.ts";
import { ApiProblem, ask } from "../api.ts";
import type { Who } from "../api_types.ts";
import { Loading } from "../components/Loading.tsx";
import { chooseLanguage, type Language, language, locale } from "../language.ts";
import { forgetSession, sessionToken } from "../session.ts";
import { Header } from "./Header.tsx";
import { pages } from "./pages.ts";
import { words } from "./words.ts";

export function App() {
  const address = useAddress();
  const [spoken, setSpoken] = useState(language());
  const { who, isKnown } = useWho(address.page);
  const main = useRef<HTMLElement>(null);
  const page = usePage(address.page === "" && who ? "overview" : address.page);
  const place = [address.page, ...address.path].join("/");

  useEffect(() => {
    document.documentElement.lang = locale();
  }, [spoken]);

  // A new page begins at its top, for eyes and for screen readers; the first one does so by itself.
  const placeBefore = useRef(place);
  useEffect(() => {
    if (place === placeBefore.current) return;
    placeBefore.current = place;
    scrollTo(0, 0);
    main.current?.focus({ preventScroll: true });
  }, [place]);

  const speak = (to: Language) => {
    chooseLanguage(to);
    setSpoken(to);
  };

  // With another language everything is drawn anew, so that no component has to listen for it.
  return (
    <div key={spoken} class="sheet">
      <button type="button" class="skip" onClick={() => main.current?.focus()}>
        {words().toContent}
      </button>
      <Header who={who} page={address.page} speak={speak} />
      <main id="main" tabIndex={-1} ref={main}>
        {page.state === "missing" && <NoPage />}
        {page.state === "failed" && <OutOfDate />}
        {(page.state === "loading" || !isKnown) && <Loading />}
        {page.state === "ready" && isKnown && <page.Page key={place} {...address} who={who} />}
      </main>
      <footer class="quiet">
        {words().notProof}
        <div class="address">{location.href}</div>
      </footer>
    </div>
  );
}

type PageState =
  | { state: "loading" | "missing" | "failed" }
  | { state: "ready"; name: string; Page: ComponentType<PageProps> };

function usePage(name: string): PageState {
  const [page, setPage] = useState<PageState>({ state: "loading" });
  useEffect(() => {
    let isWanted = true;
    const show = (next: PageState) => isWanted && setPage(next);
    const load = Object.hasOwn(pages, name) ? pages[name] : undefined;
    if (load) {
      load().then(
        (module) => show({ state: "ready", name, Page: module.default }),
        () => show({ state: "failed" }),
      );
    } else {
      show({ state: "missing" });
    }
    return () => {
      isWanted = false;
    };
  }, [name]);
  return page.state === "ready" && page.name !== name ? { state: "loading" } : page;
}

/** Asked again on each page, because a session may have ended, or begun. */
function useWho(page: string): { who: Who | undefined; isKnown: boolean } {
  const token = sessionToken();
  const [answer, setAnswer] = useState<{ token?: string | undefined; who?: Who }>({});
  useEffect(() => {
    if (!token) return setAnswer({});
    ask<Who>("/v1/whoami").then(
      (who) => setAnswer({ token, who }),
      (fault) => {
        const hasEnded = fault instanceof ApiProblem && fault.problem.code === "E_SESSION";
        if (hasEnded) forgetSession();
        setAnswer(hasEnded ? {} : { token });
      },
    );
  }, [token, page]);
  return { who: answer.who, isKnown: answer.token === token };
}

function NoPage() {
  return (
    <>
      <h1>{words().noPage}</h1>
      <p>
        <a href="#/">{words().noPageWayOut}</a>
      </p>
    </>
  );
}

function OutOfDate() {
  return (
    <>
      <h1>{words().outOfDate}</h1>
      <p>
        <button type="button" onClick={() => location.reload()}>
          {words().reload}
        </button>
      </p>
    </>
  );
}
