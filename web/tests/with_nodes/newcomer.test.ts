import { testNewcomer } from "./newcomer.ts";

testNewcomer({
  locale: "zh-CN",
  company: "远帆物流有限公司",
  product: "港口吞吐量",
  contract: "第一条 总价为 9000 元。",
});
