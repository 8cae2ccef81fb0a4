import { inBothLanguages } from "../../../language.ts";

export const words = inBothLanguages(
  {
    byRegion: "Never used, by region",
    byHolder: "Never used, by holder",
    holder: "Holder",
    kinds: {
      asset: "Registered data",
      catalogue: "Catalogue entries",
    },
    unused: "Never used",
    all: "All items",
    share: "Share unused",
    allRegions: "All regions",
    back: "All holders",
    none: "No unused data",
    meaning:
      "These are current figures. Registered data is unused until it has a revenue agreement, a licence or derived data; private sales are not examined. A shareable government entry is unused until a request for it is granted. The count of dormant assets differs: it omits entries and ignores licences.",
  },
  {
    byRegion: "各地区从未使用的数据",
    byHolder: "各持有人从未使用的数据",
    holder: "持有人",
    kinds: {
      asset: "已登记数据",
      catalogue: "目录条目",
    },
    unused: "从未使用",
    all: "全部数据",
    share: "未使用占比",
    allRegions: "全部地区",
    back: "全部持有人",
    none: "没有从未使用的数据",
    meaning:
      "以上为当前数据。已登记数据在有收益分配协议、许可或衍生数据之前计为未使用，不考察非公开的交易；可共享的政务数据目录条目在首次同意共享之前计为未使用。沉睡数据的口径不同：不含目录条目，也不考虑许可。",
  },
);
