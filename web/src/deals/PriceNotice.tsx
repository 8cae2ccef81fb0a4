import { withPortal } from "../documents/with_portal.tsx";

export const PriceNotice = withPortal(() => import("./PriceStatus.tsx"));
