import { describe, expect, it } from "vitest";
import { toBase64 } from "../../src/crypto/bytes.ts";
import { formatVerifierKey } from "../../src/crypto/note.ts";
import { acceptCheckpoint, parsePolicy } from "../../src/crypto/policy.ts";
import { votingCosigners } from "../../src/crypto/witness_policy.ts";
import { policyFile, readGenesis } from "../../src/finality/genesis.ts";
import { readVoters, renewPolicy } from "../../src/finality/voters.ts";
import { verify } from "../../src/verify/verify.ts";
import { finalityFile } from "../finality/files.ts";
import { signedNote, type TestSigner, testSigner } from "../signed_notes.ts";

const log = testSigner("log.example", "log", 1);
const voter = testSigner("log.example/node/1", "cosignature", 2);
const successor = testSigner("log.example/node/2", "cosignature", 3);
const witness = testSigner("w.example", "cosignature", 4);

const checkpoint = (...cosigners: TestSigner[]) =>
  signedNote(`log.example\n5\n${toBase64(new Uint8Array(32))}\n`, [log, ...cosigners]);
const policyOf = (signer: TestSigner) =>
  `log ${formatVerifierKey(log)}\nwitness node ${formatVerifierKey(signer)}\ngroup finality 1 node\nquorum finality\n`;
/** As `circula policy witness` writes it. */
const witnessed = (policy: string) =>
  policy
    .replace("group finality", `witness outside:w.example ${formatVerifierKey(witness)}\ngroup finality`)
    .replace(
      "quorum finality",
      "group witnesses 1 outside:w.example\ngroup witnessed 2 finality witnesses\nquorum witnessed",
    );

describe("a trust policy with outside witnesses", () => {
  const policy = witnessed(policyOf(voter));

  it("requires both the voters and the witnesses", () => {
    expect(verify(checkpoint(voter, witness), policy).verified).toBe(true);
    expect(verify(checkpoint(voter), policy)).toMatchObject({ verified: false, reason: "policy" });
    expect(verify(checkpoint(witness), policy)).toMatchObject({ verified: false, reason: "policy" });
  });

  it("requires the witnesses under an earlier policy too", () => {
    const options = { earlier: [{ text: policyOf(voter), logSize: 5n }] };
    const renewed = witnessed(policyOf(successor));
    expect(verify(checkpoint(voter, witness), renewed, options).verified).toBe(true);
    expect(verify(checkpoint(voter), renewed, options).verified).toBe(false);
  });

  it("does not count a witness as a voter", () => {
    const accepted = acceptCheckpoint(parsePolicy(policy), checkpoint(voter, witness));
    expect(votingCosigners(accepted).map(({ name }) => name)).toEqual(["node"]);
  });

  it("keeps the witnesses when it is renewed", () => {
    const founding = readGenesis(finalityFile("genesis.json"));
    const voters = readVoters(founding, finalityFile("voters.json"));
    expect(renewPolicy(founding, voters, witnessed(policyFile(founding))).text).toBe(
      witnessed(finalityFile("voters.policy.txt")),
    );
  });
});
