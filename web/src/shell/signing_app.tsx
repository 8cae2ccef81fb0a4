// The entry point of circula.html.

import "../polyfills.ts";
import { render } from "preact";
import { to } from "../address.ts";
import { connection, sealConnectionWith } from "../connection.ts";
import * as seals from "../connection_seals.ts";
import { Setup } from "../pages/settings/Setup.tsx";
import "../style.css";

const isFromDisk = location.protocol === "file:";
const place = document.getElementById("pages");

sealConnectionWith(seals);
if (!location.hash) history.replaceState(history.state, "", to("sign-in"));

if (isFromDisk && connection()) void import("./main.tsx");
else if (place) render(<Setup isFromDisk={isFromDisk} />, place);
