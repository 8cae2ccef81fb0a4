// The lines by which a trust policy requires outside witnesses as well as the voters (docs/operations/witnesses.md).
import type { AcceptedCheckpoint, Policy } from "./policy.ts";

const witnessGroup = "witnesses";
const witnessedQuorum = "witnessed";
const isOutside = ({ name }: { readonly name: string }) => name.startsWith("outside:");
const groupOf = (policy: Policy, name: string) => policy.groups.find((group) => group.name === name);

/** `policy` with the outside witnesses that `source` requires instead of its own; unchanged if `source` has none. */
export function withWitnessesOf(source: Policy, policy: Policy): Policy {
  const group = groupOf(source, witnessGroup);
  const outside = source.witnesses.filter(isOutside);
  if (source.quorum !== witnessedQuorum || !group || outside.length === 0) return policy;
  const voters = groupOf(policy, witnessedQuorum)?.members[0] ?? policy.quorum;
  return {
    logs: policy.logs,
    witnesses: [...policy.witnesses.filter((witness) => !isOutside(witness)), ...outside],
    groups: [
      ...policy.groups.filter(({ name }) => name !== witnessGroup && name !== witnessedQuorum),
      group,
      { name: witnessedQuorum, threshold: 2, members: [voters, witnessGroup] },
    ],
    quorum: witnessedQuorum,
  };
}

/** The cosigners of a checkpoint, without outside witnesses. */
export function votingCosigners({ cosigners }: AcceptedCheckpoint): AcceptedCheckpoint["cosigners"] {
  return cosigners.filter((cosigner) => !isOutside(cosigner));
}
