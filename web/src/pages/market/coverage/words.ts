import { inBothLanguages } from "../../../language.ts";

export const words = inBothLanguages(
  {
    standards: "Current coverage by standard",
    standard: "Standard",
    standardsHint:
      "Claimed: certified assets whose applicant names the standard. Attested: titles and organisations with an assessor's attestation in force; for a product, its latest version. The list contains a selection of national standards and every other code in use. It is not an official list.",
    provinces: "Current Chief Data Officers by province",
    noRegion: "No region",
    provincesHint: "Counts members that have not exited, and their appointments in force on the ledger.",
    figures: { claimed: "Claimed", attested: "Attested", members: "Members", with_cdo: "With a CDO" },
    coverage: "Coverage",
    back: "Back to the totals",
  },
  {
    standards: "各项标准的当前覆盖情况",
    standard: "标准",
    standardsHint:
      "自行声明：申请人声明符合该标准的已登记资产。已鉴证：持有评估机构有效鉴证的数据产权和机构，产品以最新版本为准。本表包含部分国家标准及账本中使用的其他标准编号，并非官方清单。",
    provinces: "各省首席数据官的当前设立情况",
    noRegion: "未设地区",
    provincesHint: "统计未退出的成员及其在账本上的有效任命。",
    figures: { claimed: "自行声明", attested: "已鉴证", members: "成员", with_cdo: "已设首席数据官" },
    coverage: "覆盖率",
    back: "返回汇总",
  },
);
