import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { type PageProps, to, useAddress } from "../address.ts";
import { ask } from "../api.ts";
import type { Status } from "../api_types.ts";
import { BareShell } from "../components/BareShell.tsx";
import { Button } from "../components/Button.tsx";
import { Loading } from "../components/Loading.tsx";
import { lazy } from "../components/lazy.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { isSite, publicLink } from "../connection.ts";
import { language } from "../language.ts";
import { useLoaded } from "../loaded.ts";
import { homeOf, ledgerLinks } from "../navigation.ts";
import { dismissFailure, useCurrency, watchOpening } from "../page_currency.ts";
import { usePortal } from "../portal/client.ts";
import { Header } from "./Header.tsx";
import { LedgerLine } from "./LedgerLine.tsx";
import { Outage } from "./Outage.tsx";
import { pages } from "./pages.ts";
import { useWho } from "./use_who.ts";
import { words } from "./words.ts";

const Restart = lazy(() => import("./restart/Restart.tsx"), { isQuiet: true });
const loadNotices = () => import("./not_current/NotCurrent.tsx");
const NotCurrent = lazy(async () => ({ default: (await loadNotices()).NotCurrent }));
const OldState = lazy(async () => ({ default: (await loadNotices()).OldState }));

/** Such as the ICP filing number. */
const OperatorLinks = () =>
  usePortal()?.links?.map(({ text, url }) => (
    <a key={url} href={url} target="_blank" rel="noreferrer">
      {text}
    </a>
  ));

export function App() {
  const address = useAddress();
  const [spoken, setSpoken] = useState(language());
  const { who, isKnown } = useWho(address.page);
  const [reloads, setReloads] = useState(0);
  const isDrawn = useRef(false);
  const main = useRef<HTMLElement>(null);
  // A visitor's home page used to be the catalogue, so a link to it can have a search or filters.
  const home = !who && address.query.size > 0 ? "catalogue" : homeOf(who);
  const route = address.page === "" || address.page === "overview" ? home : address.page;
  // The home page depends on the reader.
  const page = usePage(isKnown || route === address.page ? route : undefined);
  const place = [address.page, ...address.path].join("/");
  const reload = () => setReloads(reloads + 1);
  const { value: status } = useLoaded((signal) => ask<Status>("/v1/status", { signal }), [], {
    everyMs: 10_000,
  });
  const { failure, showsOldState } = usePageCurrency(route, reloads);

  // A new page begins at its top, for eyes and for screen readers; the first one does so by itself.
  const placeBefore = useRef(place);
  useEffect(() => {
    if (place === placeBefore.current) return;
    placeBefore.current = place;
    scrollTo(0, 0);
    main.current?.focus({ preventScroll: true });
  }, [place]);

  // The layout depends on the reader, so drawing it before the first page would make it jump.
  isDrawn.current ||= isKnown && page.state !== "loading";
  if (!isDrawn.current)
    return (
      <BareShell>
        <Loading />
      </BareShell>
    );

  // With another language everything is drawn anew, so that no component has to listen for it.
  return (
    <div key={spoken} class={who ? "shell member" : "shell visitor"}>
      <button type="button" class="skip" onClick={() => main.current?.focus()}>
        {words().toContent}
      </button>
      <Header who={who} route={route} redraw={() => setSpoken(language())} reload={reload} />
      <Outage who={who} route={route} />
      {status?.restart?.recent && <Restart restart={status.restart} />}
      {failure && (
        <main class="stack">
          <NotCurrent failure={failure} reload={reload} />
        </main>
      )}
      {/* Hidden and not removed, so that a form keeps its values. */}
      <main id="main" class="stack" tabIndex={-1} ref={main} hidden={failure !== undefined}>
        {showsOldState && <OldState reload={reload} />}
        {page.state === "missing" && <NoPage />}
        {page.state === "failed" && <OutOfDate />}
        {(page.state === "loading" || !isKnown) && <Loading />}
        {page.state === "ready" && isKnown && (
          <page.Page key={`${who?.oid} ${place} ${reloads}`} {...address} who={who} />
        )}
      </main>
      <footer class="quiet">
        <nav class="row" aria-label={words().ledger}>
          {ledgerLinks.map((link) => (
            <a key={link} href={to(link)}>
              {words().pages[link]}
            </a>
          ))}
          <a href={to("help")}>{words().help}</a>
          {isSite && <OperatorLinks />}
        </nav>
        <LedgerLine status={status} />
        <div class="print-only">{publicLink(location.hash)}</div>
      </footer>
    </div>
  );
}

/** These pages are needed during an outage, and show no ledger state as current. */
const outageRoutes = ["nodes", "settings", "help", "sign-in"];

function usePageCurrency(route: string, reloads: number) {
  useLayoutEffect(() => {
    const stop = new AbortController();
    dismissFailure();
    watchOpening(async () => {
      if (!outageRoutes.includes(route))
        await (await import("../proof/check.ts")).confirmCurrent(stop.signal);
    });
    return () => stop.abort();
  }, [location.hash, route, reloads]);
  return useCurrency();
}

type PageState =
  | { state: "loading" | "missing" | "failed" }
  | { state: "ready"; name: string; Page: ComponentType<PageProps> };

function usePage(name: string | undefined): PageState {
  const [page, setPage] = useState<PageState>({ state: "loading" });
  useLayoutEffect(() => {
    if (name === undefined) return;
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

function NoPage() {
  const say = words();
  return <PageHeader title={say.noPage} actions={<Button href="#/">{say.pages.overview}</Button>} />;
}

function OutOfDate() {
  const say = words();
  return (
    <PageHeader
      title={say.loadFailed}
      actions={<Button onClick={() => location.reload()}>{say.reload}</Button>}
    >
      {say.loadFailedWhy}
    </PageHeader>
  );
}
