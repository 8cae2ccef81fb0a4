import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    results: "Results",
    nothing: "No results",
    nothingHelp: "Check the spelling, or try fewer words.",
    nothingFile: "No registered data or record matches",
    nothingFileHelp:
      "Only certified data is searched, and the file must match byte for byte. To check a terms file, open its product page.",
    holder: "Applicant or seller",
    formerly: "Formerly",
    more: "Load more",
  },
  {
    results: "搜索结果",
    nothing: "未找到结果",
    nothingHelp: "请检查输入，或减少关键词。",
    nothingFile: "没有与之匹配的已登记数据或记录",
    nothingFileHelp: "仅查询已发证的数据，且文件须逐字节一致。如需核对条款文件，请打开对应的产品页面。",
    holder: "申请人或卖方",
    formerly: "曾用名",
    more: "加载更多",
  },
);
