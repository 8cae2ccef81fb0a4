import { lazy } from "../components/lazy.tsx";

/** The recipient's panel on the page of a contract, a standalone licence or a sharing request. */
export const GetData = lazy(() => import("./Panel.tsx"));
