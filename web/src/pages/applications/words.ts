import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    invite: "Applicants start at this address:",
    queue: "Awaiting review",
    empty: "No application awaits your review",
    noPortal: "No portal is available",
    noPortalWhy:
      "Applications arrive through a portal. Without one, enter the applicant's public key and proof of possession in the form.",
    openForm: "Open the form",
    approve: "Approve",
    refuse: "Refuse",
    codeHint:
      "Anybody can apply in any name. Call a number that you know independently, and ask for this code.",
    onSite:
      "These keys belong to a site account. The exchange stores them encrypted, and could capture their password. An approval policy can limit what they sign alone.",
    unproven: "The applicant has not proved possession of its keys. Refuse this application.",
    noLongerPending:
      "This application is no longer pending, or cannot be read. Nothing was signed. Reload the page.",
    taken:
      "A member already has this credit code. Refuse this application; that member can request a key or a key recovery.",
    duplicates: "Other applications have the same credit code or confirmation code",
    duplicatesWhy: "Confirm with the organisation which one is genuine, and refuse the others.",
    requested: "The approval awaits other signers.",
    compared: (code: string) => `The applicant has read me the code ${code}, by telephone or in person`,
    notCompared: "Compare the code first. A stranger's key could sign for the organisation.",
    revokes: "Key to revoke",
    approver: "Institution that also signs",
    viewMember: "View organisation",
    reasonHint: "The applicant sees the reason, and can correct and resend the application.",
    confirmRefusal: "Refuse application",
  },
  {
    invite: "申请入口：",
    queue: "待审核",
    empty: "暂无待审核的申请",
    noPortal: "没有可用的门户",
    noPortalWhy: "申请通过门户提交。没有门户时，请在表单中填写申请人的公钥和私钥持有证明。",
    openForm: "打开表单",
    approve: "批准",
    refuse: "驳回",
    codeHint: "任何人都可能冒名申请。请拨打通过其他渠道核实的电话，请对方报出此核对码。",
    onSite:
      "这些密钥属于网站账号。密钥加密存放在数据交易机构，该机构有可能截获其密码。可通过审批策略限制其单独签署的范围。",
    unproven: "申请人未能证明其持有密钥，请驳回此申请。",
    noLongerPending: "此申请已不在待审状态，或暂时无法读取。尚未签署任何内容，请刷新页面。",
    taken: "已有成员使用该统一社会信用代码，请驳回此申请。该成员可申请密钥或密钥恢复。",
    duplicates: "其他申请使用了相同的统一社会信用代码或核对码",
    duplicatesWhy: "请向该机构核实哪一份属实，并驳回其余申请。",
    requested: "批准记录正在等待其他签署方签署。",
    compared: (code) => `申请人已通过电话或当面向我报出核对码 ${code}`,
    notCompared: "请先比对核对码，以免他人冒用该机构名义签署。",
    revokes: "同时吊销的密钥",
    approver: "会签机构",
    viewMember: "查看机构",
    reasonHint: "申请人可查看原因，修改后重新提交。",
    confirmRefusal: "确认驳回",
  },
);
