import { render } from "preact";
import { App } from "./App.tsx";
import "../style.css";

const place = document.getElementById("pages");
if (place) render(<App />, place);
