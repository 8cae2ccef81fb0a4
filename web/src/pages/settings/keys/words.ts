import { inBothLanguages } from "../../../language.ts";

export const words = inBothLanguages(
  {
    title: "Your organisation's keys",
    nameHint: "The person who holds the key. Names are stored in the portal, not on the ledger.",
    publicKey: "Public key",
    statuses: { active: "Active", expired: "Expired", revoked: "Revoked" },
    validFrom: (start: string) => `Valid from ${start}`,
    actions: "Actions",
    rename: "Rename",
    addByForm: "Register a key",
    needsOfficer: "Unlock an officer key, or this key, to rename it.",
    unregistered: "Some keys in this tab are not registered yet.",
    register: "Register them",
  },
  {
    title: "本机构的密钥",
    nameHint: "填写密钥持有人。名称保存在门户中，不写入账本。",
    publicKey: "公钥",
    statuses: { active: "有效", expired: "已到期", revoked: "已吊销" },
    validFrom: (start) => `${start} 起生效`,
    actions: "操作",
    rename: "重命名",
    addByForm: "登记密钥",
    needsOfficer: "请先解锁管理员密钥或该密钥本身，再重命名。",
    unregistered: "当前标签页中有密钥尚未登记。",
    register: "去登记",
  },
);
