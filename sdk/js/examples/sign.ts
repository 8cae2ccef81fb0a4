import { readFileSync, writeFileSync } from "node:fs";
import {
  missingSigners,
  readDraft,
  readKeyFile,
  recordSentence,
  recordView,
  signDraft,
  writeDraft,
} from "circula";

const draft = readDraft(readFileSync("deal.json", "utf8"));
for (const record of draft.records) console.log(recordSentence(record), recordView(record)); // out of its bytes
const signed = signDraft(draft, await readKeyFile(readFileSync("officer.pem", "utf8"), "passphrase"));
writeFileSync("deal.json", writeDraft(signed));
console.log(`${missingSigners(signed).length} more must sign`);
