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
    done: "Back to keys",
    addByForm: "Register a key",
    needsOfficer: "Unlock an officer key, or this key, to rename it.",
    colleagues:
      "To add a colleague, have them select “Ask for a key” on the sign-in page of their signing app, or “Create a site account” if your exchange has a site. The request appears under To do.",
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
    done: "返回密钥列表",
    addByForm: "登记密钥",
    needsOfficer: "请先解锁管理员密钥或该密钥本身，再重命名。",
    colleagues:
      "如需添加同事，请其在签署应用的登录页面点击“申请密钥”（有门户网站的，也可点击“开通网站账号”），申请将显示在“待办”中。",
    unregistered: "当前标签页中有密钥尚未登记。",
    register: "去登记",
  },
);
