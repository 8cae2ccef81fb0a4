// A fixture for the safeguards that rules 3 add to titles. Each test runs under rules 2, under rules 3 or later, and on a
// chain that is prepared under rules 2 and then upgraded.
#pragma once

#include <gtest/gtest.h>

#include "ledger/assets/reg_order.pb.h"
#include "ledger/tasks.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

inline const std::string kSafeguardChains[] = {"rules_2", "rules_3", "upgraded"};

class TitleSafeguards : public ::testing::TestWithParam<std::string> {
 protected:
  static constexpr std::uint16_t kUpdateRecord = 7, kObjectionRecord = 9, kRegOrderRecord = 33;

  void TearDown() override {
    EXPECT_EQ(chain.check_books(), "");
    EXPECT_EQ(findings_in(chain), "");
  }

  // Ends the preparation.
  void upgrade() {
    if (guarded()) chain.upgrade_to(3);
  }
  static bool guarded() { return GetParam() != "rules_2"; }
  // The outcome of a record that only rules 3 reject.
  static std::string if_guarded(const std::string& code) { return guarded() ? code : "E_OK"; }
  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }

  ShortId freeze(const proto::RegFreeze& target) {
    proto::RegOrder body;
    *body.mutable_freeze() = target;
    body.mutable_freeze()->set_reason("an inquiry");
    *body.mutable_freeze()->mutable_document() = data_digest("order");
    return chain.made_by(spec("regulator", kRegOrderRecord, body));
  }
  ShortId freeze(const ShortId& title, bool with_products = false) {
    proto::RegFreeze target;
    target.set_subject(id_text(title));
    target.set_with_products(with_products);
    return freeze(target);
  }
  void lift(const ShortId& order) {
    proto::RegOrder body;
    body.mutable_unfreeze()->set_reg_order(id_text(order));
    body.mutable_unfreeze()->set_reason("inquiry closed");
    chain.must(spec("regulator", kRegOrderRecord, body));
  }
  static RecordSpec objection(const ShortId& title) {
    proto::Objection body;
    body.mutable_open()->set_subject(id_text(title));
    body.mutable_open()->set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
    body.mutable_open()->set_note("it is ours");
    return spec("merchant", kObjectionRecord, body);
  }
  static RecordSpec deregistration(const ShortId& title) {
    proto::TitleUpdate body;
    body.mutable_deregister()->set_subject(id_text(title));
    return spec("provider", kUpdateRecord, body);
  }
  static RecordSpec approval(const ShortId& request, std::vector<std::string> signers = {}) {
    proto::TitleDecision body;
    body.mutable_answer()->set_title_request(id_text(request));
    return title_spec("registrar", kCertify, 2, body, std::move(signers));
  }
  // From provider to vendor-b, without the registrar's signature.
  RecordSpec transfer(const ShortId& title, std::uint32_t ppm,
                      proto::RightKind right = proto::RIGHT_KIND_OPERATION) {
    proto::Rights body = transfer_body(chain, title, "provider", {{"vendor-b", ppm}}, ppm);
    body.mutable_transfer()->set_right(right);
    return spec("provider.cdo", kRights, body, {"vendor-b.cdo"});
  }
  RecordSpec purchase(const OnSale& offer) {
    return chain.order_spec("buyer", offer.listing, 1'000, 1, 1, 60);
  }

  SubjectReader reader() {
    return [this](const SubjectKey& key) { return chain.ledger().subject(key); };
  }
  std::vector<Task> tasks(const SubjectKey& key) {
    return find_tasks(chain.genesis(), reader(), chain.time_ms(), std::span(&key, 1), {})
        .value()
        .front()
        .tasks;
  }
  // The code that blocks the subject's first task, or E_OK.
  std::string task_code(const SubjectKey& key) {
    const Task task = tasks(key).at(0);
    return task.permitted ? "E_OK" : std::string(name(task.permitted.error().code));
  }

  TradeChain chain{TestChain::Options{.rules = GetParam() == "rules_3" ? TestChain::rules_from(3) : 2U}};
  const OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
  // The product's only input.
  const ShortId asset =
      short_id(chain.read<proto::ProductVersionState>(product_key(sale.product, 1))->ancestors(0));
};

}  // namespace circula::ledger::testing
