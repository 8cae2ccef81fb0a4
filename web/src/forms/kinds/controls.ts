import type { Policy } from "../../ledger/controls/policy.ts";
import { lookUp } from "../lookup.ts";
import { type Adapters, prominent } from "./completion.ts";

export const controlAdapters: Adapters = {
  "approval-policy set": {
    inputs: () => ({ approval_rules: prominent, currency: prominent, registered_payouts_only: prominent }),
    async prefill(oid) {
      const policy = await lookUp<Policy>(`policy/${oid}`);
      return Number(policy?.pending_from_s) ? policy?.pending : policy?.current;
    },
  },
  "delegate grant": { inputs: () => ({ products: prominent }) },
};
