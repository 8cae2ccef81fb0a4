import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    about:
      "Put the order number into each file's name, such as or-7k2m9x.pdf, and choose or drop all files at once. Their contents are not compared with the orders.",
    chooseInvoices: "Choose invoices",
    tooMany: (limit: number) => `Choose at most ${limit} files at once.`,
    awaiting: "Orders awaiting an invoice",
    noneAwaiting: "No order awaits an invoice",
    matched: (files: number, all: number) => `Files matched to an order: ${files} of ${all}`,
    notAttached: "Files that will not be attached",
    mismatches: {
      noNumber: "The name contains no order number.",
      noOrder: "No delivery with this number awaits an invoice.",
      severalOrders: "The name fits more than one order. Attach the file from its order's task.",
      severalMilestones:
        "Several milestones of this order await an invoice. Add the milestone, as in or-7k2m9x-2.",
      severalFiles: "Another file has the same order number.",
    },
    part: (part: number, parts: number) => `Signature ${part} of ${parts}`,
  },
  {
    about:
      "请在每个文件名中写入订单号（例如 or-7k2m9x.pdf），然后一次选择或拖入全部文件。系统不核对文件内容与订单是否一致。",
    chooseInvoices: "选择发票",
    tooMany: (limit) => `一次最多选择 ${limit} 个文件。`,
    awaiting: "待开票的订单",
    noneAwaiting: "没有待开票的订单",
    matched: (files, all) => `共 ${all} 个文件，${files} 个已匹配到订单`,
    notAttached: "不会提交的文件",
    mismatches: {
      noNumber: "文件名中没有订单号。",
      noOrder: "该订单号下没有待开票的交付。",
      severalOrders: "文件名对应多个订单，请在相应订单的待办中单独提交。",
      severalMilestones: "该订单有多个履约阶段待开票，请加上阶段序号，例如 or-7k2m9x-2。",
      severalFiles: "另一个文件使用了相同的订单号。",
    },
    part: (part, parts) => `第 ${part} 次签署，共 ${parts} 次`,
  },
);
