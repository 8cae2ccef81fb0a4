import "../polyfills.ts";
import { render } from "preact";
import { Verifier } from "./Verifier.tsx";
import "../style.css";

const place = document.getElementById("pages");
if (place) render(<Verifier />, place);
