import { Menu } from "lucide-preact";
import { Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { signInLink, to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { Button } from "../components/Button.tsx";
import { LanguageSwitch } from "../components/LanguageSwitch.tsx";
import { SearchField } from "../components/SearchField.tsx";
import { homeOf, type Link, linkOf, menuOf } from "../navigation.ts";
import { usePortal } from "../portal/client.ts";
import { OperatorName } from "../portal/Operator.tsx";
import { Account } from "./Account.tsx";
import { TaskCount } from "./TaskCount.tsx";
import { words } from "./words.ts";

interface Props {
  readonly who: Who | undefined;
  readonly route: string;
  readonly reload: () => void;
  readonly redraw: () => void;
}

export function Header({ who, route, redraw, reload }: Props) {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => setOpen(false), [location.hash]);
  const say = words();

  const reopen = () => {
    setOpen(false);
    reload();
  };
  const isCurrent = (link: Link) => linkOf(route) === (link === "overview" ? homeOf(who) : link);
  const linkTo = (link: Link, isMarked: boolean) => ({
    href: to(link),
    onClick: () => location.hash === to(link) && reopen(),
    "aria-current": isMarked ? ("page" as const) : undefined,
  });
  return (
    <header class={isOpen ? "top-bar is-open" : "top-bar"}>
      <Mark />
      <nav class="menu" aria-label={say.menu}>
        {menuOf(who).map(({ name, icon: Icon, first, links }) => (
          <Fragment key={name}>
            <a {...linkTo(first, links.length === 1 && isCurrent(first))}>
              {Icon && <Icon />}
              {say.pages[name]}
              {name === "tasks" && who && <TaskCount key={who.oid} who={who} />}
            </a>
            {links.length > 1 && links.some(isCurrent) && (
              <div class="submenu">
                {links.map((link) => (
                  <a key={link} {...linkTo(link, isCurrent(link))}>
                    {say.pages[link]}
                  </a>
                ))}
              </div>
            )}
          </Fragment>
        ))}
      </nav>
      <SearchField />
      <LanguageSwitch redraw={redraw} />
      {who ? <Account who={who} /> : route !== "sign-in" && <Button href={signInLink()}>{say.signIn}</Button>}
      <button
        type="button"
        class="menu-toggle"
        aria-label={say.menu}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Menu />
      </button>
    </header>
  );
}

function Mark() {
  const portal = usePortal();
  return (
    <a class={portal ? "mark operator" : "mark"} href="#/">
      {portal?.logo.startsWith("data:image/") && <img src={portal.logo} alt="" />}
      {portal ? <OperatorName portal={portal} /> : "Circula"}
    </a>
  );
}
