import type { Plugin } from "vite";

/** Adds #/design, the gallery of components, to the table of pages. */
export const designPage: Plugin = {
  name: "design-page",
  enforce: "pre",
  transform: (code, id) =>
    id.endsWith("/src/shell/pages.ts")
      ? `${code}pages.design = () => import("../../tests/Design.tsx");`
      : undefined,
};
