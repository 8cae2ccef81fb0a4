import { Admission } from "../controls/Admission.tsx";
import { NewKey } from "../controls/NewKey.tsx";
import { lookUp } from "../lookup.ts";
import { type Adapter, type Adapters, computed, prominent } from "./completion.ts";

const newKey: Adapter = { inputs: () => ({ public_key: { Assistant: NewKey } }) };

export const memberAdapters: Adapters = {
  "org register": { inputs: () => ({ first_key: { Assistant: Admission } }) },
  "org update": {
    inputs: () => ({
      oid: { ...computed, defaultsToAuthor: true },
      "profile.name": { required: true },
      "profile.region": prominent,
      "profile.industry": prominent,
      "profile.contact": computed,
    }),
    prefill: lookUp<object>,
  },
  "key add": newKey,
  "key rotate": newKey,
};
