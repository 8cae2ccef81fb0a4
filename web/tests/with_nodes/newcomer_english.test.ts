import { testNewcomer } from "./newcomer.ts";

testNewcomer({
  locale: "en-GB",
  company: "Far Sail Logistics",
  product: "Throughput",
  contract: "1. The price is CNY 9,000.",
});
