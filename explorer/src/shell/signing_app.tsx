// The entry point of circula.html.

import { render } from "preact";
import { connection } from "../identity/connection.ts";
import { Setup } from "../pages/settings/Setup.tsx";
import "../style.css";

const isFromDisk = location.protocol === "file:";
const place = document.getElementById("pages");

if (isFromDisk && connection()) void import("./main.tsx");
else if (place) render(<Setup isFromDisk={isFromDisk} />, place);
