import { defaultClientConditions, defineConfig } from "vite";
import { licenceFile, singleFile } from "./single_file.ts";

// verify.html: one file that opens from a disk.
export default defineConfig({
  root: import.meta.dirname,
  base: "./",
  resolve: { conditions: ["circula-source", ...defaultClientConditions] },
  publicDir: false,
  build: {
    outDir: "../build/web",
    emptyOutDir: false,
    target: "es2022",
    modulePreload: { polyfill: false },
    license: { fileName: licenceFile },
    reportCompressedSize: false,
    rolldownOptions: { input: "verify.html" },
  },
  plugins: [singleFile()],
});
