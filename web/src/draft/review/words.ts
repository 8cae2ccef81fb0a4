import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    review: (records: number) => (records === 1 ? "Review" : `Review ${records} records`),
    entered: (label: string) => `${label}, as you entered it: `,
    unknownRecord: "Unsupported record",
    reviewed: "Reviewed state",
    reviewedHint:
      "The ledger refuses this record if the facts that it relies on have changed since drafting.",
    unreadable:
      "This version of Circula cannot read every record, so signing is disabled. Use a newer version.",
    unprovenNames:
      "Some names have no valid proof, so their IDs appear instead. Check the IDs under Details.",
    edited: "The description in this file was edited and differs from its records. Rely only on this review.",
    postdated:
      "This draft is dated in the future. Changes to the title or deal before that date will not invalidate your signature. Ask for a new draft.",
    signers: "Signers",
    signed: "Signed",
    unsigned: "Not signed",
    you: "You",
    ownerUnproven: "Key owner unverified",
    expires: (moment: string) => `Signing deadline: ${moment}`,
    keyName: "Key holder",
    namesUnproven: "The portal reports the names of people. The ledger proves only their keys.",
    more: (records: number) => `and ${records} more in this batch`,
    usages: {
      cdo: "CDO key",
      finance: "Finance key",
      officer: "Officer key",
      system: "System key",
    },
  },
  {
    review: (records) => (records === 1 ? "核对内容" : `核对 ${records} 条记录`),
    entered: (label) => `您提供的${label}：`,
    unknownRecord: "不支持的记录",
    reviewed: "已核对状态",
    reviewedHint: "所依据的事实在起草后发生变化的，账本将拒绝该记录。",
    unreadable: "当前版本无法读取全部记录，不能签署。请使用新版 Circula。",
    unprovenNames: "部分名称缺少有效证明，已改为显示编号。请在“详情”中核对。",
    edited: "文件中的说明文字已被修改，与记录不符。请以本页内容为准。",
    postdated:
      "此草稿的日期晚于当前时间。在该日期之前，产权或交易即使发生变更，您的签名仍然有效。请要求对方重新起草。",
    signers: "签署方",
    signed: "已签署",
    unsigned: "未签署",
    you: "由您签署",
    ownerUnproven: "密钥归属未经验证",
    expires: (moment) => `签署截止时间：${moment}`,
    keyName: "密钥持有人",
    namesUnproven: "人员姓名由门户提供，账本只证明其密钥。",
    more: (records) => `同批另有 ${records} 条记录`,
    usages: { cdo: "首席数据官密钥", finance: "财务密钥", officer: "管理员密钥", system: "系统密钥" },
  },
);
