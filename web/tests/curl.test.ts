import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { curlExample } from "../src/delivery/curl.ts";

test("a shell passes the provider's URL to curl as one argument, without expanding it", () => {
  const api = { url: "https://api.example.com/$(echo a)?q=`echo b`&r=\\\"; echo c #'!" };
  const example = curlExample("https://data.example.com", { subject: "", files: [], api }, "KEY");
  const printed = execFileSync("sh", ["-c", `curl() { printf '%s\\n' "$@"; }; ${example}`], {
    encoding: "utf8",
  });
  expect(printed.trimEnd().split("\n")).toEqual([
    "--fail",
    "https://api.example.com/%24(echo%20a)?q=%60echo%20b%60&r=%5c%22;%20echo%20c%20#'%21",
    "-H",
    "Authorization: Bearer KEY",
  ]);
});
