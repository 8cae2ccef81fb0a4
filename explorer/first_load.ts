import { gzipSync } from "node:zlib";
import type { Plugin } from "vite";

/** Fails the build if the shell and any one page exceed a compressed size. Code that a page loads later is excluded. */
export function firstLoad({ mostBytes }: { mostBytes: number }): Plugin {
  return {
    name: "first-load",
    apply: "build",
    enforce: "post",
    writeBundle(_, files) {
      const all = Object.values(files);
      const sizes = new Map(
        all.map((file) => [file.fileName, gzipSync(file.type === "chunk" ? file.code : file.source).length]),
      );
      const withImports = (...roots: string[]) => {
        const needed = new Set(roots);
        let bytes = 0;
        for (const name of needed) {
          const file = files[name];
          bytes += sizes.get(name) ?? 0;
          if (file?.type !== "chunk") continue;
          for (const part of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) needed.add(part);
        }
        return bytes;
      };
      const chunks = all.filter((file) => file.type === "chunk");
      const shell = ["index.html", ...chunks.filter((chunk) => chunk.isEntry).map((chunk) => chunk.fileName)];
      const router = chunks.find((chunk) => chunk.moduleIds.some((id) => id.endsWith("/shell/pages.ts")));
      const [largest] = (router?.dynamicImports ?? [])
        .map((page) => ({ page, bytes: withImports(...shell, page) }))
        .sort((a, b) => b.bytes - a.bytes);
      if (!largest) return this.error("no pages found in shell/pages.ts");

      const kB = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;
      const report = `first load: ${kB(withImports(...shell))} for the shell, ${kB(largest.bytes)} with ${largest.page}`;
      if (largest.bytes > mostBytes)
        this.error(`${report}; the limit is ${kB(mostBytes)}. Defer code with import().`);
      this.info(report);
    },
  };
}
