import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    title: "Lost records and accounts",
    noPortal: "This ledger has no portal, so send your receipts to the exchange yourself.",
    forMember:
      "If a restart has lost one of your records, hand in its receipt. The exchange gets a task, and answers here.",
    forOperator:
      "Each receipt proves a record that the ledger has lost. Open it in verify.html, compare any money with the bank's statement, and tell the member what you have done.",
    choose: "Choose receipts",
    receipts: "Receipts handed in",
    signed: "Time of signing",
    handedIn: "Handed in by",
    answer: "The exchange's answer",
    answerNow: "Write an answer",
    sendAnswer: "Send the answer",
    waiting: "Not answered yet",
    withoutAccount: "Members without a site account",
    nextStep: "What the portal knows",
    getsNotices: "It gets notices, and may use key files instead.",
    unknown: "Nothing. Contact it: it can create an account, and approve that with its recovery code.",
  },
  {
    title: "丢失的记录和账号",
    noPortal: "本账本没有门户，请将回执直接发给数据交易机构。",
    forMember: "如账本重启导致您的记录丢失，请提交其回执。数据交易机构将收到待办，并在此答复。",
    forOperator:
      "每份回执都证明了一条账本已丢失的记录。请用 verify.html 打开，与银行对账单核对涉及的款项，再将处理结果告知成员。",
    choose: "选择回执",
    receipts: "已提交的回执",
    signed: "签署时间",
    handedIn: "提交机构",
    answer: "交易机构的答复",
    answerNow: "填写答复",
    sendAnswer: "发送答复",
    waiting: "尚未答复",
    withoutAccount: "没有网站账号的成员",
    nextStep: "门户掌握的情况",
    getsNotices: "该成员可收到通知，可能使用密钥文件。",
    unknown: "没有任何信息。请联系该成员：其可新建账号，并用恢复码批准。",
  },
);
