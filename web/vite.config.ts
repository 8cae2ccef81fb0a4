import { defineConfig } from "vite";
import { firstLoad } from "./first_load.ts";
import { sdkAlias } from "./sdk_alias.ts";
import { designPage } from "./tests/design_page.ts";

// While you work on the pages, a node answers: CIRCULA_NODE=http://127.0.0.1:8401 npm run dev -w web
const { CIRCULA_NODE: node = "http://127.0.0.1:8401" } = process.env;
const fromTheNode = {
  target: node,
  changeOrigin: true,
  // The node answers its own pages alone, and here another address serves them.
  configure: (proxy: {
    on(event: "proxyReq", to: (request: { removeHeader(name: string): void }) => void): void;
  }) => proxy.on("proxyReq", (request) => request.removeHeader("origin")),
};

export default defineConfig({
  root: import.meta.dirname,
  resolve: { alias: [sdkAlias] },
  worker: { format: "es" },
  build: {
    outDir: "../build/web/pages",
    emptyOutDir: true,
    target: ["chrome102", "safari16"],
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: "licences.md" },
    reportCompressedSize: false,
    // By default, a page loads about a hundred small files, each of which costs milliseconds even from the cache.
    rolldownOptions: {
      output: {
        codeSplitting: {
          groups: [
            { name: "shell", tags: ["$initial"] },
            { name: "common", minShareCount: 48 },
          ],
          inlineChunks: { maxSize: 12_000, maxDuplicatedSize: 100_000 },
        },
      },
    },
  },
  plugins: [firstLoad({ mostBytes: 150_000, without: "sm-crypto-v2" }), { ...designPage, apply: "serve" }],
  server: {
    host: "127.0.0.1",
    proxy: { "^/(v1|errors|tile|checkpoint|readyz|livez)": fromTheNode },
  },
});
