import { lazy } from "../components/lazy.tsx";

/** The review, the signature and the result. It keeps its first `records`; change its `key` to replace them. */
export const DraftToSign = lazy(() => import("./DraftFlow.tsx"));
