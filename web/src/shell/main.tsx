import { render } from "preact";
import { acceptSignInLinks } from "../identity/sign_in_link.ts";
import { prepareProofs } from "../proof/check.ts";
import { followOtherTabs } from "../session.ts";
import { App } from "./App.tsx";
import "../style.css";

acceptSignInLinks();
followOtherTabs();
prepareProofs();

const place = document.getElementById("pages");
if (place) render(<App />, place);
