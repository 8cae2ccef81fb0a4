#include "cli/generator/generator_vocabulary.h"

#include <fmt/core.h>

namespace circula::cli {
namespace {

using enum ledger::proto::ProductKind;
using enum ledger::proto::ProductUnit;

constexpr SampleProduct kTransitProducts[] = {
    {{"Live traffic API", "实时路况"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 60'000, 1},
    {{"Congestion index", "拥堵指数"}, PRODUCT_KIND_INDEX, PRODUCT_UNIT_MONTH, 30'000, 2},
    {{"Road risk model", "道路风险模型"}, PRODUCT_KIND_MODEL, PRODUCT_UNIT_SEAT, 40'000, 3},
    {{"Fleet route planner", "车队路线规划"}, PRODUCT_KIND_TOOL, PRODUCT_UNIT_SEAT, 12'000, 4},
};
constexpr SampleProduct kShippingProducts[] = {
    {{"Vessel arrival API", "船舶到港查询"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 40'000, 1},
    {{"Port delay index", "港口延误指数"}, PRODUCT_KIND_INDEX, PRODUCT_UNIT_MONTH, 20'000, 2},
    {{"Cargo risk model", "货运风险模型"}, PRODUCT_KIND_MODEL, PRODUCT_UNIT_SEAT, 60'000, 3},
};
constexpr SampleProduct kPowerProducts[] = {
    {{"Grid load curves", "电网负荷曲线"}, PRODUCT_KIND_DATASET, PRODUCT_UNIT_MONTH, 80'000, 1},
    {{"Load forecast", "负荷预测"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 120'000, 2},
    {{"Carbon calculator", "碳排放测算"}, PRODUCT_KIND_TOOL, PRODUCT_UNIT_SEAT, 15'000, 2},
};
constexpr SampleProduct kRetailProducts[] = {
    {{"Footfall heat map", "客流热力图"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 30'000, 1},
    {{"Store site finder", "门店选址"}, PRODUCT_KIND_TOOL, PRODUCT_UNIT_SEAT, 24'000, 2},
    {{"Retail monthly", "商圈月报"}, PRODUCT_KIND_REPORT, PRODUCT_UNIT_MONTH, 10'000, 2},
};
constexpr SampleProduct kCreditProducts[] = {
    {{"Payment history API", "付款记录查询"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 100'000, 1},
    {{"SME credit score", "小微信用评分"}, PRODUCT_KIND_MODEL, PRODUCT_UNIT_MONTH, 120'000, 2},
    {{"Default alerts", "违约预警"}, PRODUCT_KIND_SERVICE, PRODUCT_UNIT_SEAT, 20'000, 3},
};
constexpr SampleProduct kWeatherProducts[] = {
    {{"Rain nowcast API", "短临降水预报"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 20'000, 1},
    {{"Flood risk map", "内涝风险地图"}, PRODUCT_KIND_DATASET, PRODUCT_UNIT_SEAT, 48'000, 2},
    {{"Storm claim check", "暴雨理赔核验"}, PRODUCT_KIND_SERVICE, PRODUCT_UNIT_SEAT, 8'000, 2},
};
constexpr SampleProduct kMachineryProducts[] = {
    {{"Machine hours API", "设备工时查询"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 50'000, 1},
    {{"Construction index", "开工率指数"}, PRODUCT_KIND_INDEX, PRODUCT_UNIT_MONTH, 40'000, 2},
    {{"Resale value model", "设备残值模型"}, PRODUCT_KIND_MODEL, PRODUCT_UNIT_SEAT, 30'000, 2},
};
constexpr SampleProduct kAgritechProducts[] = {
    {{"Crop growth map", "作物长势图"}, PRODUCT_KIND_DATASET, PRODUCT_UNIT_MONTH, 60'000, 1},
    {{"Rice yield forecast", "水稻估产"}, PRODUCT_KIND_MODEL, PRODUCT_UNIT_SEAT, 36'000, 2},
    {{"Crop loss survey", "农险定损"}, PRODUCT_KIND_SERVICE, PRODUCT_UNIT_SEAT, 18'000, 2},
};
constexpr SampleProduct kPharmaProducts[] = {
    {{"Drug sales tracker", "药品销量监测"}, PRODUCT_KIND_DATASET, PRODUCT_UNIT_MONTH, 80'000, 1},
    {{"Flu trend index", "流感趋势指数"}, PRODUCT_KIND_INDEX, PRODUCT_UNIT_MONTH, 15'000, 2},
};
constexpr SampleProduct kChargingProducts[] = {
    {{"Charger status API", "充电桩状态"}, PRODUCT_KIND_API, PRODUCT_UNIT_MONTH, 24'000, 1},
    {{"Charger site planner", "充电站选址"}, PRODUCT_KIND_TOOL, PRODUCT_UNIT_SEAT, 30'000, 2},
    {{"EV market report", "充电市场报告"}, PRODUCT_KIND_REPORT, PRODUCT_UNIT_SEAT, 6'000, 2},
};

constexpr SampleSector kSampleSectors[] = {
    {{"Transit", "公交"},
     "G54",
     "traffic-analysis",
     false,
     {{{"Bus GPS traces", "公交轨迹"},
       {"Metro gate counts", "地铁闸机客流"},
       {"Commuter flows", "通勤客流"},
       {"Commute time index", "通勤时长指数"},
       {"Bus timetable archive", "历史时刻表"}}},
     kTransitProducts},
    {{"Shipping", "航运"},
     "G55",
     "supply-chain-analysis",
     false,
     {{{"Vessel port calls", "船舶靠港记录"},
       {"Container gate moves", "集装箱进出闸"},
       {"Container dwell times", "堆存时长"},
       {"Export activity index", "出口景气指数"},
       {"Berth depth surveys", "泊位水深测量"}}},
     kShippingProducts},
    {{"Power", "电力"},
     "D44",
     "energy-analysis",
     true,
     {{{"Substation load", "变电站负荷"},
       {"Solar farm output", "光伏电站出力"},
       {"Net grid demand", "电网净负荷"},
       {"Green power index", "绿电指数"},
       {"Outage archive", "历史停电记录"}}},
     kPowerProducts},
    {{"Retail", "商业"},
     "F52",
     "market-research",
     false,
     {{{"Mall visitor counts", "商场客流"},
       {"Store sales totals", "门店销售汇总"},
       {"Sales per visit", "客流转化率"},
       {"Consumer demand index", "消费活力指数"},
       {"Shop rent archive", "历史商铺租金"}}},
     kRetailProducts},
    {{"Credit", "征信"},
     "J69",
     "credit-assessment",
     false,
     {{{"Supplier payments", "供应商付款记录"},
       {"Tender awards", "中标公告"},
       {"SME cash flows", "小微企业现金流"},
       {"SME health index", "小微景气指数"},
       {"Company filings", "企业年报"}}},
     kCreditProducts},
    {{"Weather", "气象"},
     "M74",
     "risk-assessment",
     true,
     {{{"Weather radar scans", "天气雷达回波"},
       {"Rain gauge readings", "雨量观测"},
       {"Gridded rainfall", "格点降水"},
       {"Drought index", "干旱指数"},
       {"Frost archive", "历史霜冻记录"}}},
     kWeatherProducts},
    {{"Machinery", "重工"},
     "C35",
     "equipment-finance",
     false,
     {{{"Excavator telemetry", "挖掘机工况"},
       {"Repair orders", "维修工单"},
       {"Component lifetimes", "部件寿命"},
       {"Repair cost index", "维修成本指数"},
       {"Engine bench tests", "发动机台架试验"}}},
     kMachineryProducts},
    {{"Agritech", "农科"},
     "A05",
     "crop-insurance",
     false,
     {{{"Farmland imagery", "农田遥感影像"},
       {"Soil moisture", "土壤墒情"},
       {"Irrigation demand", "灌溉需水量"},
       {"Crop stress index", "作物旱情指数"},
       {"Seed trial results", "品种试验结果"}}},
     kAgritechProducts},
    {{"Pharma", "医药"},
     "F51",
     "demand-planning",
     false,
     {{{"Pharmacy shipments", "药店配送记录"},
       {"Warehouse stock", "医药仓储库存"},
       {"Drug stock turnover", "药品周转率"},
       {"Drug supply index", "药品供应指数"},
       {"Cold chain logs", "冷链温控记录"}}},
     kPharmaProducts},
    {{"Charging", "充电"},
     "D44",
     "site-planning",
     false,
     {{{"EV charging sessions", "充电订单汇总"},
       {"Charger fault logs", "充电桩故障记录"},
       {"Charger uptime", "充电桩可用率"},
       {"Charging access index", "充电便利指数"},
       {"Tariff archive", "历史充电电价"}}},
     kChargingProducts},
};

constexpr Bilingual kBuyerBusinesses[] = {{"Mutual", "互保"},    {"Trust", "信托"},   {"Capital", "资本"},
                                          {"Logistics", "物流"}, {"Insight", "智库"}, {"Leasing", "租赁"},
                                          {"AI Lab", "智能"}};

}  // namespace

const SampleSector& sector_of(std::size_t portfolio) {
  return kSampleSectors[portfolio % std::size(kSampleSectors)];
}

const Bilingual& buyer_business(std::size_t number) {
  return kBuyerBusinesses[number % std::size(kBuyerBusinesses)];
}

std::string sample_title(const Bilingual& title, std::size_t edition) {
  if (edition == 0) return fmt::format("{} {}", title.english, title.chinese);
  const FictionalPlace town = fictional_place(edition);
  return fmt::format("{}, {} {}{}", title.english, town.english, town.chinese, title.chinese);
}

std::string portfolio_title(const Bilingual& title, std::size_t portfolio) {
  return sample_title(title, portfolio / std::size(kSampleSectors));
}

}  // namespace circula::cli
