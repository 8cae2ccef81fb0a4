#include "demo/market/demo_portal_samples.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/consortium/institutions.h"
#include "crypto/encoding.h"
#include "ledger/format/signing.h"

namespace circula::cli {
namespace {

constexpr std::size_t kApplicantNumber = 900'000;  // beyond the generated organisations

constexpr DemoMessage kDemoMessages[] = {
    {DemoThread::kEnquiry,
     "merchant",
     {"Does the API cover the ring road, and how often is it updated?",
      "请问该接口是否覆盖环城高速？多久更新一次？"}},
    {DemoThread::kEnquiry,
     "vendor-b",
     {"It covers every road with a bus route, including most of the ring road. Speeds are updated every "
      "minute.",
      "覆盖所有通行公交的道路，包括环城高速的大部分路段。车速每分钟更新一次。"}},
    {DemoThread::kEnquiry,
     "merchant",
     {"Thank you. Could we start with a single month?", "谢谢。可以先订购一个月吗？"}},
    {DemoThread::kOrder,
     "buyer",
     {"We are ordering a whole year. Could you take 10% off?", "我们一次订购全年，能否按九折结算？"},
     "21600000"},
    {DemoThread::kDispute,
     "merchant",
     {"Our statement of claim lists the missing days. We would also accept the missing rows instead.",
      "缺失的日期见仲裁申请书。如能补齐数据，我方也可以接受。"}},
    {DemoThread::kDispute,
     "provider",
     {"The gates recorded nothing on those days, so we cannot supply the rows. We announced the outage "
      "beforehand.",
      "闸口在这些日期没有记录，无法补齐。我方事先已发布停机公告。"}},
    {DemoThread::kDispute,
     "merchant",
     {"The listing did not mention it. We ask the arbitrator to rule.",
      "挂牌信息中没有提及此事，请仲裁院裁决。"}},
    {DemoThread::kApplication,
     "",
     {"We would like to buy the port delay index in August. Do you need any other papers?",
      "我们希望8月开始采购港口延误指数。还需要补充其他材料吗？"}},
};

}  // namespace

const std::string_view kDemoLogo = R"svg(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64">
<rect width="64" height="64" rx="12" fill="#0b5d6b"/>
<path d="M12 36 25 16l9 13 5-7 13 14z" fill="#fff"/>
<path d="M12 46q5-5 10 0t10 0 10 0 10 0" fill="none" stroke="#8fd8d2" stroke-width="4" stroke-linecap="round"/>
</svg>
)svg";

std::string demo_portal_settings(Language language, const std::string& nodes, int port, int mail_port,
                                 const std::string& hosting) {
  const FictionalPlace town = fictional_place(0);  // of the first founder
  return fmt::format(
      R"toml(nodes = {0}
site = true
hosting = "{7}"

[listen]
http = "127.0.0.1:{1}"
operator = "127.0.0.1:0"

[mail]
url = "smtp://127.0.0.1:{6}"
from = "notices@exchange.example"

[identity]
name = "{2}数交所（演示）"
name_en = "{3} Exchange (demo)"
logo = "logo.svg"
invitation = "欢迎数据供需双方入驻。在线提交营业执照即可申请。"
invitation_en = "Buy and sell data with us. To join, apply online with your business licence."
phone = "000-0000 0000"
email = "members@exchange.example"
address = "{4}"

[[bank_accounts]]
currency = "CNY"
bank = "{5}"
holder = "{2}数交所客户资金专户"
number = "0000 0000 0000 0001"
)toml",
      nodes, port, town.chinese, town.english,
      sample_text(language, {fmt::format("1 Data Avenue, {}", town.english), town.chinese + "市数据大道1号"}),
      sample_text(language, {"Demo Bank", "演示银行"}), mail_port, hosting);
}

boost::json::object application_key(const crypto::Digest& chain_id, const std::string& oid,
                                    const crypto::SigningKey& key, const char* usage,
                                    const std::string& person) {
  return {{"public_key", crypto::to_hex(key.public_key().view())},
          {"usage", usage},
          {"name", person},
          {"possession", crypto::to_hex(key.sign(ledger::possession_statement(chain_id, oid)).view())}};
}

boost::json::object demo_application(Language language, const crypto::Digest& chain_id,
                                     const crypto::SigningKey& key) {
  const std::string oid = made_up_oid(kApplicantNumber);
  const std::string name = fictional_name(language, kApplicantNumber, {"Freight", "货运"});
  const std::string person = sample_text(language, {"Zhang San", "张三"});
  const std::string licence =
      sample_text(language,
                  {fmt::format("Business licence (a sample; everything in it is fictional)\n\nName: "
                               "{}\nUnified social credit code: {}\n"
                               "Legal representative: Zhang San\nBusiness scope: Freight forwarding\n",
                               name, oid),
                   fmt::format("营业执照（演示文件，内容均属虚构）\n\n名称：{}\n统一社会信用代码：{}\n"
                               "法定代表人：张三\n经营范围：国际货运代理\n",
                               name, oid)},
                  "\n\n");
  return {
      {"kind", "join"},
      {"oid", oid},
      {"keys", boost::json::array(1, application_key(chain_id, oid, key, "officer", person))},
      {"profile",
       {{"name", name}, {"region", "3502"}, {"industry", "G58"}, {"kinds", boost::json::array(1, "buyer")}}},
      {"licence",
       {{"name", sample_text(language, {"Business licence", "营业执照"}) + ".txt"},
        {"data", crypto::to_base64url(crypto::as_bytes(licence))}}},
      {"contact", {{"name", person}, {"email", "zhang.san@freight.example"}}},
      {"language", "zh"}};
}

std::span<const DemoMessage> demo_messages() { return kDemoMessages; }

}  // namespace circula::cli
