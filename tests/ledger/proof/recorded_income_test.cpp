// tests/vectors/income/recorded.json: a sale with royalties, a refund of it, a reported sale and a closed period,
// as a ledger recorded them, and what is found when something in them is altered. The tests of the SDK for
// JavaScript find the same in the same file.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <fstream>
#include <iterator>

#include "crypto/encoding.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/agreements/income.h"
#include "ledger/format/canonical.h"
#include "ledger/format/subject.h"
#include "ledger/proof/recompute.h"
#include "tests/paths.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

using HexBySubject = std::map<std::string, std::string>;

struct Recorded {
  std::string record;  // "sale", "refund" or "close"
  HexBySubject effects;
};

json::value recorded_income() {
  std::ifstream file(paths::source("tests/vectors/income/recorded.json"), std::ios::binary);
  return json::parse(std::string(std::istreambuf_iterator<char>(file), {}));
}

Bytes from_hex_text(const std::string& hex) { return crypto::from_hex(hex).value(); }

template <class Fields>
Fields message_in(const std::string& fields) {
  return *parse_canonical<Fields>(crypto::as_bytes(fields));
}

GatheredAgreements gather(const HexBySubject& subjects) {
  GatheredAgreements gathered;
  for (const auto& [subject, hex] : subjects) {  // agreement/<id> or agreement/<id>/<version>
    const std::string fields = decode_state_value(from_hex_text(hex))->fields;
    const std::string key = subject.substr(subject.find('/') + 1);
    const std::size_t end = std::min(key.find('/'), key.size());
    const auto agreement = *crypto::fixed_from_hex<ShortId>(key.substr(0, end));
    if (end == key.size()) {
      gathered.states[agreement] = message_in<proto::AgreementState>(fields);
    } else {
      const auto version = static_cast<std::uint32_t>(std::stoul(key.substr(end + 1)));
      gathered.versions[{agreement, version}] = message_in<proto::AgreementVersionState>(fields).terms();
    }
  }
  return gathered;
}

// Checks records in their order.
class RecordReader {
 public:
  explicit RecordReader(const HexBySubject& subjects) : agreements_(gather(subjects)) {}

  Result<void> check(const Recorded& recorded) {
    std::optional<Distribution> computed;
    if (recorded.record == "sale") {
      std::vector<SubjectEffect> effects;
      for (const auto& [subject, hex] : recorded.effects) effects.push_back({subject, from_hex_text(hex)});
      auto event = read_event(effects);
      if (!event) return event.error();
      auto distribution = recompute(*event, agreements_);
      if (!distribution) return distribution.error();
      computed = std::move(*distribution);
      events_.insert_or_assign(event->event, std::move(*event));
    }
    for (const auto& [subject, hex] : recorded.effects) {
      const Effect effect = *decode_effect(from_hex_text(hex));
      if (effect.type == kEffectEventRefunded)
        refunds_minor_.push_back(message_in<proto::EventRefunded>(effect.fields).amount_minor());
      if (effect.type != kEffectIncomeBooked) continue;
      const std::string oid = subject.substr(7, subject.rfind('/') - 7);  // income/<oid>/<currency>
      const auto booked = message_in<proto::IncomeBooked>(effect.fields);
      if (auto good = check(computed, recorded.record, oid, booked); !good) return good;
    }
    return {};
  }

 private:
  Result<void> check(const std::optional<Distribution>& computed, std::string_view record,
                     const std::string& oid, const proto::IncomeBooked& booked) {
    if (computed) return check_income(*computed, oid, booked);
    if (record == "close") return check_top_ups(agreements_, oid, booked);
    const RecordedEvent& event = events_.at(ShortId::from(crypto::as_bytes(booked.event())));
    return check_refunds(event, agreements_, refunds_minor_, oid, {{refunds_minor_.size() - 1, booked}});
  }

  GatheredAgreements agreements_;
  std::map<ShortId, RecordedEvent> events_;
  std::vector<std::int64_t> refunds_minor_;
};

std::string finding(const std::vector<Recorded>& records, const HexBySubject& subjects) {
  RecordReader reader(subjects);
  for (const Recorded& recorded : records) {
    if (const auto good = reader.check(recorded); !good)
      return std::string(name(good.error().code)) + " " + good.error().field;
  }
  return "E_OK";
}

std::vector<Recorded> records_of(const json::value& all) {
  std::vector<Recorded> records;
  for (const json::value& each : all.at("records").as_array())
    records.push_back(
        {json::value_to<std::string>(each.at("record")), json::value_to<HexBySubject>(each.at("effects"))});
  return records;
}

TEST(RecordedIncome, is_what_the_agreements_give) {
  const json::value all = recorded_income();
  EXPECT_EQ(finding(records_of(all), json::value_to<HexBySubject>(all.at("subjects"))), "E_OK");
}

TEST(RecordedIncome, shows_what_was_altered) {
  const json::value all = recorded_income();
  for (const json::value& change : all.at("altered").as_array()) {
    std::vector<Recorded> records = records_of(all);
    auto subjects = json::value_to<HexBySubject>(all.at("subjects"));
    const json::object& fields = change.as_object();
    const json::value* record = fields.if_contains("record");
    HexBySubject& altered =
        record == nullptr ? subjects : records.at(record->to_number<std::size_t>()).effects;
    const auto subject = json::value_to<std::string>(change.at("subject"));
    if (const json::value* to = fields.if_contains("to")) {
      altered[subject] = json::value_to<std::string>(*to);
    } else {
      altered.erase(subject);
    }
    EXPECT_EQ(finding(records, subjects), json::value_to<std::string>(change.at("finding")))
        << change.at("what");
  }
}

}  // namespace
}  // namespace circula::ledger
