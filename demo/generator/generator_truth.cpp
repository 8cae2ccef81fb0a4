#include "demo/generator/generator_truth.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/node_client.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

Result<std::int64_t> truth_amount(const boost::json::object& object, std::string_view key) {
  if (const auto amount = amount_at(object, key)) return *amount;
  return error(Code::E_FORMAT, UserMessage("the truth file has a missing or malformed {}", key));
}

Result<ExpectedRecord> record_of(const boost::json::object& row) {
  auto id = crypto::fixed_from_hex<crypto::Digest>(text_at(row, "record"), "record");
  if (!id) return error(Code::E_FORMAT, id.error().detail);
  const auto outcome = ledger::code_from_number(static_cast<std::uint16_t>(number_at(row, "outcome")));
  if (!outcome) return error(Code::E_FORMAT, "an outcome that is not in the table");
  return ExpectedRecord{*id, *outcome, static_cast<std::uint16_t>(number_at(row, "type")),
                        text_at(row, "what")};
}

Result<void> add_right(const boost::json::object& row, GeneratorTruth& truth) {
  CIRCULA_TRY(auto asset, ledger::parse_object_id(ledger::ObjectKind::kAsset, text_at(row, "asset")));
  const std::string right = text_at(row, "right");
  if (right.size() != 1) return error(Code::E_FORMAT, "a right is one letter");
  const RightName name{asset, right.front()};
  truth.moves[name] = static_cast<std::uint32_t>(number_at(row, "history"));
  for (const auto& [oid, ppm] : object_at(row, "holders"))
    truth.holders[name][oid] = static_cast<std::uint32_t>(number_at(object_at(row, "holders"), oid));
  return {};
}

bool all_objects(const boost::json::array& rows) {
  return std::ranges::all_of(rows, [](const boost::json::value& row) { return row.is_object(); });
}

}  // namespace

std::vector<std::string> GeneratorTruth::hidden(const std::string& pattern) const {
  const auto found = labels.find(pattern);
  return found == labels.end() ? std::vector<std::string>() : found->second;
}

std::map<std::string, std::uint64_t> GeneratorTruth::attempts() const {
  std::map<std::string, std::uint64_t> by_code;
  for (const ExpectedRecord& record : records) {
    if (record.outcome != ledger::Code::E_OK) ++by_code[std::string(ledger::name(record.outcome))];
  }
  return by_code;
}

boost::json::object truth_json(const GeneratorTruth& truth) {
  boost::json::array records;
  for (const ExpectedRecord& record : truth.records) {
    boost::json::object row{{"record", crypto::to_hex(record.id.view())},
                            {"type", record.type},
                            {"outcome", static_cast<std::uint16_t>(record.outcome)},
                            {"code", ledger::name(record.outcome)}};
    if (!record.what.empty()) row["what"] = record.what;
    records.push_back(std::move(row));
  }
  boost::json::array rights;
  for (const auto& [right, holders] : truth.holders) {
    boost::json::object table;
    for (const auto& [oid, ppm] : holders) table[oid] = ppm;
    rights.push_back(
        boost::json::object{{"asset", ledger::object_text(ledger::ObjectKind::kAsset, right.first)},
                            {"right", std::string(1, right.second)},
                            {"history", truth.moves.at(right)},
                            {"holders", std::move(table)}});
  }
  boost::json::array income;
  for (const auto& [oid, amount_minor] : truth.income) {
    income.push_back(boost::json::object{
        {"org", oid}, {"currency", truth.currency}, {"total_minor", std::to_string(amount_minor)}});
  }
  boost::json::array accounts;
  for (const auto& [account, amount_minor] : truth.accounts) {
    accounts.push_back(boost::json::object{{"org", account.first},
                                           {"exchange", account.second},
                                           {"available_minor", std::to_string(amount_minor)}});
  }
  boost::json::array banks;
  for (const auto& [exchange, amount_minor] : truth.banks)
    banks.push_back(boost::json::object{{"exchange", exchange},
                                        {"balance_minor", std::to_string(amount_minor)},
                                        {"book_minor", std::to_string(truth.bank_books.at(exchange))}});
  boost::json::object counts, attempts, labels;
  for (const auto& [thing, count] : truth.counts) counts[thing] = count;
  for (const auto& [code, count] : truth.attempts()) attempts[code] = count;
  for (const auto& [pattern, places] : truth.labels)
    labels[pattern] = boost::json::array(places.begin(), places.end());
  return {{"format", "circula-truth-1"},
          {"seed", std::to_string(truth.seed)},
          {"counts", std::move(counts)},
          {"attempts", std::move(attempts)},
          {"labels", std::move(labels)},
          {"settled_minor", std::to_string(truth.settled_minor)},
          {"refunded_minor", std::to_string(truth.refunded_minor)},
          {"records", std::move(records)},
          {"holders", std::move(rights)},
          {"income", std::move(income)},
          {"accounts", std::move(accounts)},
          {"banks", std::move(banks)}};
}

Result<GeneratorTruth> truth_from_json(const boost::json::value& document) {
  const boost::json::object* whole = document.if_object();
  if (whole == nullptr || text_at(*whole, "format") != "circula-truth-1")
    return error(Code::E_FORMAT, "no truth file");
  GeneratorTruth truth;
  for (const char* list : {"records", "holders", "income", "accounts", "banks"}) {
    if (!all_objects(array_at(*whole, list)))
      return error(Code::E_FORMAT, UserMessage("the rows of {} are objects", list));
  }
  truth.seed = number_at(*whole, "seed");
  CIRCULA_TRY(truth.settled_minor, truth_amount(*whole, "settled_minor"));
  CIRCULA_TRY(truth.refunded_minor, truth_amount(*whole, "refunded_minor"));
  for (const boost::json::value& row : array_at(*whole, "records")) {
    CIRCULA_TRY(auto record, record_of(row.get_object()));
    truth.records.push_back(std::move(record));
  }
  for (const boost::json::value& row : array_at(*whole, "holders")) {
    CIRCULA_TRY(add_right(row.get_object(), truth));
  }
  for (const boost::json::value& row : array_at(*whole, "income")) {
    CIRCULA_TRY(truth.income[text_at(row.get_object(), "org")],
                truth_amount(row.get_object(), "total_minor"));
  }
  for (const boost::json::value& row : array_at(*whole, "accounts")) {
    const boost::json::object& account = row.get_object();
    std::int64_t& available = truth.accounts[{text_at(account, "org"), text_at(account, "exchange")}];
    CIRCULA_TRY(available, truth_amount(account, "available_minor"));
  }
  for (const boost::json::value& row : array_at(*whole, "banks")) {
    const std::string exchange = text_at(row.get_object(), "exchange");
    CIRCULA_TRY(truth.banks[exchange], truth_amount(row.get_object(), "balance_minor"));
    CIRCULA_TRY(truth.bank_books[exchange], truth_amount(row.get_object(), "book_minor"));
  }
  for (const auto& [pattern, places] : object_at(*whole, "labels")) {
    for (const boost::json::value& place : array_at(object_at(*whole, "labels"), pattern)) {
      if (!place.is_string()) return error(Code::E_FORMAT, "the places of a label are texts");
      truth.labels[pattern].emplace_back(place.get_string());
    }
  }
  for (const auto& [thing, count] : object_at(*whole, "counts")) {
    CIRCULA_TRY(const auto number, truth_amount(object_at(*whole, "counts"), thing));
    truth.counts[thing] = static_cast<std::uint64_t>(number);
  }
  return truth;
}

}  // namespace circula::cli
