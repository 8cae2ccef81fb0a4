#include "demo/generator/generator_samples.h"

#include <fmt/format.h>

#include <boost/algorithm/string/split.hpp>
#include <boost/json.hpp>
#include <map>
#include <vector>

namespace circula::cli {
namespace {

constexpr SampleField kSegmentField = {
    {"Road segment", "路段"},
    "string",
    {"Road and direction of travel", "道路及行驶方向"},
    "Harbour Road east,Harbour Road west,Station Street north,Ring Road inner,Bay Bridge south",
    "港湾路东向,港湾路西向,站前街北向,环城路内圈,海湾大桥南向"};
constexpr SampleField kTerminalField = {{"Terminal", "码头"},
                                        "string",
                                        {"Container terminal", "集装箱码头"},
                                        "East,West,North,Island,River",
                                        "东码头,西码头,北码头,海岛码头,内河码头"};
constexpr SampleField kSubstationField = {
    {"Substation", "变电站"},
    "string",
    {"Name and voltage", "名称及电压等级"},
    "Harbour 220 kV,Old Town 110 kV,Tech Park 110 kV,Airport 110 kV,Hillside 35 kV",
    "港区220kV,老城110kV,科技园110kV,机场110kV,山前35kV"};
constexpr SampleField kShoppingDistrictField = {{"Shopping district", "商圈"},
                                                "string",
                                                {"Area around a shopping centre", "购物中心及周边区域"},
                                                "Old Town,Station,Bayside,University,New Town",
                                                "老城商圈,火车站商圈,湾畔商圈,大学城商圈,新城商圈"};
constexpr SampleField kCompanyField = {{"Company code", "企业代码"},
                                       "string",
                                       {"Masked unified social credit code", "脱敏的统一社会信用代码"},
                                       "9199****0417,9199****226X,9199****3085,9199****5732,9199****884K"};
constexpr SampleField kGridCellField = {{"Grid cell", "网格"},
                                        "string",
                                        {"Row and column in the 1-kilometre grid", "公里网格的行号和列号"},
                                        "R041-C118,R041-C119,R042-C118,R042-C119,R043-C120"};
constexpr SampleField kMachineTypeField = {
    {"Machine type", "机型"},
    "string",
    {"Class and rated size", "类别及规格"},
    "Excavator 6 t,Excavator 20 t,Excavator 36 t,Truck crane 25 t,Crawler crane 80 t",
    "6吨挖掘机,20吨挖掘机,36吨挖掘机,25吨汽车起重机,80吨履带起重机"};
constexpr SampleField kFarmlandField = {{"Field", "地块"},
                                        "string",
                                        {"Number in the farmland register", "耕地台账中的地块编号"},
                                        "DK-10231,DK-10232,DK-10407,DK-11852,DK-12016"};
constexpr SampleField kDistrictField = {{"District", "区县"},
                                        "string",
                                        {"Administrative district", "所在行政区"},
                                        "Harbour,Old Town,Bayside,Hillside,New Town",
                                        "港区,老城区,湾畔区,山前县,新城区"};
constexpr SampleField kChargerField = {{"Station", "站点"},
                                       "string",
                                       {"Public charging station", "公共充电站"},
                                       "Railway station,Airport P2,Bayside Mall,Tech Park,Ring Road services",
                                       "火车站南广场,机场P2停车场,湾畔购物中心,科技园,环城高速服务区"};
constexpr SampleField kMinuteField = {
    {"Time", "时间"},
    "datetime",
    {"Start of the interval, in Beijing time", "统计时段的起点（北京时间）"},
    "2022-08-15T08:00:00+08:00,2022-08-15T08:00:00+08:00,2022-08-15T08:15:00+08:00,2022-08-15T08:15:00+08:00,"
    "2022-08-15T08:30:00+08:00"};
constexpr SampleField kDayField = {{"Date", "日期"},
                                   "date",
                                   {"Day to which the values apply", "数据所属日期"},
                                   "2022-08-15,2022-08-15,2022-08-16,2022-08-16,2022-08-17"};
constexpr SampleField kMonthEndField = {{"Month end", "统计截止日"},
                                        "date",
                                        {"Last day of the month covered", "统计月份的最后一天"},
                                        "2022-07-31,2022-07-31,2022-07-31,2022-07-31,2022-07-31"};

// By the product's English title. The formatter would give each text its own line.
const std::map<std::string_view, std::vector<SampleField>>& sample_tables() {
  static const std::map<std::string_view, std::vector<SampleField>> tables{
      // clang-format off
      {"Live traffic API", {
          kSegmentField, kMinuteField,
          {{"Average speed", "平均车速"}, "number", {"Kilometres per hour", "单位：公里/小时"},
           "32.5,41.2,18.7,56.4,24.9"},
          {{"Congested", "是否拥堵"}, "boolean",
           {"Whether the speed is below 20 km/h", "车速是否低于20公里/小时"}, "false,false,true,false,false"}}},
      {"Congestion index", {
          kSegmentField, kDayField,
          {{"Delay ratio", "延时比"}, "number",
           {"Peak travel time divided by free-flow time", "高峰行程时间与畅通时间之比"},
           "1.62,1.35,2.18,1.21,1.87"},
          {{"Congested minutes", "拥堵时长"}, "integer",
           {"Minutes below 20 km/h", "车速低于20公里/小时的分钟数"}, "45,20,135,0,80"}}},
      {"Road risk model", {
          kSegmentField, kMonthEndField,
          {{"Risk score", "风险评分"}, "integer", {"From 0 (safest) to 100", "0至100分，越高越危险"},
           "42,38,71,27,64"},
          {{"Hard braking", "急刹车次数"}, "number", {"Events per 1,000 bus trips", "每千班次的急刹车次数"},
           "6.4,5.1,14.8,2.3,11.2"}}},
      {"Fleet route planner", {
          kSegmentField, kMinuteField,
          {{"Travel time", "行程时间"}, "number", {"Expected minutes for a lorry", "货车预计通行分钟数"},
           "7.5,6.0,12.5,9.0,11.5"},
          {{"Recommended", "是否推荐"}, "boolean",
           {"Whether the best route includes the segment", "最优路线是否经过该路段"},
           "true,true,false,true,false"}}},
      {"Berthing times", {
          kTerminalField,
          {{"Berth", "泊位"}, "string", {"Number within the terminal", "码头内的泊位编号"}, "E3,W1,N2,I1,R4"},
          {{"Berthed", "靠泊时间"}, "datetime", {"Measured at the quay", "泊位感应到的时间"},
           "2023-05-15T08:05:00+08:00,2023-05-15T08:12:00+08:00,2023-05-15T08:20:00+08:00,2023-05-15T08:34:00+08:00,2023-05-15T08:41:00+08:00"},
          {{"Delay", "延误时长"}, "integer", {"Minutes behind the berth plan", "晚于靠泊计划的分钟数"},
           "0,25,10,55,0"}}},
      {"Container throughput", {
          {{"Week", "周"}, "date", {"Monday of the week", "该周的星期一"},
           "2023-05-08,2023-05-08,2023-05-15,2023-05-15,2023-05-15"},
          kTerminalField,
          {{"Containers", "吞吐量"}, "integer", {"Twenty-foot equivalent units", "单位：标准箱"},
           "48210,35670,49055,36120,13385"}}},
      {"Vessel arrival API", {
          {{"Vessel", "船名"}, "string", {"Name of the container ship", "集装箱船名称"},
           "Lanzhu Star,Jiting 18,Hengpu Pearl,Yanlu Express,Diwu 6",
           "岚渚之星,霁汀18,蘅浦明珠,砚麓快航,荻坞6"},
          kTerminalField,
          {{"Berthing time", "靠泊时间"}, "datetime",
           {"Expected, or actual once berthed", "预计时间；靠泊后为实际时间"},
           "2022-08-15T05:40:00+08:00,2022-08-15T07:15:00+08:00,2022-08-15T11:30:00+08:00,2022-08-15T16:00:00+08:00,2022-08-15T22:45:00+08:00"},
          {{"Berthed", "是否已靠泊"}, "boolean", {"Whether the ship is at its berth", "船舶是否已靠上泊位"},
           "true,true,false,false,false"}}},
      {"Port delay index", {
          kTerminalField, kDayField,
          {{"Waiting hours", "等待时长"}, "number", {"Average hours at anchor", "平均锚地等待小时数"},
           "14.5,6.2,9.8,3.1,21.4"},
          {{"Ships waiting", "待泊船舶数"}, "integer", {"Ships at anchor at noon", "当日12时在锚地的船舶数"},
           "11,4,7,2,15"}}},
      {"Cargo risk model", {
          kTerminalField, kDayField,
          {{"Delay probability", "延误概率"}, "number",
           {"Probability of a missed connection, from 0 to 1", "错过中转的概率，0至1"},
           "0.18,0.07,0.12,0.04,0.31"},
          {{"Main cause", "主要原因"}, "string", {"Largest contribution to the risk", "对风险影响最大的因素"},
           "Berth queue,Tide,Yard capacity,Tide,Fog", "泊位排队,潮汐,堆场饱和,潮汐,大雾"}}},
      {"Terminal pickup delays", {
          kTerminalField, kDayField,
          {{"Pickup delay", "提箱等待时长"}, "number",
           {"Average hours from discharge to collection", "自卸船至提箱的平均小时数"},
           "52.4,38.0,44.7,29.5,61.3"},
          {{"Containers", "提箱量"}, "integer", {"Containers collected", "当日提走的集装箱数"},
           "4120,2315,1860,1244,761"}}},
      {"Wholesale price index", {
          kDayField,
          {{"Index", "指数"}, "number", {"100 on 1 January 2022", "2022年1月1日为100"},
           "103.2,103.0,103.5,104.1,103.8"}}},
      {"Grid load curves", {
          kSubstationField, kMinuteField,
          {{"Active power", "有功功率"}, "number", {"Megawatts", "单位：兆瓦"}, "186.4,62.8,74.1,38.5,11.2"},
          {{"Load factor", "负载率"}, "number", {"Percentage of the rated capacity", "占额定容量的百分比"},
           "51.8,62.8,58.8,48.1,56.0"}}},
      {"Load forecast", {
          kSubstationField, kMinuteField,
          {{"Forecast load", "预测负荷"}, "number", {"Megawatts", "单位：兆瓦"}, "191.0,64.5,72.6,39.8,10.9"},
          {{"Margin of error", "误差范围"}, "number",
           {"Megawatts, at 90% confidence", "单位：兆瓦，置信度90%"}, "5.7,2.4,2.9,1.6,0.6"}}},
      {"Carbon calculator", {
          kSubstationField, kMinuteField,
          {{"Emission factor", "排放因子"}, "number",
           {"Kilograms of CO2 per kWh", "每千瓦时的二氧化碳千克数"}, "0.512,0.498,0.431,0.476,0.288"},
          {{"Green share", "绿电占比"}, "number",
           {"Percentage from renewable sources", "可再生能源电量的百分比"}, "18.5,20.7,31.4,24.2,54.1"}}},
      {"Footfall heat map", {
          kShoppingDistrictField, kMinuteField,
          {{"Visitors", "客流量"}, "integer", {"People counted in 15 minutes", "15分钟内的到访人次"},
           "1840,3265,920,1475,610"},
          {{"Average stay", "平均停留时长"}, "integer", {"Minutes", "单位：分钟"}, "42,16,68,35,51"}}},
      {"Store site finder", {
          kShoppingDistrictField, kMonthEndField,
          {{"Site score", "选址评分"}, "integer", {"From 0 to 100 (best)", "0至100分，越高越好"},
           "86,78,73,69,58"},
          {{"Competitors", "同类门店数"}, "integer",
           {"Similar stores within 500 metres", "500米内的同类门店数"}, "14,9,6,11,2"}}},
      {"Retail monthly", {
          kShoppingDistrictField, kMonthEndField,
          {{"Visits", "月客流量"}, "integer", {"Visits in the month", "当月到访人次"},
           "2140000,3480000,1260000,980000,540000"},
          {{"Spending growth", "消费增速"}, "number",
           {"Percentage change from a year earlier", "同比增长的百分比"}, "4.2,1.8,9.6,-2.3,15.1"}}},
      {"Payment history API", {
          kCompanyField, kMonthEndField,
          {{"Invoices paid", "付款笔数"}, "integer", {"In the past 12 months", "近12个月的付款笔数"},
           "214,58,1032,17,346"},
          {{"Days overdue", "逾期天数"}, "number", {"Average per invoice", "每笔的平均逾期天数"},
           "0.0,12.5,1.8,41.0,3.2"}}},
      {"SME credit score", {
          kCompanyField, kMonthEndField,
          {{"Credit score", "信用评分"}, "integer", {"From 300 to 900 (best)", "300至900分，越高越好"},
           "812,645,778,489,731"},
          {{"Default risk", "违约概率"}, "number", {"Percentage within one year", "一年内违约概率的百分比"},
           "0.4,3.9,0.8,14.6,1.5"}}},
      {"Default alerts", {
          kCompanyField, kDayField,
          {{"Alert level", "预警等级"}, "string", {"Low, medium or high", "低、中或高"},
           "Low,Medium,Low,High,Low", "低,中,低,高,低"},
          {{"Overdue invoices", "逾期笔数"}, "integer", {"Unpaid after their due date", "到期未付的账单数"},
           "1,4,2,9,1"}}},
      {"Business licence check", {
          kCompanyField,
          {{"Licence", "许可类别"}, "string", {"Activity that the licence permits", "许可的经营活动"},
           "Food sales,Road haulage,Catering,Medicine retail,Construction",
           "食品经营,道路运输,餐饮服务,药品零售,建筑施工"},
          {{"Valid until", "有效期至"}, "date", {"Last day of the licence", "许可的最后有效日"},
           "2025-03-31,2024-11-15,2022-06-30,2026-01-20,2024-08-09"},
          {{"In force", "是否有效"}, "boolean", {"False after expiry or revocation", "到期或被吊销后为否"},
           "true,true,false,true,true"}}},
      {"Rain nowcast API", {
          kGridCellField, kMinuteField,
          {{"Rainfall", "降水量"}, "number", {"Millimetres in the next hour", "未来1小时的毫米数"},
           "0.0,1.2,6.8,14.5,3.4"},
          {{"Probability", "降水概率"}, "integer", {"Percentage", "单位：%"}, "10,55,85,95,70"}}},
      {"Flood risk map", {
          kGridCellField,
          {{"Return period", "重现期"}, "integer",
           {"Years between storms of this strength", "同等强度暴雨的间隔年数"}, "10,10,50,50,100"},
          {{"Water depth", "积水深度"}, "number", {"Expected maximum in metres", "预计最大深度，单位：米"},
           "0.05,0.18,0.42,0.65,1.10"},
          {{"Passable", "车辆可否通行"}, "boolean", {"Whether cars can use the roads", "小型汽车能否通行"},
           "true,true,false,false,false"}}},
      {"Storm claim check", {
          kGridCellField, kDayField,
          {{"Peak rainfall", "最大雨强"}, "number",
           {"Millimetres in the wettest hour", "最大小时降水量，单位：毫米"}, "8.2,17.5,36.4,52.0,12.9"},
          {{"Rainstorm", "是否达到暴雨"}, "boolean",
           {"Whether it reached 16 mm in an hour", "小时降水量是否达到16毫米"}, "false,true,true,true,false"}}},
      {"Container tracking API", {
          {{"Container", "箱号"}, "string", {"Number on the container", "集装箱箱体上的编号"},
           "DEMU1002003,DEMU1004117,DEMU2030558,DEMU2071946,DEMU3110872"},
          kTerminalField,
          {{"Status", "状态"}, "string", {"Latest event", "最新动态"},
           "Discharged,In the yard,Cleared,Gate out,Loaded", "已卸船,已进堆场,已放行,已出闸,已装船"},
          {{"Time", "时间"}, "datetime", {"Of that event, in Beijing time", "该动态的时间（北京时间）"},
           "2023-02-15T08:00:00+08:00,2023-02-15T09:00:00+08:00,2023-02-15T10:00:00+08:00,2023-02-15T11:00:00+08:00,2023-02-15T12:00:00+08:00"}}},
      {"Machine hours API", {
          kMachineTypeField, kDayField,
          {{"Working hours", "作业时长"}, "number", {"Average hours per machine", "每台设备的平均小时数"},
           "5.8,7.4,8.1,4.2,6.5"},
          {{"Idle hours", "怠速时长"}, "number",
           {"Average hours with the engine idling", "发动机怠速的平均小时数"}, "1.1,1.6,1.9,2.4,2.0"}}},
      {"Construction index", {
          kMachineTypeField, kMonthEndField,
          {{"Utilisation", "开工率"}, "number", {"Percentage of machines at work", "在用设备的百分比"},
           "58.3,64.7,61.2,70.5,66.9"},
          {{"Machines", "样本数"}, "integer", {"Machines that reported", "回传数据的设备数"},
           "8420,9150,2730,4310,1390"}}},
      {"Resale value model", {
          kMachineTypeField,
          {{"Age", "机龄"}, "integer", {"Years since delivery", "出厂至今的年数"}, "3,5,4,6,8"},
          {{"Engine hours", "累计工时"}, "integer", {"Hours since delivery", "出厂至今的工作小时数"},
           "3900,8200,7400,6100,11800"},
          {{"Estimated value", "估值"}, "integer", {"Yuan", "单位：元"},
           "128000,315000,690000,402000,1150000"}}},
      {"Crop growth map", {
          kFarmlandField, kDayField,
          {{"Crop", "作物"}, "string", {"Identified from the images", "根据影像识别"},
           "Rice,Rice,Maize,Tea,Rice", "水稻,水稻,玉米,茶叶,水稻"},
          {{"Vegetation index", "植被指数"}, "number", {"NDVI, from 0 to 1", "归一化植被指数，0至1"},
           "0.78,0.74,0.66,0.81,0.52"}}},
      {"Rice yield forecast", {
          kFarmlandField, kDayField,
          {{"Area", "面积"}, "number", {"Mu", "单位：亩"}, "12.5,8.2,31.0,5.6,18.4"},
          {{"Yield per mu", "亩产"}, "integer", {"Expected kilograms", "预计产量，单位：公斤"},
           "512,486,535,448,391"}}},
      {"Crop loss survey", {
          kFarmlandField, kDayField,
          {{"Cause", "灾害类型"}, "string", {"Main cause of the damage", "造成损失的主要灾害"},
           "Flood,Flood,Wind,Drought,Wind", "洪涝,洪涝,风灾,干旱,风灾"},
          {{"Damaged area", "受灾面积"}, "number", {"Mu", "单位：亩"}, "9.1,8.2,4.5,2.0,11.7"}}},
      {"Drug sales tracker", {
          kDistrictField, kDayField,
          {{"Drug class", "药品类别"}, "string", {"Therapeutic class", "按治疗用途分类"},
           "Fever,Cough,Blood pressure,Digestion,Allergy", "退热药,止咳药,降压药,胃肠用药,抗过敏药"},
          {{"Units sold", "销量"}, "integer", {"Packs sold by all pharmacies", "各药店售出的总盒数"},
           "1260,845,2310,497,638"}}},
      {"Flu trend index", {
          kDistrictField, kDayField,
          {{"Activity level", "活动水平"}, "integer", {"From 1 (minimal) to 5", "1至5级，越高越活跃"},
           "2,3,2,1,4"},
          {{"Weekly change", "周环比"}, "number",
           {"Percentage change in sales of fever medicine", "退热药销量变化的百分比"},
           "3.5,18.2,-4.1,-9.6,42.7"}}},
      {"Charger status API", {
          kChargerField, kMinuteField,
          {{"Free connectors", "空闲枪数"}, "integer", {"Ready for use", "可立即使用的充电枪数"},
           "6,21,0,9,3"},
          {{"Faulty connectors", "故障枪数"}, "integer", {"Out of service", "暂停使用的充电枪数"},
           "1,0,2,0,1"}}},
      {"Charger site planner", {
          kDistrictField, kMonthEndField,
          {{"Unmet demand", "需求缺口"}, "integer", {"Kilowatt-hours per day", "单位：千瓦时/日"},
           "8400,15200,3100,900,11700"},
          {{"Connectors needed", "建议新增枪数"}, "integer",
           {"Fast connectors that would meet it", "满足缺口所需的快充枪数"}, "28,51,10,3,39"}}},
      {"EV market report", {
          kDistrictField, kMonthEndField,
          {{"Energy delivered", "充电量"}, "integer", {"Megawatt-hours", "单位：兆瓦时"},
           "2140,1675,1320,410,1890"},
          {{"Average price", "平均价格"}, "number",
           {"Yuan per kWh, including the service fee", "单位：元/千瓦时，含服务费"},
           "1.28,1.46,1.39,1.12,1.24"}}},
      // clang-format on
  };
  return tables;
}

std::string json_string(std::string_view text) { return boost::json::serialize(boost::json::value(text)); }

}  // namespace

std::span<const SampleField> sample_fields(const SampleProduct& product) {
  return sample_tables().at(product.title.english);
}

std::vector<std::vector<std::string>> sample_rows(const SampleProduct& product, Language language) {
  const bool is_chinese = language == Language::kChinese;
  std::vector<std::vector<std::string>> rows(1);
  for (const SampleField& field : sample_fields(product)) {
    rows.front().emplace_back(is_chinese ? field.name.chinese : field.name.english);
    std::vector<std::string> cells;
    boost::split(cells, is_chinese && !field.chinese_cells.empty() ? field.chinese_cells : field.cells,
                 [](char c) { return c == ','; });
    rows.resize(cells.size() + 1);
    for (std::size_t at = 0; at < cells.size(); ++at) rows[at + 1].push_back(cells[at]);
  }
  return rows;
}

// Written by hand, because Boost.JSON would write 32.5 as 3.25E1.
std::string sample_table(const SampleProduct& product, Language language) {
  const bool is_chinese = language == Language::kChinese;
  std::vector<std::string> fields;
  auto rows = sample_rows(product, language);
  for (std::size_t column = 0; const SampleField& field : sample_fields(product)) {
    const bool is_text = field.type == "string" || field.type.starts_with("date");
    for (std::size_t at = 0; at < (is_text ? rows.size() : 1); ++at)
      rows[at][column] = json_string(rows[at][column]);
    fields.push_back(
        fmt::format(R"({{"name": {}, "type": "{}", "description": {}}})", rows.front()[column++], field.type,
                    json_string(is_chinese ? field.description.chinese : field.description.english)));
  }
  std::vector<std::string> lines;
  for (const auto& row : rows) lines.push_back(fmt::format("[{}]", fmt::join(row, ", ")));
  const std::string call =
      R"(curl "https://api.example.com/v1/latest?limit=5" -H "Authorization: Bearer KEY")";
  const bool is_api = product.kind == ledger::proto::PRODUCT_KIND_API;
  return fmt::format("{{\"schema\": {{\"fields\": [\n  {}\n]}}, \"data\": [\n  {}\n]{}}}\n",
                     fmt::join(fields, ",\n  "), fmt::join(lines, ",\n  "),
                     is_api ? ", \"example\": " + json_string(call) : "");
}

}  // namespace circula::cli
