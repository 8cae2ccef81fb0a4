// The audit guide in both languages, as a regulator would follow it, including the packaged timer's command.
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { verify } from "circula";
import { expect, test } from "vitest";
import { program } from "../demo.ts";
import { demo, open } from "./fixture.ts";

const source = (path: string) => new URL(`../../../../${path}`, import.meta.url);
const text = (path: string | URL) => readFileSync(path, "utf8");
const accusations = /wash|fake|sham\b|padded|fraud|suspicious|real turnover|刷单|虚假|虚增|可疑/i;

const guides = [
  { language: "en", page: "docs/guides/audit.md", circular: "Returned through main partners" },
  { language: "zh", page: "docs/zh/audit.md", circular: "经主要交易对手回流" },
] as const;

export default function tests(): void {
  for (const { language, page: guide, circular } of guides) {
    const file = (name: string) => join(demo.directory, `audit-${language}`, name);
    const shell = (script: string, cwd = file(".")) =>
      spawnSync("bash", ["-euc", script], {
        cwd,
        encoding: "utf8",
        env: { PATH: `${file("bin")}:${dirname(program)}:/usr/bin:/bin`, HOME: file("."), LANG: "C.UTF-8" },
      });

    test(`the audit guide finds the ring (${language})`, () => {
      mkdirSync(file("bin"), { recursive: true });
      const blocks = [...text(source(guide)).matchAll(/^ *```(\w+)\n(.*?)^ *```/gms)];
      const commands = blocks.map(([, kind, lines = ""]) => (kind === "sh" ? lines : "echo @shown\n"));
      const script = commands.join("").replace("$PWD/circula-demo", demo.directory);
      const { status, stdout, stderr } = shell(script.replaceAll("nightly", `nightly-${language}`));
      expect(status, stderr).toBe(0);
      const printed = stdout.replace(/ +/g, " ").split("@shown");
      for (const [, , shown = ""] of blocks.filter(([, kind]) => kind === "text"))
        expect(printed.shift()).toContain(shown.trim());
      expect(stdout + text(file("audit.html"))).not.toMatch(accusations);

      const policy = text(join(demo.directory, "policy.txt"));
      for (const report of ["audit.html", "regional.html"])
        expect(verify(text(file(report)), policy)).toMatchObject({ kind: "document", verified: true });
      expect(text(file("audit.html"))).toContain("<h3>overdue");
      expect(text(file("regional.html"))).not.toContain("<h3>overdue");
      expect(new Set(text(file("regional.html")).match(/ev-\w{26}/g)).size).toBe(2);
    });

    test(`the audit's report leads to a sale in three clicks, and prints on A4 (${language})`, async () => {
      const page = await open("about:blank", language, true);
      page.removeAllListeners("request");
      await page.goto(pathToFileURL(file("audit.html")).href);
      const exchange = page.locator("article > details", { has: page.locator("rect.circular") });
      const kind = exchange.locator("> details", { hasText: circular });
      const pair = kind.locator("> details").first();
      const sale = pair.getByText(/^ev-/);
      for (const step of [exchange, kind, pair]) {
        expect(await sale.isVisible()).toBe(false);
        await step.locator("> summary").click();
      }
      expect(await sale.isVisible()).toBe(true);
      expect(text(file("deals.csv"))).toMatch(new RegExp(`${await sale.innerText()},.*,29400000,0,600000\n`));
      expect(await pair.getByRole("listitem").count()).toBe(2);

      // The demo has as many exchanges as the first page ever shows.
      expect(await page.locator(".first .bar").count()).toBe(8);
      await page.locator(".first ~ *, footer").evaluateAll((rest) => rest.map((part) => part.remove()));
      const printed = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
      expect(printed.match(/\/Type \/Page\b/g)).toHaveLength(1);
      expect(printed).toMatch(/MediaBox \[0 0 59[45][.\d]* 84[12]/);
    });

    test(`the nightly audit repeats a failed notice, and is then quiet (${language})`, () => {
      const home = file("circula-audit");
      copyFileSync(source("scripts/packaging/send"), join(home, "send"));
      const [, start = ""] =
        /^ExecStart=\/usr\/bin\/(.*)/m.exec(text(source("scripts/packaging/circula-audit.service"))) ?? [];
      const command = start.replace(/\/var\/(lib|cache)\/circula-audit/g, home);
      const night = (sendmail: string) => {
        writeFileSync(file("bin/sendmail"), `#!/bin/sh\n${sendmail}\n`, { mode: 0o755 });
        rmSync(file("mail"), { force: true });
        return shell(
          `export AUDIT_OPTIONS= AUDIT_MAIL_TO=a@example.org CIRCULA_LANG=${language}; ${command}`,
          home,
        );
      };
      const deliver = `cat >${file("mail")}`;

      expect(night("exit 75").stderr).toContain("E_UNAVAILABLE");
      expect(existsSync(join(home, "last.audit"))).toBe(false);
      expect(text(join(home, "audit.prom"))).toContain("circula_audit_complete 0\n");

      expect(night(deliver).status).toBe(0);
      const [headers, body = ""] = text(file("mail")).split("\n\n");
      expect(headers).toContain("To: a@example.org");
      expect(Buffer.from(body, "base64").toString()).toMatch(new RegExp(`${circular}.*882,000.00`));
      expect(text(join(home, "audit.prom"))).toMatch(
        /circula_audit_complete 1\n.*class="circular"} 88200000\n/s,
      );

      expect(night(deliver).status).toBe(0);
      expect(existsSync(file("mail"))).toBe(false);
    });
  }
}
