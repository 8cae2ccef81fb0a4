import { inBothLanguages, type Part } from "../../../language.ts";

export const words = inBothLanguages(
  {
    people: "People with access",
    person: "Person",
    ownKeys: "Key file or recovery code",
    yourAccount: "Your account",
    lastOfficer: "The only officer must stay",
    fromPortal:
      "The portal reports who holds each key, unverified. Keys outside a site account are grouped by their names under Keys.",
    noPortal: "No portal reports who holds each key, so every key is listed separately.",
    add: "Add a colleague",
    addKey: "Register your colleague's key",
    inviteToSite: (oid: string) =>
      `Send this link and your credit code, ${oid}. Your colleague chooses a password there. An officer then approves the request from To do, and chooses the role.`,
    inviteToApp: (oid: string) =>
      `Send this link and your credit code, ${oid}. Your colleague requests one key in the signing app. An officer then approves the request from To do.`,
    removing: (name: Part): Part => ["Remove: ", name],
    accountEnds: (mail: Part): Part => [
      "The account ",
      mail,
      " is signed out on all devices, and gets no further notices.",
    ],
    apiKeysEnd: "These API keys stop working. Replace those that your programs still use",
    noApiKeys: "The connectors list no API key that ends with this removal.",
    unknownSigner: "(its creator is unknown, so it may continue)",
    replace: "Create a replacement",
    replaced: "Replacement created",
    notReplaced: "The connector did not accept the new key. Try again, or create one under My purchases.",
    unreachable: (host: string) => `The connector at ${host} did not list its API keys`,
    noAddress: "The connector of some purchases could not be determined",
    mayEnd: (names: Part): Part => ["API keys for ", names, " may stop working."],
    unchecked: (count: number) => `Older purchases that were not checked for API keys: ${count}`,
    needsKey: "API keys may stop working. The signing app can list them first",
    requestsEnd: "These signature requests can no longer be completed, and must be made again",
    limits:
      "API keys that this person made on the command line, or without a connector, also end but are not listed. If this person knows the recovery code or has copies of other keys, replace those too.",
    outcomes: {
      ended: "Removed. The account's devices and notices have ended.",
      nobodyNotified: "Removed. Nobody receives your organisation's notices now, so add an address.",
      noticesContinue: "The keys are revoked, but this person may still get notices. Remove the address.",
      checkNotices: "The keys are revoked. If this person gets notices, remove the address too.",
      requested:
        "Not removed yet: another key must sign. If this person gets notices, remove the address too.",
    },
    notices: "Notices",
  },
  {
    people: "有访问权限的人员",
    person: "人员",
    ownKeys: "密钥文件或恢复码",
    yourAccount: "您的账号",
    lastOfficer: "唯一的管理员不能移除",
    fromPortal: "密钥持有人由门户提供，未经验证。网站账号以外的密钥按“密钥”页中的名称归并。",
    noPortal: "没有门户提供密钥持有人的信息，因此各密钥分别列出。",
    add: "添加同事",
    addKey: "登记同事的密钥",
    inviteToSite: (oid) =>
      `请将此链接和本机构的统一社会信用代码 ${oid} 发给同事。同事设置密码后，由管理员在“待办”中批准并选择角色。`,
    inviteToApp: (oid) =>
      `请将此链接和本机构的统一社会信用代码 ${oid} 发给同事。同事在签署应用中申请一个密钥后，由管理员在“待办”中批准。`,
    removing: (name) => ["移除：", name],
    accountEnds: (mail) => ["账号 ", mail, " 将在所有设备上退出登录，且不再接收通知。"],
    apiKeysEnd: "以下 API 密钥将失效，程序仍在使用的请先更换",
    noApiKeys: "连接器未列出会因此失效的 API 密钥。",
    unknownSigner: "（创建人不详，可能不受影响）",
    replace: "创建替换密钥",
    replaced: "已创建替换密钥",
    notReplaced: "连接器未接受新密钥。请重试，或在“已购数据”中创建。",
    unreachable: (host) => `连接器 ${host} 未能列出 API 密钥`,
    noAddress: "无法确定部分已购数据的连接器",
    mayEnd: (names) => [names, " 的 API 密钥可能失效。"],
    unchecked: (count) => `另有 ${count} 项较早的已购数据未检查 API 密钥`,
    needsKey: "API 密钥可能失效，可先在签署应用中查看",
    requestsEnd: "以下会签请求将无法完成，需要重新发起",
    limits:
      "此人通过命令行或未经连接器创建的 API 密钥也将失效，但无法在此列出。如此人知道恢复码或持有其他密钥的副本，请一并更换。",
    outcomes: {
      ended: "已移除。该账号的设备已退出登录，通知已停止。",
      nobodyNotified: "已移除。目前无人接收本机构的通知，请添加接收地址。",
      noticesContinue: "密钥已吊销，但此人可能仍会收到通知，请移除其接收地址。",
      checkNotices: "密钥已吊销。如此人接收通知，请一并移除其接收地址。",
      requested: "尚未移除，还需其他密钥签署。如此人接收通知，请一并移除其接收地址。",
    },
    notices: "通知",
  },
);
