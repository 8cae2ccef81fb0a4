import { testJourney } from "./journey.ts";

testJourney({ locale: "zh-CN", data: "道路传感器数据", name: "交通指数", settled: "已结算" });
