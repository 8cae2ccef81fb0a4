import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    keyFiles: "Key files",
    keyFilesHint: (minutes: number) =>
      `Choose your key backup, or one or more .pem files. Keys never leave this tab, and lock after ${minutes} minutes of inactivity.`,
    passphraseHint: "If the passphrases differ, choose one file now and add the others later.",
    unlocking: "Unlocking…",
    connectedTo: (url: string) => `Node: ${url}`,
    noFile: "Choose a key file.",
    tooManyFiles: (limit: number) => `Choose at most ${limit} files.`,
    publicKey: (file: string) => `${file} is a public key. Choose the private key, which ends in .pem.`,
    externalKey: (file: string) =>
      `${file} refers to a hardware key, which a browser cannot use. Download the draft and sign it with circula sign.`,
    notAKey: (file: string) =>
      `${file} is damaged or is not a Circula private key. Choose your key backup (circula-….pem), or a key file such as cdo.pem.`,
    noPassphrase: (file: string) => `Enter the passphrase for ${file}.`,
    wrongPassphrase: (file: string) =>
      `This passphrase does not unlock ${file}. Check the passphrase and the file.`,
    unknownKey: (file: string) =>
      `${file} is not registered on this ledger. Choose it together with a registered key of your organisation, or choose another key.`,
    revokedKey: (file: string) => `${file} has been revoked. Choose a current key.`,
    expiredKey: (file: string) => `${file} has expired. Choose a current key.`,
    waitingKey: (file: string, start: string) =>
      `${file} is not valid until ${start}. Sign in after that time.`,
    usages: {
      officer: "Officer",
      cdo: "CDO",
      finance: "Finance",
      system: "System",
      audit: "Audit (read-only)",
    },
    mixedOrganisations: (first: string, second: string) =>
      `${first} and ${second} belong to different organisations. Choose keys of one organisation.`,
    otherOrganisation: (file: string) => `${file} belongs to another organisation. Sign out first to use it.`,
    otherChain: "This request is for a different ledger, so nothing was signed.",
    unsealedSettings:
      "The saved connection was never used with these keys, or another file has changed it. Enter it again under Settings, Connection.",
    locked: (file: string) => `${file} is locked. Unlock it again.`,
    badChallenge:
      "The node does not accept sign-ins at this address. Ask the node operator for its public address.",
  },
  {
    keyFiles: "密钥文件",
    keyFilesHint: (minutes) =>
      `请选择密钥备份文件，或一个或多个 .pem 文件。密钥仅保留在当前标签页，${minutes} 分钟无操作后自动锁定。`,
    passphraseHint: "如各文件口令不同，请先选择一个，稍后再添加其余文件。",
    unlocking: "正在解锁…",
    connectedTo: (url) => `节点：${url}`,
    noFile: "请选择密钥文件。",
    tooManyFiles: (limit) => `最多可选择 ${limit} 个文件。`,
    publicKey: (file) => `${file} 是公钥。请选择以 .pem 结尾的私钥文件。`,
    externalKey: (file) => `${file} 指向硬件密钥，浏览器无法使用。请下载草稿，再用 circula sign 签名。`,
    notAKey: (file) =>
      `${file} 已损坏或不是 Circula 私钥。请选择密钥备份（circula-….pem）或 cdo.pem 等密钥文件。`,
    noPassphrase: (file) => `请输入 ${file} 的口令。`,
    wrongPassphrase: (file) => `该口令无法解锁 ${file}，请核对口令和文件。`,
    unknownKey: (file) => `${file} 未在本账本登记。请与本机构已登记的密钥一并选择，或改用其他密钥。`,
    revokedKey: (file) => `${file} 已吊销。请选择有效的密钥。`,
    expiredKey: (file) => `${file} 已过期。请选择有效的密钥。`,
    waitingKey: (file, start) => `${file} 将于 ${start} 生效，请届时再登录。`,
    usages: { officer: "管理员", cdo: "首席数据官", finance: "财务", system: "系统", audit: "审计（只读）" },
    mixedOrganisations: (first, second) => `${first} 与 ${second} 分属不同机构。请选择同一机构的密钥。`,
    otherOrganisation: (file) => `${file} 属于其他机构。如需使用，请先退出登录。`,
    otherChain: "该请求属于其他账本，未予签署。",
    unsealedSettings:
      "已保存的连接从未与这些密钥一起使用，或已被其他文件更改。请在“设置”的“连接”中重新输入。",
    locked: (file) => `${file} 已锁定，请重新解锁。`,
    badChallenge: "节点不接受通过此地址登录。请向节点运维人员确认其对外地址。",
  },
);

/** In the order of lists. */
export const usages = Object.keys(words.en.usages);

export const usageName = (usage: string) =>
  (words().usages as Readonly<Record<string, string>>)[usage] ?? usage;

/** Tells keys of one usage apart, where only text fits. */
export const keyText = ({ key, usage }: { key: string; usage: string }, name?: string) =>
  [name, usageName(usage), `${key.slice(0, 10)}…`].filter(Boolean).join(" · ");
