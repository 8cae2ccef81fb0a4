// `circula/internal`: for the web UI only. The package does not export it, so these names may change.

export { chainIdIn } from "../client/chain_memory.ts";
export { readCurrentProof } from "../client/current_proof.ts";
export { type ProofPosition, positionOf } from "../client/proof_position.ts";
export { answersPath, isKeyOf } from "../client/requested.ts";
export { originInLink } from "../connector/origin.ts";
export { type BankRow, bankRowClassifier } from "../tables/bank_rows.ts";
export { simplified } from "../tables/scripts.ts";
