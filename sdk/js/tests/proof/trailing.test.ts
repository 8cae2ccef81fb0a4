// A verdict covers the whole file.
import { expect, it } from "vitest";
import { readGenesis } from "../../src/finality/genesis.ts";
import { verify } from "../../src/verify/verify.ts";
import { finalityFile } from "../finality/files.ts";
import { proofFile } from "./files.ts";

const founding = readGenesis(finalityFile("genesis.json"));

it.each([
  "value.bundle.json",
  "settled.receipt.json",
  "checkpoint.txt",
  "../documents/income.en.html",
  "../finality/voters.json",
  "../finality/headers.evidence.json",
])("%s does not verify with further content", (name) => {
  const file = proofFile(name);
  const policy = proofFile(name.endsWith(".html") ? "../documents/policy.txt" : "policy.txt");
  const isVerified = (text: string) => verify(text, policy, { founding }).verified;
  expect(isVerified(file)).toBe(true);
  const longer = [
    file + file,
    `${file}Paid in full\n`,
    `${file}\n}\n{`,
    file + proofFile("period.bundle.json"),
    ...(name.endsWith(".json") ? [file.replace(/\}\s*$/, ',"note":"Paid in full"}\n')] : []),
  ];
  expect(longer.map(isVerified)).toEqual(longer.map(() => false));
});
