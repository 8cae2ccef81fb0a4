// Records 1 ORG and 2 KEY: who may act, and with which keys.
import type { Body, Sentences } from "../body.ts";

const because = (body: Body) => (body.has("reason") ? `，原因：${body.quoted("reason")}` : "");

export const memberSentences: Sentences = {
  "1.register": (org) =>
    `${org.below("profile").quoted("name")}（${org.code("oid")}）作为${org.terms("kinds")}加入；持有密钥 ` +
    `${org.key("first_key")} 的人是其首位管理员`,
  "1.suspend": (org) => `${org.organisation("oid")} 被暂停${because(org)}`,
  "1.reinstate": (org) => `${org.organisation("oid")} 不再被暂停`,
  "1.exit": (org) => `${org.organisation("oid")} 永久退出账本，不能再签署任何记录`,
  "2.add": (key) => {
    const until = key.lastValid("not_after");
    return (
      `持有密钥 ${key.key("public_key")} 的人可以作为${key.term("usage")}代表作者所在的机构签署` +
      (until && `，至 ${until} 为止`)
    );
  },
  "2.rotate": (key) => {
    const until = key.lastValid("overlap_until");
    return `密钥 ${key.key("public_key")} 取代 ${key.key("replaces")}${until && `，后者仍可签署至 ${until}`}`;
  },
  "2.revoke": (key) => {
    const since = key.time("compromised_since");
    return (
      `密钥 ${key.key("public_key")} 永远不能再签署${because(key)}` +
      (since && `；自 ${since} 起可能已被他人掌握`)
    );
  },
  "2.recover": (key) =>
    `持有密钥 ${key.key("public_key")} 的人成为 ${key.organisation("oid")} 的管理员，该机构已失去自己的管理员密钥`,
};
