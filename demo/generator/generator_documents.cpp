#include "demo/generator/generator_documents.h"

#include <fmt/core.h>
#include <algorithm>

#include "client/text/document_text.h"
#include "crypto/hash.h"
#include "demo/generator/generator_samples.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

struct DocumentText {
  std::string english, chinese;
};

// A founder's `name` is only its alias.
std::string registered_name(const GeneratorYearPlan& year, const GeneratedOrganisation& organisation) {
  const auto found = std::ranges::find(year.world, organisation.oid, &GeneratedOrganisation::oid);
  if (found == year.world.end() || !found->admitted_by.empty()) return organisation.name;
  return fictional_institution(year.language, static_cast<std::size_t>(found - year.world.begin()),
                               found->name);
}

std::string chinese_day(ledger::Seconds time_s) {
  const ledger::CivilDate date = ledger::civil_date(ledger::day_of(time_s));
  return fmt::format("{}年{}月{}日", date.year, date.month, date.day);
}

// "400,000.00"
std::string yuan_figure(std::int64_t amount_minor) {
  const std::string text = ledger::amount_text(amount_minor, "CNY");
  return text.substr(0, text.find(' '));
}

DocumentText purpose_label(const GeneratedProduct& product) {
  return {word(Language::kEnglish, "purposes", product.purpose()),
          word(Language::kChinese, "purposes", product.purpose())};
}

DocumentText price_clause(const GeneratedProduct& product) {
  if (product.is_metered())
    return {"Calls are billed monthly at the listed tariff. Failed calls are free.",
            "按挂牌资费逐月计费，调用失败不计费。"};
  if (product.sample->unit == proto::PRODUCT_UNIT_SEAT)
    return {"The listed price covers one named user for a year.", "挂牌价为每个账号一年的费用。"};
  return {"The listed price covers one month, including its updates.",
          "挂牌价为一个月的费用，含当月的数据更新。"};
}

proto::DataDigest added_document(GeneratorYearPlan& year, GeneratedDocument document) {
  proto::DataDigest digest;
  digest.set_suite(1);
  digest.set_digest(std::string(crypto::sha256(document.content).text()));
  year.documents.push_back(std::move(document));
  return digest;
}

DocumentText assessment_finding(const proto::Attest& claim) {
  if (claim.has_valuation()) {
    const proto::ValuationClaim& value = claim.valuation();
    const std::string mean = yuan_figure(value.value_minor()), low = yuan_figure(value.low_minor()),
                      high = yuan_figure(value.high_minor());
    return {
        fmt::format("Method: the cost and income approaches.\nValue: {} CNY, within a range of {} to {}.",
                    mean, low, high),
        fmt::format("评估方法：成本法、收益法。\n评估价值：{}元，合理区间为{}元至{}元。", mean, low, high)};
  }
  if (claim.has_quality()) {
    const proto::QualityClaim& scores = claim.quality();
    const std::pair<Bilingual, std::uint32_t> dimensions[] = {
        {{"Conformance", "规范性"}, scores.conformance_ppm()},
        {{"Completeness", "完整性"}, scores.completeness_ppm()},
        {{"Accuracy", "准确性"}, scores.accuracy_ppm()},
        {{"Consistency", "一致性"}, scores.consistency_ppm()},
        {{"Timeliness", "时效性"}, scores.timeliness_ppm()},
        {{"Accessibility", "可访问性"}, scores.accessibility_ppm()}};
    DocumentText text{"Method: 10,000 random rows were checked against their source.",
                      "评估方法：随机抽取1万条记录，与源系统逐项核对。"};
    for (const auto& [name, ppm] : dimensions) {
      const std::string percent = fmt::format("{}.{}%", ppm / 10'000, ppm / 1'000 % 10);
      text.english += fmt::format("\n{}: {}", name.english, percent);
      text.chinese += fmt::format("\n{}：{}", name.chinese, percent);
    }
    return text;
  }
  if (claim.has_conformity())
    return {fmt::format("Method: a review of the documentation and a sample.\nFinding: it conforms to {}.",
                        claim.scope().standard()),
            fmt::format("评估方法：审阅说明文档并抽查样本。\n评估结论：符合 {} 的要求。",
                        claim.scope().standard())};
  return {
      "Method: a review of the data's source, authorisations and safeguards.\nFinding: the source is lawful, "
      "and "
      "the product may be traded.",
      "评估方法：核查数据来源、授权文件和安全措施。\n评估结论：数据来源合法，可以上架交易。"};
}

}  // namespace

proto::DataDigest written_document(GeneratorYearPlan& year, const GeneratedOrganisation& author,
                                   const Bilingual& heading, const Bilingual& text) {
  const ledger::Seconds now_s = year.diary.now_s();
  const std::string name = registered_name(year, author);
  const std::string english = fmt::format("{}\n\n{}\n\n{}\n{}\n(A sample; everything in it is fictional.)\n",
                                          heading.english, text.english, name, ledger::day_key(now_s));
  const std::string chinese = fmt::format("{}\n\n{}\n\n{}\n{}\n（演示文件，内容均属虚构。）\n",
                                          heading.chinese, text.chinese, name, chinese_day(now_s));
  return added_document(year, {author.oid, year.text(heading) + ".txt",
                               sample_text(year.language, {english, chinese}, "\n\n")});
}

proto::DataDigest product_table(GeneratorYearPlan& year, const GeneratedProduct& product) {
  return added_document(year, {product.item.applicant->oid, year.text({"Sample", "样例数据"}) + ".json",
                               sample_table(*product.sample, year.language)});
}

proto::DataDigest listing_terms(GeneratorYearPlan& year, const GeneratedProduct& product) {
  const DocumentText purpose = purpose_label(product), price = price_clause(product);
  return written_document(
      year, *product.item.applicant, {"Listing terms", "挂牌交易条款"},
      {fmt::format(
           "1. Licence. The buyer may use {} internally, for the purpose \"{}\". The licence is not "
           "exclusive.\n"
           "2. Restrictions. The buyer may publish its findings, but may not resell or pass on the data.\n"
           "3. Price. {}\n"
           "4. Delivery. The seller delivers once the exchange holds the buyer's payment.\n"
           "5. Quality. The seller corrects reported errors within 5 working days.\n"
           "6. Expiry. The buyer erases its copies within 30 days after the licence ends.",
           product.sample->title.english, purpose.english, price.english),
       fmt::format("一、许可范围。买方可在本单位内部将“{}”用于{}，本许可为非独占许可。\n"
                   "二、使用限制。买方可以发布分析结论，但不得转售数据或向第三方提供。\n"
                   "三、价格。{}\n"
                   "四、交付。买方款项在交易所冻结后，卖方开始交付。\n"
                   "五、质量。卖方在收到差错通知后5个工作日内更正。\n"
                   "六、到期处理。许可到期后30日内，买方应删除全部数据副本。",
                   product.sample->title.chinese, purpose.chinese, price.chinese)});
}

proto::DataDigest contract_text(GeneratorYearPlan& year, const GeneratedProduct& product,
                                const GeneratedOrganisation& buyer, const proto::ContractSign& terms) {
  const GeneratedOrganisation& seller = *product.item.applicant;
  const DocumentText purposes = purpose_label(product);
  const auto filled = [&](std::string_view form, const std::string& purpose, const std::string& price,
                          const std::string& last_day) {
    return fmt::format(fmt::runtime(form), registered_name(year, seller), registered_name(year, buyer),
                       registered_name(year, *product.exchange), product.item.title, purpose, last_day,
                       fmt::format(fmt::runtime(price), yuan_figure(terms.total_minor())),
                       terms.acceptance_days(), registered_name(year, *find_oid(year.world, terms.forum())));
  };
  const ledger::Seconds last_s = terms.licence().to_s() - 1;
  return written_document(
      year, seller, {"Data product contract", "数据产品交易合同"},
      {filled("Seller: {}\nBuyer: {}\nExchange: {}\n\n"
              "1. Product. The seller supplies {}.\n"
              "2. Licence. The buyer may query and download it for the purpose \"{}\" until {}. The licence "
              "is not "
              "exclusive, and the buyer may not pass the data on.\n"
              "3. Price. {} The exchange holds the payment until acceptance.\n"
              "4. Acceptance. A delivery is accepted unless the buyer rejects it within {} days.\n"
              "5. Disputes. The parties submit disputes to {}.",
              purposes.english,
              product.is_metered() ? "Calls are billed monthly at the listed tariff, up to {} CNY in total."
                                   : "The total is {} CNY.",
              ledger::day_key(last_s)),
       filled("卖方：{}\n买方：{}\n交易所：{}\n\n"
              "第一条 标的。卖方向买方提供数据产品“{}”。\n"
              "第二条 "
              "许可。买方可为“{}”用途查询、下载该产品，期限至{}。本许可为非独占许可，买方不得向第三方提供。\n"
              "第三条 价款。{}款项由交易所冻结，验收后结算。\n"
              "第四条 验收。买方在交付后{}日内未拒收的，视为验收合格。\n"
              "第五条 争议解决。因本合同发生的争议，提交{}仲裁。",
              purposes.chinese,
              product.is_metered() ? "按挂牌资费逐月计费，总额不超过{}元。" : "合同总价为{}元。",
              chinese_day(last_s))});
}

proto::DataDigest source_declaration(GeneratorYearPlan& year, const GeneratedOrganisation& applicant,
                                     const std::string& title) {
  return written_document(
      year, applicant, {"Declaration of source", "数据来源说明"},
      {fmt::format(
           "Data: {}\n\n"
           "1. Our own equipment has collected this data in the course of our business since March 2021.\n"
           "2. It contains no personal information, state secret or trade secret of others.\n"
           "3. We have neither transferred nor pledged any right to it.",
           title),
       fmt::format("数据名称：{}\n\n"
                   "一、该数据由本单位自有设备自2021年3月起在经营活动中采集。\n"
                   "二、该数据不含个人信息、国家秘密或他人的商业秘密。\n"
                   "三、该数据的各项权利均未转让或质押。",
                   title)});
}

proto::DataDigest assessment_report(GeneratorYearPlan& year, const GeneratedOrganisation& author,
                                    const GeneratedAsset& title, const proto::Attest& claim) {
  const Bilingual heading = claim.has_valuation() ? Bilingual{"Valuation report", "数据资产评估报告"}
                            : claim.has_quality() ? Bilingual{"Quality report", "数据质量评估报告"}
                            : claim.has_conformity() ? Bilingual{"Conformity report", "标准符合性评估报告"}
                                                     : Bilingual{"Compliance report", "数据合规评估报告"};
  const DocumentText finding = assessment_finding(claim);
  const std::string client = registered_name(year, *title.applicant);
  return written_document(
      year, author, heading,
      {fmt::format("Client: {}\nSubject: {}\n\n{}", client, title.title, finding.english),
       fmt::format("委托方：{}\n评估对象：{}\n\n{}", client, title.title, finding.chinese)});
}

}  // namespace circula::cli
