import { inBothLanguages } from "../../../language.ts";

export const words = inBothLanguages(
  {
    paymentRun: "Payment run",
    about: "Download the payouts that are due, and transfer each with its reference.",
    transferReference: "Transfer reference",
    nothingOpen: "No payouts await the bank",
    due: "Due for payment",
    nothingDue: "No payout is ready for a new run",
    more: (limit: number, rest: number) => `A run has at most ${limit} payouts. Left for the next: ${rest}.`,
    downloadRun: "Download payment run",
    downloadCopy: "Download a copy",
    copyName: "copy",
    copyMark: (at: string) =>
      `COPY of the payment run of ${at}. These payouts may have been transferred. Check with the bank before you pay any of them.`,
    ownRun: (at: string) => `Your run of ${at}`,
    otherRun: (at: string) => `A colleague's run of ${at}`,
    afterRun:
      "A run does not show whether the money was transferred. Import the next bank statement to confirm its payouts. A copy omits those that have since been confirmed or held.",
    importStatement: "Import statement",
    results: {
      saved: "The file was downloaded. Its payouts cannot enter another run.",
      changed:
        "Nothing was downloaded, because a payout has changed or a colleague has just put it into a run. Check the lists below.",
    },
    leftOut: "Left out",
    obstacles: {
      confirming: "Its result has been recorded, and awaits another signature.",
      frozen: "A regulator has frozen the payee's account.",
      held: "The payout is on hold.",
      withdrawn: "The bank account was withdrawn after the request.",
      unregistered: "The request names no registered bank account.",
      unproven: "The payout could not be matched with its proof. Reload the page.",
      missing: "The portal does not have the account's details.",
      unopened: "The account's details could not be opened. Reload the page.",
      differs: "The account's details do not match the registration. Do not pay.",
      freeText: "The account's details do not separate the name, the bank and the number.",
      restored: "It may be in a run that the portal has lost.",
    },
    restored: "The portal was restored from a backup, and may have lost runs",
    restoredWhy:
      "Import the latest bank statement, and check the transfers that the bank has yet to execute, before you include the earlier payouts.",
    notTransferred: "I have checked with the bank that none of these payouts was transferred",
    covers:
      "Each amount matches its proof, and each account matches its digest on the ledger. Holds, registrations and references are reported by the node, and earlier runs by the portal; they are unverified.",
    needsFinance: "Payment runs require a finance key of the bank, unlocked in the signing app.",
    noPortal: "Payment runs require the exchange's portal",
    noPortalWhy:
      "The portal has the members' account details, and keeps a payout out of a second run. No portal of this exchange is set up here, so pay each payout from its task.",
  },
  {
    paymentRun: "付款批次",
    about: "下载应付的出金清单，转账时填写各笔的附言。",
    transferReference: "转账附言",
    nothingOpen: "没有待银行处理的出金",
    due: "本批应付",
    nothingDue: "没有可加入新批次的出金",
    more: (limit, rest) => `每个批次最多 ${limit} 笔，其余 ${rest} 笔留待下一批次。`,
    downloadRun: "下载付款批次",
    downloadCopy: "下载副本",
    copyName: "副本",
    copyMark: (at) => `副本：${at} 的付款批次。以下出金可能已经转账，付款前请先向银行核实。`,
    ownRun: (at) => `您于 ${at} 下载的批次`,
    otherRun: (at) => `同事于 ${at} 下载的批次`,
    afterRun:
      "列入批次不代表已经转账。请导入下一份银行对账单，确认其中的出金。副本不含此后已确认或被暂缓的出金。",
    importStatement: "导入对账单",
    results: {
      saved: "文件已下载，其中的出金不能再加入其他批次。",
      changed: "未下载文件：有出金的状态已变化，或刚被同事加入批次。请核对下方清单。",
    },
    leftOut: "未列入批次",
    obstacles: {
      confirming: "处理结果已登记，尚待会签。",
      frozen: "收款方的账户已被监管机构冻结。",
      held: "该笔出金暂缓支付。",
      withdrawn: "银行账户在申请后已停用。",
      unregistered: "申请未指定已登记的银行账户。",
      unproven: "未能确认该笔出金与证明一致，请重新加载页面。",
      missing: "门户中没有该账户的信息。",
      unopened: "未能打开账户信息，请重新加载页面。",
      differs: "账户信息与登记内容不一致，请勿付款。",
      freeText: "账户信息未分别列明户名、开户行和账号。",
      restored: "可能已列入门户丢失的批次。",
    },
    restored: "门户已从备份还原，可能丢失了付款批次",
    restoredWhy: "将此前的出金加入批次之前，请先导入最新的银行对账单，并核对银行尚未执行的转账。",
    notTransferred: "我已向银行核实，这些出金均未转账",
    covers:
      "各笔金额与证明一致，各账户与账本中的摘要一致。暂缓状态、账户登记情况和附言由节点报告，此前的批次由门户报告，均未经验证。",
    needsFinance: "使用付款批次，须在签名应用中解锁银行的财务密钥。",
    noPortal: "付款批次需要数据交易机构的门户",
    noPortalWhy:
      "门户保存成员的账户信息，并防止同一笔出金列入两个批次。此处未设置该数据交易机构的门户，请在各项待办中逐笔付款。",
  },
);
