#include "demo/generator/generator_disputes.h"

#include <memory>

#include "demo/generator/generator_documents.h"
#include "demo/generator/generator_trade.h"
#include "ledger/disputes/dispute.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::ShortId;

constexpr SampleProduct kDisputedSample = {
    {"Terminal pickup delays", "码头提箱等待时长"},
    proto::PRODUCT_KIND_DATASET,
    proto::PRODUCT_UNIT_MONTH,
    10'000,
    1,
    {"Time from discharge to collection, by terminal.", "各码头集装箱自卸船至提箱的时长。"}};

// Each public function is one day of the story. The broker shares the revenue, and has no other income.
class DisputeStory {
 public:
  explicit DisputeStory(GeneratorYearPlan& year) : year_(year) {}

  void list() {
    product_.sample = &kDisputedSample;
    product_.exchange = &exchange_;
    product_.item.applicant = &seller_;
    product_.item.portfolio = kProviderPortfolio;
    product_.item.terms = story_terms(product_, broker_);
    list_story_product(year_, product_, {"Terminal gate logs", "码头闸口记录"});
  }

  void sell() {
    pending_ = sell_at_once(year_, product_, year_.member("merchant"));
    ruled_ = sell_at_once(year_, product_, buyer_);
    pay_out(year_, broker_, exchange_, year_.truth.accounts[{broker_.oid, exchange_.oid}]);
  }

  void open_first() { open(ruled_, buyer_, "ruled"); }
  void open_second() {
    open(pending_, year_.member("merchant"), "disputed");
    year_.truth.labels["open dispute"] = {ledger::object_text(ledger::ObjectKind::kDispute, dispute_)};
  }

  void reply() {
    proto::Dispute body;
    body.mutable_reply()->set_dispute(bytes_of(dispute_));
    *body.mutable_reply()->mutable_evidence() =
        written_document(year_, seller_, {"Statement of defence", "答辩书"},
                         {"The East Terminal's gate system was being replaced from 5 to 16 June, so it "
                          "recorded no collections. We "
                          "announced this on 2 June. The other 3 terminals are complete.\nWe accept a "
                          "reduction of 1,500 CNY at most.",
                          "东码头闸口系统于6月5日至16日更换，期间没有提箱记录，我方已于6月2日发布公告。其余3"
                          "个码头的数据完整。\n我方至多同意减价1,500元。"});
    year_.diary.write(ledger::kRecordDispute, body, {&seller_.officer()});
  }

  void rule() {
    constexpr std::int64_t kRefundMinor = 250'000;
    proto::Dispute body;
    body.mutable_rule()->set_dispute(bytes_of(dispute_));
    body.mutable_rule()->set_price_minor(product_.price_minor - kRefundMinor);
    *body.mutable_rule()->mutable_document() =
        written_document(year_, year_.member("arbitrator"), {"Award", "裁决书"},
                         {"Both parties agree that 12 days of the East Terminal are missing. The listing did "
                          "not mention the gap, but the "
                          "rest of the data is usable.\nThe price is reduced from 10,000 to 7,500 CNY.",
                          "双方对东码头缺失12天数据均无异议。挂牌信息未说明该缺失，但其余数据可以正常使用。\n"
                          "裁决价款由10,000元减至7,500元。"});
    const crypto::Digest record =
        year_.diary.write(ledger::kRecordDispute, body, {&year_.member("arbitrator").officer()});
    post_refund(year_, exchange_, buyer_, object_of(record), ruled_.event, kRefundMinor);
    // The broker's negative balance is a claim, which the buyer has not received.
    auto& accounts = year_.truth.accounts;
    accounts[{buyer_.oid, exchange_.oid}] += std::exchange(accounts[{broker_.oid, exchange_.oid}], 0);
  }

 private:
  void open(const GeneratedSale& sale, const GeneratedOrganisation& claimant, const char* label) {
    proto::Dispute body;
    proto::DisputeOpen& claim = *body.mutable_open();
    claim.set_contract(bytes_of(sale.contract));
    claim.set_milestone(1);
    claim.set_ground(proto::DISPUTE_GROUND_QUALITY);
    claim.set_price_minor(600'000);
    *claim.mutable_evidence() =
        written_document(year_, claimant, {"Statement of claim", "仲裁申请书"},
                         {"The delivered file has no rows for the East Terminal from 5 to 16 June. That "
                          "terminal handles 40% of the "
                          "port's containers, so we cannot compare the terminals.\nWe ask that the price be "
                          "reduced from 10,000 to 6,000 CNY.",
                          "交付的文件缺少东码头6月5日至16日的全部记录。该码头占全港箱量的40%"
                          "，我方因此无法比较各码头的提箱时长。\n请求将价款由10,000元减至6,000元。"});
    dispute_ = object_of(year_.diary.write(ledger::kRecordDispute, body, {&claimant.officer()}));
    year_.truth.labels[label].push_back(ledger::dispute_key(dispute_));
  }

  GeneratorYearPlan& year_;
  const GeneratedOrganisation& exchange_ = year_.member("exchange-a");
  const GeneratedOrganisation& seller_ = year_.member("provider");
  const GeneratedOrganisation& buyer_ = year_.member("buyer");
  const GeneratedOrganisation& broker_ = year_.member("broker");
  GeneratedProduct product_;
  GeneratedSale ruled_, pending_;
  ShortId dispute_{};  // the newest
};

}  // namespace

void plan_disputes(GeneratorYearPlan& year) {
  const auto story = std::make_shared<DisputeStory>(year);
  const auto on_day = [&](std::int64_t day, void (DisputeStory::*step)()) {
    year.at_day(day, [story, step] { (*story.*step)(); });
  };
  on_day(270, &DisputeStory::list);
  on_day(346, &DisputeStory::sell);  // in the month of the refund, so that the broker's month is positive
  on_day(348, &DisputeStory::open_first);
  on_day(353, &DisputeStory::reply);
  on_day(357, &DisputeStory::rule);
  on_day(361, &DisputeStory::open_second);
  on_day(368, &DisputeStory::reply);
}

}  // namespace circula::cli
