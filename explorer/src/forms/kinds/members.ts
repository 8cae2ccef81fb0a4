import { fromView, Member, toView } from "circula";
import { NewKey } from "../controls/NewKey.tsx";
import { lookUp } from "../lookup.ts";
import { words } from "../words.ts";
import { type Adapter, type Adapters, computed, prominent } from "./completion.ts";

const newKey: Adapter = { inputs: () => ({ public_key: { Assistant: NewKey } }) };

const invitedNode = (role: "learner" | "voter"): Adapter => ({
  inputs: () => ({
    add: computed,
    invitation: { caption: words().invitation, file: "text", required: true },
  }),
  complete(body) {
    try {
      const guest = fromView(Member, JSON.parse(body.text("invitation")).view.guest);
      body.set("add", [toView(Member, { ...guest, role })]);
    } catch {
      body.refuse("invitation", words().badInvitation);
    }
  },
});

export const memberAdapters: Adapters = {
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
  "node add": invitedNode("learner"),
  "node replace": invitedNode("voter"),
};
