import { join } from "node:path";

/** The web UI and its tests import the SDK's sources, so they need no build of the package. */
export const sdkAlias = {
  find: /^circula$/,
  replacement: join(import.meta.dirname, "../sdk/js/src/index.ts"),
};
