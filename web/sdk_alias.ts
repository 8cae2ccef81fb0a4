import { join } from "node:path";

/** The web UI and its tests import the SDK's sources, so they need no build of the package. */
export const sdkAlias = {
  find: /^circula(\/\w+)?$/,
  replacement: join(import.meta.dirname, "../sdk/js/src$1/index.ts"),
};
