import { render } from "preact";
import { isSite } from "../connection.ts";
import { acceptSignInLinks } from "../identity/sign_in_link.ts";
import { Resumed } from "../identity/site/Resumed.tsx";
import { followOtherTabs } from "../session.ts";
import { App } from "./App.tsx";
import { ErrorBoundary } from "./ErrorBoundary.tsx";
import "../style.css";

function start(): void {
  acceptSignInLinks();
  followOtherTabs();

  const place = document.getElementById("pages");
  if (place)
    render(
      <ErrorBoundary>
        {isSite ? (
          <Resumed>
            <App />
          </Resumed>
        ) : (
          <App />
        )}
      </ErrorBoundary>,
      place,
    );
}

// These are the newest of the functions that the pages use.
if ("canParse" in URL && "any" in AbortSignal) start();
else void import("../polyfills.ts").then(start);
