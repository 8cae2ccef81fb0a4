import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    report: (year: string) => `Operation report, ${year}`,
    ofPublicData: (cap: string) =>
      `Made from public data. Free for public governance and the public interest. Price cap: ${cap}.`,
    asOf: "As of",
    value: "Value",
    priceCap: "Price cap",
    notSet: "Not set",
    view: "View the operation",
  },
  {
    report: (year) => `${year}年度授权运营报告`,
    ofPublicData: (cap) => `本产品基于公共数据资源，用于公共治理、公益事业的免费提供。上限收费标准：${cap}。`,
    asOf: "截至",
    value: "数值",
    priceCap: "上限收费标准",
    notSet: "未核定",
    view: "查看授权运营",
  },
);
