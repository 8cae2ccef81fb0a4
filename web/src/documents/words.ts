import { inBothLanguages, type Part } from "../language.ts";

const mib = (bytes: number) => `${bytes / 2 ** 20} MiB`;

export const words = inBothLanguages(
  {
    documents: "Documents",
    names: {
      basis: "legal basis",
      content: "data file",
      document: "document",
      evidence: "evidence",
      extract: "register extract",
      findings: "findings",
      invoice: "invoice",
      licence: "licence",
      offer: "listing terms",
      process: "process description",
      schema: "sample data",
      supplement: "supplement",
      text: "contract text",
    },
    statuses: {
      missing: "Not uploaded",
      unknown: "Not available through the portal. Ask its sender for the file",
      restricted: "Only for the parties and their supervisors",
      erased: "Erased by the portal's operator",
    },
    portalDown:
      "The portal is unavailable. Documents and messages return with it; the ledger is not affected.",
    listDown: "The portal is unavailable, so the documents cannot be opened now.",
    read: "Read here",
    hide: "Hide text",
    saved: "Saved. The file matches its digest.",
    notText: "This file is not UTF-8 text. Download it instead.",
    mismatch:
      "The portal's file does not match its digest, and was not saved. Do not rely on it: ask its sender for the original, and tell the portal's operator.",
    interrupted: "The download was interrupted. Try again.",
    checkHint: "Compare your own copy with the recorded digest.",
    matches: (name: string) => `This file matches the ${name}.`,
    differs: "This file matches none of these documents.",

    uploadHint: {
      parties:
        "The file is uploaded to the portal. The parties, their supervisors and the portal's operator can open it.",
      forum:
        "The file is uploaded to the portal. The parties, their supervisors, the portal's operator and, in a dispute, the arbitrator can open it.",
      restricted:
        "The file is uploaded to the portal. This record is public, but by default only the parties, their supervisors and the portal's operator can open the file.",
      anybody:
        "The file is uploaded to the portal. This record is public, so anybody can open the file unless you restrict it.",
    },
    whoOpens: "Who can open this file",
    audiences: {
      parties: "The parties and their supervisors",
      forum: "The parties, their supervisors and, in a dispute, the arbitrator",
      restricted: "Only the parties and their supervisors",
      anybody: "Anybody",
    },
    willUpload: (audience: string) => `Uploaded when you sign. Who can open it: ${audience.toLowerCase()}.`,
    uploading: "Uploading…",
    notUploaded: (file: Part): Part => [file, " was not uploaded, and nothing has been signed"],
    withoutWhy: "If you continue without it, the other parties cannot open it from the portal.",
    uploadLater: "You can upload it later from the record's page.",
    retry: "Retry the upload",
    without: "Sign without uploading",
    downloadWithout: "Download without uploading",
    tooLarge: (limit: number) =>
      `The file exceeds the portal's limit of ${mib(limit)}. Choose a smaller one.`,
    unreadable: "The file has changed or moved since you chose it. Choose it again.",
    privateKey: (file: string) =>
      `${file} contains a private key, and was not sent. Never give a key file or key backup to anybody. Choose another file.`,
    askFor: "Ask for it",
    upload: "Upload",
    uploadWhich: "Choose the original file. If its digest is salted, select its .salt file with it.",
    otherFile:
      "This file does not match the recorded digest, and was not uploaded. Choose the original file.",
  },
  {
    documents: "文件",
    names: {
      basis: "法律依据",
      content: "数据文件",
      document: "文档",
      evidence: "证明材料",
      extract: "凭证摘录",
      findings: "问题说明",
      invoice: "发票",
      licence: "证照",
      offer: "挂牌条款",
      process: "加工说明",
      schema: "样例数据",
      supplement: "补正材料",
      text: "合同文本",
    },
    statuses: {
      missing: "未上传",
      unknown: "无法通过门户获取，请向提交方索取",
      restricted: "仅限当事方及其监管方查看",
      erased: "已由门户运营方删除",
    },
    portalDown: "门户暂时无法访问。文件和消息待门户恢复后可用，账本不受影响。",
    listDown: "门户暂时无法访问，目前不能打开文件。",
    read: "在线阅读",
    hide: "收起正文",
    saved: "已保存，文件与摘要一致。",
    notText: "此文件不是 UTF-8 文本，请下载后查看。",
    mismatch: "门户提供的文件与摘要不一致，未予保存。请勿采信，向提交方索取原件，并告知门户运营方。",
    interrupted: "下载中断，请重试。",
    checkHint: "将您持有的副本与账本记录的摘要比对。",
    matches: (name) => `此文件与${name}一致。`,
    differs: "此文件与上述文件均不一致。",

    uploadHint: {
      parties: "文件将上传至门户，当事方、其监管方和门户运营方可以查看。",
      forum: "文件将上传至门户，当事方、其监管方、门户运营方及处理争议的仲裁机构可以查看。",
      restricted: "文件将上传至门户。此记录是公开的，但文件默认仅限当事方、其监管方和门户运营方查看。",
      anybody: "文件将上传至门户。此记录是公开的，如不加限制，任何人都可以查看该文件。",
    },
    whoOpens: "文件查看范围",
    audiences: {
      parties: "当事方及其监管方",
      forum: "当事方、其监管方及处理争议的仲裁机构",
      restricted: "仅限当事方及其监管方",
      anybody: "任何人",
    },
    willUpload: (audience) => `签署时上传。查看范围：${audience}。`,
    uploading: "正在上传……",
    notUploaded: (file) => [file, " 上传失败，尚未签署任何内容"],
    withoutWhy: "如不上传而继续，其他各方将无法通过门户查看此文件。",
    uploadLater: "您可稍后在该记录的页面补传。",
    retry: "重新上传",
    without: "不上传，直接签署",
    downloadWithout: "不上传，直接下载",
    tooLarge: (limit) => `文件超过门户 ${mib(limit)} 的上限，请选择较小的文件。`,
    unreadable: "文件在选择后已被修改或移动，请重新选择。",
    privateKey: (file) => `${file} 含有私钥，未予发送。切勿将密钥文件或密钥备份交给任何人，请另选文件。`,
    askFor: "请对方补传",
    upload: "补传",
    uploadWhich: "请选择原始文件。如摘要已加盐，请同时选中对应的 .salt 文件。",
    otherFile: "此文件与账本记录的摘要不一致，未予上传。请选择原始文件。",
  },
);

/** A field that this version does not know is a "document". */
export function fieldName(field = ""): string {
  const names: Readonly<Record<string, string>> = words().names;
  return (Object.hasOwn(names, field) && names[field]) || words().names.document;
}
