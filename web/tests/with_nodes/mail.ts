// A real SMTP server on loopback, which requires STARTTLS and a password.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, vi } from "vitest";
import { waitMs } from "../browser.ts";

export interface Mail {
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
}

export type MailServer = Awaited<ReturnType<typeof startMailServer>>;

export async function startMailServer(directory: string) {
  const script = join(import.meta.dirname, "../../../tests/e2e/mail_server.py");
  const child = spawn("/usr/bin/python3", [script, directory], { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "close");
  const lines = createInterface(child.stdout);
  const [port] = await Promise.race([once(lines, "line"), ended]);
  if (child.exitCode !== null) throw new Error("The mail server needs aiosmtpd. Run: scripts/setup test-all");
  const mails: Mail[] = [];
  lines.on("line", (line) => mails.push(JSON.parse(line)));
  return {
    mails,
    /** For `startPortal`. */
    settings: {
      url: `smtp://127.0.0.1:${port}`,
      from: "portal@exchange.example",
      user: "portal",
      password_file: join(directory, "mail-password"),
      ca_file: join(directory, "mail-ca.pem"),
    },
    /** Waits for a mail whose text contains a link to such a page, and returns that link. */
    link(recipient: string, page: RegExp): Promise<string> {
      const links = () =>
        mails.filter(({ to }) => to.includes(recipient)).flatMap(({ text }) => text.match(/http\S+/g) ?? []);
      const find = () =>
        links().findLast((link) => page.test(new URL(link).hash)) ??
        expect.fail(`${recipient} has no link like ${page}, only ${links().join(" ")}`);
      return vi.waitFor(find, { timeout: waitMs });
    },
    async stop() {
      child.kill();
      await ended;
    },
  };
}
