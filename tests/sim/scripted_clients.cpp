#include "tests/sim/scripted_clients.h"

#include "tests/ledger/clearing_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/usage_records.h"

namespace circula::sim {

namespace records = ledger::testing;

namespace {

constexpr std::int64_t kMeteredBudget = 150'000;
constexpr std::uint64_t kRepeatAfterMs = 3'000;

}  // namespace

ScriptedClients::ScriptedClients(records::TradeChain& chain, const std::vector<std::string>& banks)
    : chain_(chain), banks_(banks) {
  const auto count = [](std::uint64_t units) {
    return Step{"dispute",
                [units](Ids& id) { return records::count_spec("buyer", id["contract"], 1, units, true); }};
  };
  const auto settle = [this](std::int64_t amount) {
    return Step{"settle", [this, amount](Ids& id) {
                  return chain_.exchange_settle_spec("exchange", id["contract"], 1, amount);
                }};
  };
  const auto by = [](const char* author, const ledger::proto::Dispute& body) {
    return records::spec(author, ledger::kRecordDispute, body);
  };
  const Step open{"dispute",
                  [by](Ids& id) { return by("buyer", records::dispute_open_body(id["contract"], 1, 1)); }};
  const Step reply{"reply",
                   [by](Ids& id) { return by("provider", records::dispute_reply_body(id["dispute"])); }};
  const Step rule{
      "rule", [by](Ids& id) { return by("arbitrator", records::dispute_rule_body(id["dispute"], 100'001)); }};
  for (const std::string number : {"1", "2"}) {
    scripts_.push_back({"ruling before settlement",
                        metered_deal("rain " + number, {count(1'900'000), reply, rule, settle(100'001)})});
    scripts_.push_back({"ruling after settlement",
                        metered_deal("wind " + number, {count(1'985'000), settle(115'750), open, rule})});
  }
  scripts_.push_back({"clearing", clearing_cycle()});
  scripts_.push_back({"pledge and recall", pledge_and_recall()});
  scripts_.push_back({"sharing and operation", sharing_and_operation()});
  scripts_.push_back({"controls", controls()});
}

records::RecordSpec ScriptedClients::deposit(const std::string& name) {
  return records::spec(bank_ + ".finance", records::kFundsIn, chain_.funds_body(name, kMeteredBudget));
}

std::deque<ScriptedClients::Step> ScriptedClients::metered_deal(const std::string& title,
                                                                std::initializer_list<Step> ending) {
  const auto listing = [this](Ids& id) {
    return records::with_tariff(chain_.listing_spec("provider", {id["product"], id["agreement"]}, 0),
                                records::weather_tariff());
  };
  const auto contract = [this](Ids& id) {
    ledger::proto::Contract body = chain_.sign_body(id["order"], {kMeteredBudget});
    records::make_monthly(*body.mutable_sign(),
                          static_cast<std::int64_t>(chain_.genesis().message().time_ms() / 1000));
    body.mutable_sign()->mutable_licence()->set_to_s(chain_.now_s() + records::kDay);
    return chain_.sign_spec(body, "provider", "buyer");
  };
  std::deque<Step> steps = {
      {"asset", [this, title](Ids&) { return chain_.asset_spec("provider", title); }},
      {"notice", [this](Ids& id) { return chain_.notice_spec(id["asset"]); }},
      {"issue", [this](Ids& id) { return chain_.issue_spec(id["asset"], "provider"); }},
      {"product", [this, title](Ids& id) { return chain_.product_spec("provider", id["asset"], title); }},
      {"notice", [this](Ids& id) { return chain_.notice_spec(id["product"]); }},
      {"issue", [this](Ids& id) { return chain_.issue_spec(id["product"], "provider"); }},
      {"agreement",
       [this](Ids& id) {
         return chain_.agreement_spec("provider", id["product"], records::all_to(chain_.oid("provider")));
       }},
      {"listing", listing},
      {"order",
       [this](Ids& id) {
         return chain_.order_spec("buyer", id["listing"], kMeteredBudget, 1, 1, records::kDay);
       }},
      {"accept", [this](Ids& id) { return chain_.order_accept_spec("provider", id["order"]); }},
      {"contract", contract},
      {"deposit", [this](Ids&) { return deposit("buyer"); }},
      {"hold", [this](Ids& id) { return chain_.hold_spec("buyer", id["contract"], 1, kMeteredBudget); }},
      {"start", [](Ids& id) { return records::count_spec("provider", id["contract"], 1, 0); }},
      {"final", [](Ids& id) { return records::count_spec("provider", id["contract"], 1, 2'000'000, true); }}};
  steps.insert(steps.end(), ending);
  return steps;
}

std::deque<ScriptedClients::Step> ScriptedClients::clearing_cycle() {
  const auto by = [](const std::string& author, const ledger::proto::Clearing& body,
                     std::vector<std::string> signers = {}) {
    return records::spec(author, ledger::kRecordClearing, body, std::move(signers));
  };
  const auto join = records::clearing_join_body(kMeteredBudget);
  const auto move = records::clearing_move_body(chain_.oid("exchange"), chain_.oid("exchange-2"), 45'050);
  return {{"join", [=, this](Ids&) { return by("exchange", join, {bank_}); }},
          {"join", [=, this](Ids&) { return by("exchange-2", join, {bank_}); }},
          {"deposit", [this](Ids&) { return deposit("merchant"); }},
          {"move", [=](Ids&) { return by("merchant.finance", move); }},
          {"cycle", [=](Ids&) { return by("exchange", records::clearing_cut_body()); }},
          {"paid",
           [=, this](Ids& id) {
             return by(bank_ + ".finance", records::clearing_paid_body(id["cycle"], {}, "net"));
           }},
          {"received", [=, this](Ids& id) {
             return by(bank_ + ".finance", records::clearing_received_body(id["cycle"], {}, "net"));
           }}};
}

std::optional<ledger::EnvelopePtr> ScriptedClients::next(Random& random, std::uint64_t now_ms) {
  Script& script = scripts_[random.below(scripts_.size())];
  if (script.steps.empty() || now_ms < script.sent_ms + kRepeatAfterMs) return std::nullopt;
  script.sent_ms = now_ms;
  if (script.sent) return script.sent;
  bank_ = banks_[random.below(banks_.size())];
  chain_.set_time_ms(now_ms);
  return script.sent = chain_.envelope({script.steps.front().record(script.ids)});
}

void ScriptedClients::learned(const crypto::Digest& record, std::uint16_t outcome) {
  for (Script& script : scripts_) {
    if (!script.sent || script.sent->records()[0].id != record) continue;
    script.sent.reset();
    if (outcome != static_cast<std::uint16_t>(ledger::Code::E_OK)) continue;
    script.ids[script.steps.front().name] =
        ledger::ShortId::from(record.view().first(ledger::ShortId::kSize));
    script.steps.pop_front();
    script.sent_ms = 0;
  }
}

std::map<std::string, std::uint64_t> ScriptedClients::finished() const {
  std::map<std::string, std::uint64_t> counts;
  for (const Script& script : scripts_) counts[script.name] += script.steps.empty() ? 1U : 0U;
  return counts;
}

}  // namespace circula::sim
