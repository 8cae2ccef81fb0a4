import { withPortal } from "./with_portal.tsx";

/** The documents of some subjects. Empty if they have none, or if the ledger has no portal. */
export const Documents = withPortal(() => import("./DocumentList.tsx"));

/** One document, displayed without a click. Empty if the ledger has no portal. */
export const InlineDocument = withPortal(() => import("./InlineDocument.tsx"));
