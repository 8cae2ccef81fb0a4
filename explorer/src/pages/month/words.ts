import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    title: "Month's end",
    forExchanges: "This page is for exchanges, which close their books with it.",
    tasks: "What waits for you",
    allDone: (amount: string) =>
      `Everything that was accepted is settled, and every payout is paid; the bank's account should stand at ${amount}.`,
    allWasDone: (month: string, amount: string) =>
      `At the end of ${month} everything that was accepted was settled, and every payout was paid; the bank's account should have stood at ${amount}.`,
    isOpen: (acceptances: string, payouts: string, amount: string) =>
      `${acceptances === "1" ? "1 acceptance is" : `${acceptances} acceptances are`} not settled, ` +
      `${payouts === "1" ? "1 payout is" : `${payouts} payouts are`} open; the bank's account should stand at ${amount}.`,
    wasOpen: (month: string, acceptances: string, payouts: string, amount: string) =>
      `At the end of ${month} ${acceptances === "1" ? "1 acceptance was" : `${acceptances} acceptances were`} not settled, ` +
      `${payouts === "1" ? "1 payout was" : `${payouts} payouts were`} open, and the bank's account should have stood at ${amount}.`,
    isTooMuch: (amount: string) =>
      `The bank's account should stand at ${amount}; there is too much for this page to count what is open.`,
    wasTooMuch: (month: string, amount: string) =>
      `At the end of ${month} the bank's account should have stood at ${amount}; there is too much for this page to count what was open.`,
    months: "Months",
    choose: "Month",
    print: "Print this page",

    account: "What the bank's account consists of",
    what: "What",
    amount: (currency: string) => `Amount, ${currency}`,
    total: "The bank's account",
    member: "Member",
    sum: "Total",
    parts: {
      available: "Available to members",
      held: "On hold for deals",
      transit: "In payouts that the bank has not paid yet",
      suspense: "In suspense",
      fund: "Guarantee fund",
    },

    unsettled: "Accepted and not settled",
    allSettled: "Everything that was accepted is settled.",
    product: "Product",
    deal: "Deal",
    buyer: "Buyer",
    accepted: "Accepted",
    toSettle: "Settlement",
    settleBy: (until: string) => `by ${until}`,
    settledOn: (on: string) => `settled since, on ${on}`,

    openPayouts: "Ordered and not paid out",
    allPaid: "Every payout that was ordered is paid.",
    payee: "Payee",
    payout: "Payout",
    ordered: "Ordered",
    state: "State",
    waitsForBank: "waits for the bank",
    ended: {
      paid: (on: string) => `paid since, on ${on}`,
      returned: (on: string) => `processed on ${on}; returned`,
    },
  },
  {
    title: "月末结账",
    forExchanges: "本页供数据交易机构结账使用。",
    tasks: "查看您的待办",
    allDone: (amount) => `验收均已结算，出金均已付出；银行账户余额应为 ${amount}。`,
    allWasDone: (month, amount) => `${month}末验收均已结算，出金均已付出；银行账户余额应为 ${amount}。`,
    isOpen: (acceptances, payouts, amount) =>
      `${acceptances} 笔验收尚未结算，${payouts} 笔出金尚未付出；银行账户余额应为 ${amount}。`,
    wasOpen: (month, acceptances, payouts, amount) =>
      `${month}末有 ${acceptances} 笔验收未结算、${payouts} 笔出金未付出，银行账户余额应为 ${amount}。`,
    isTooMuch: (amount) => `银行账户余额应为 ${amount}；数据过多，本页无法统计未结事项。`,
    wasTooMuch: (month, amount) =>
      `${month}末银行账户余额应为 ${amount}；数据过多，本页无法统计当时的未结事项。`,
    months: "月份",
    choose: "月份",
    print: "打印本页",

    account: "银行账户余额构成",
    what: "项目",
    amount: (currency) => `金额（${currency}）`,
    total: "银行账户余额",
    member: "会员",
    sum: "合计",
    parts: {
      available: "会员可用资金",
      held: "为交易预留",
      transit: "银行尚未付出的出金",
      suspense: "暂存资金",
      fund: "保证基金",
    },

    unsettled: "已验收未结算",
    allSettled: "已验收的交付均已结算。",
    product: "产品",
    deal: "交易",
    buyer: "买方",
    accepted: "验收日期",
    toSettle: "结算",
    settleBy: (until) => `期限为${until}`,
    settledOn: (on) => `其后于${on}结算`,

    openPayouts: "已申请未付出的出金",
    allPaid: "已申请的出金均已付出。",
    payee: "收款方",
    payout: "出金",
    ordered: "申请日期",
    state: "状态",
    waitsForBank: "待银行付款",
    ended: {
      paid: (on) => `其后于${on}付出`,
      returned: (on) => `于${on}处理，已退回`,
    },
  },
);
