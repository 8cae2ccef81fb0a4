import { createHash } from "node:crypto";
import type { Plugin, UserConfig } from "vite";
import { sdkAlias } from "./sdk_alias.ts";

/** The name under which Vite must emit the licences of the bundled packages. */
const licenceFile = "licences.md";

/** Builds a page as one file that opens from disk. `allowed` adds directives to a policy that forbids all connections. */
export function singleFileConfig(input: string, allowed: readonly string[] = []): UserConfig {
  return {
    root: import.meta.dirname,
    base: "./",
    resolve: {
      alias: [sdkAlias, { find: /\?worker$/, replacement: "?worker&inline" }],
    },
    publicDir: false,
    build: {
      outDir: "../build/web",
      emptyOutDir: false,
      target: ["chrome102", "safari16"],
      modulePreload: false,
      license: { fileName: licenceFile },
      reportCompressedSize: false,
      rolldownOptions: { input, output: { codeSplitting: false } },
    },
    plugins: [singleFile(allowed)],
  };
}

/** Inlines the script, the style and the licence notices, and adds a content security policy with their hashes. */
function singleFile(allowed: readonly string[]): Plugin {
  return {
    name: "single-file",
    apply: "build",
    enforce: "post",
    // Runs after Vite's own plugin has emitted the licences.
    generateBundle: {
      order: "post",
      handler(_, files) {
        const separate = Object.values(files).find(
          ({ type, fileName }) => type === "asset" && !/\.(css|html|md)$/.test(fileName),
        );
        if (separate) this.error(`${separate.fileName} cannot be inlined. Import workers with "?worker".`);
        let script = "";
        let style = "";
        for (const [name, file] of Object.entries(files)) {
          if (file.type === "chunk") script += file.code;
          else if (name.endsWith(".css")) style += file.source;
          else continue;
          delete files[name];
        }
        const page = Object.values(files).find(({ fileName }) => fileName.endsWith(".html"));
        if (page?.type !== "asset") this.error("the page is missing");
        const licences = files[licenceFile];
        if (licences?.type !== "asset") this.error(`${licenceFile} is missing: set build.license`);
        delete files[licenceFile];
        const notices = String(licences.source).replaceAll("&", "&amp;").replaceAll("<", "&lt;");
        // Within a script, this would end it.
        script = script.replaceAll("</script", "<\\/script").replaceAll("<!--", "<\\!--");
        // The HTML parser replaces NUL, after which the script would not match its hash.
        script = script.replaceAll("\0", "\\x00");
        const policy = `default-src 'none'; script-src ${hash(script)}; style-src ${hash(style)}; base-uri 'none'; form-action 'none'`;
        page.source = String(page.source)
          .replace(/\s*<(script|link)\b[^>]*(src|href)="[^"]*"[^>]*>(<\/script>)?/g, "")
          .replace(
            '<meta charset="utf-8">',
            (charset) =>
              `${charset}\n    <meta http-equiv="Content-Security-Policy" content="${[policy, ...allowed].join("; ")}">`,
          )
          .replace("</body>", () => `  <pre id="licences" hidden>\n${notices}</pre>\n  </body>`)
          .replace("</head>", () => `  <style>${style}</style>\n  </head>`)
          .replace("</body>", () => `  <script type="module">${script}</script>\n  </body>`);
      },
    },
  };
}

const hash = (text: string) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
