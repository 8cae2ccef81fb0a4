import { gzipSync } from "node:zlib";
import type { Plugin } from "vite";

interface Limits {
  /** Compressed. */
  readonly mostBytes: number;
  /** A package that no page may load at first. */
  readonly without: string;
}

const isRouter = (id: string) => id.endsWith("/shell/pages.ts");

/** Fails the build if the shell and any one page break the limits. Code that a page loads later is excluded. */
export function firstLoad({ mostBytes, without }: Limits): Plugin {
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
        for (const name of needed) {
          const file = files[name];
          if (file?.type !== "chunk") continue;
          for (const part of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) needed.add(part);
        }
        return [...needed];
      };
      const bytesWith = (...roots: string[]) =>
        withImports(...roots).reduce((sum, name) => sum + (sizes.get(name) ?? 0), 0);
      const chunks = all.filter((file) => file.type === "chunk");
      const containing = (path: string) =>
        chunks
          .filter(({ moduleIds }) => moduleIds.some((id) => id.includes(path)))
          .map(({ fileName }) => fileName);
      const shell = ["index.html", ...chunks.filter((chunk) => chunk.isEntry).map((chunk) => chunk.fileName)];
      const router = chunks.find((chunk) => chunk.moduleIds.some(isRouter));
      // The shell also imports the error catalogue, which is not a page.
      const catalogue = containing("/errors/chinese.ts");
      const [largest] = (router?.dynamicImports ?? [])
        .filter((name) => !catalogue.includes(name))
        .map((page) => ({ page, bytes: bytesWith(...shell, page) }))
        .sort((a, b) => b.bytes - a.bytes);
      if (!largest) return this.error("no pages found in shell/pages.ts");

      const pagesId = router?.moduleIds.find(isRouter) ?? "";
      for (const id of this.getModuleInfo(pagesId)?.dynamicallyImportedIds ?? []) {
        const loaded = withImports(...shell, ...containing(id));
        if (containing(`/node_modules/${without}/`).some((name) => loaded.includes(name)))
          this.error(`${id} loads ${without}. Defer code with import().`);
      }

      const kB = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;
      const report = `first load: ${kB(bytesWith(...shell))} for the shell, ${kB(largest.bytes)} with ${largest.page}`;
      if (largest.bytes > mostBytes)
        this.error(`${report}; the limit is ${kB(mostBytes)}. Defer code with import().`);
      this.info(report);
    },
  };
}
