#include "cli/statements/proven_rows.h"

#include <algorithm>
#include <boost/json.hpp>
#include <limits>

#include "client/nodes/subject_path.h"
#include "client/proofs/proven_answer.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

using MaybePeriod = std::optional<ledger::Period>;

Result<ledger::StatementRow> row_of(const boost::json::value& item) {
  const boost::json::object& row = object_in(item);
  auto effect = crypto::from_base64url(text_at(row, "bytes"));
  if (!effect) return error(Code::E_FORMAT, "the node sent a malformed effect");
  return ledger::StatementRow{number_at(row, "seq"), number_at(row, "index"), number_at(row, "time_ms"),
                              std::move(*effect)};
}

Result<void> append_rows(const boost::json::array& list, ProvenRows& fetched) {
  for (const boost::json::value& item : list) {
    CIRCULA_TRY(auto row, row_of(item));
    fetched.rows.push_back(std::move(row));
  }
  return {};
}

// Fills in the rows; `at` is empty or the log size that they are of.
Result<void> fetch(NodeClient& client, const std::string& path, const MaybePeriod& period,
                   const std::string& at, ProvenRows& fetched) {
  std::string query = "?limit=1000" + at;
  if (period) {
    const std::string from = percent_encoded(ledger::format_time(period->from));
    CIRCULA_TRY(auto before, client.get(path + "?limit=1&order=desc&to=" + from + at));
    if (auto read = append_rows(array_at(before, "rows"), fetched); !read) return read;
    query += "&from=" + from + "&to=" + percent_encoded(ledger::format_time(period->to));
  }
  CIRCULA_TRY(auto inside, client.get_all(path + query, "rows"));
  fetched.inside = inside.size();
  if (auto read = append_rows(inside, fetched); !read) return read;
  // A line of another time would pass for the one before the period, and its total for the opening.
  const auto lies_inside = [&period](const ledger::StatementRow& row) {
    return !period ||
           (ledger::ledger_ms(period->from) <= row.time_ms && row.time_ms < ledger::ledger_ms(period->to));
  };
  const auto before = std::span(fetched.rows).first(fetched.rows.size() - fetched.inside);
  if (!std::ranges::all_of(fetched.in_period(), lies_inside) || std::ranges::any_of(before, lies_inside))
    return error(Code::E_PROOF, "the node returned lines from outside the period");
  return {};
}

bool same_leaf(const ledger::HistoryRow& proven, const ledger::StatementRow& shown) {
  return proven.seq == shown.seq && proven.log_index == shown.log_index && proven.effect == shown.effect;
}

// E_PROOF names the first difference.
Result<void> compare(const ledger::BundleFacts& facts, const ProvenRows& shown) {
  const auto& proven = facts.answer;
  const auto inside = shown.in_period();
  // The row before the period, whose running total is the opening.
  const bool has_before = shown.rows.size() > shown.inside;
  const bool same_opening =
      has_before == facts.before.has_value() && (!has_before || same_leaf(*facts.before, shown.rows.front()));
  if (!same_opening) return error(Code::E_PROOF, "the node's opening balance does not match its proof");
  for (std::size_t at = 0; at < std::max(proven.size(), inside.size()); ++at) {
    if (at < proven.size() && at < inside.size() && same_leaf(proven[at], inside[at])) continue;
    return error(
        Code::E_PROOF,
        UserMessage("the node's lines do not match its proof, starting at entry {} of the period", at + 1));
  }
  return {};
}

ledger::BundleQuestion question_of(const MaybePeriod& period) {
  if (!period) return ledger::AskHistory{};
  return ledger::AskPeriod{ledger::ledger_ms(period->from), ledger::ledger_ms(period->to)};
}

// With one proof: E_LIMIT when there is too much for it.
Result<ProvenRows> one_part(NodeClient& client, const ledger::SubjectKey& subject, const MaybePeriod& period,
                            const crypto::Policy* policy) {
  ProvenRows part;
  std::optional<ledger::BundleFacts> facts;
  std::string at;
  if (policy != nullptr) {
    CIRCULA_TRY(auto answer, proven_answer(client, subject, question_of(period), *policy));
    part.by = std::move(answer.by);
    part.as_of_ms = answer.as_of_ms;
    part.bundles.push_back(std::move(answer.bundle));
    at = "&at=" + std::to_string(answer.log_size);
    facts = std::move(answer.facts);
    if (!facts->value) return part;
  }
  auto fetched = fetch(client, "/v1/lines/" + subject, period, at, part);
  // Nodes of version 0.1.0 have only the whole history.
  if (!fetched && fetched.error().code == Code::E_NO_ROUTE) {
    part.rows.clear();
    fetched = fetch(client, "/v1/history/" + subject, period, at, part);
  }
  if (!fetched) {
    if (fetched.error().code != Code::E_NOT_FOUND) return fetched.error();
    if (facts) return error(Code::E_PROOF, "the node reported no account, but its proof contains one");
    return part;
  }
  part.is_there = true;
  if (facts) {
    CIRCULA_TRY(compare(*facts, part));
  }
  return part;
}

// Appends a part that goes on where `rows` end.
Result<void> append_part(ProvenRows& rows, ProvenRows next) {
  const std::size_t known = next.rows.size() - next.inside;
  const bool goes_on = known == 0 ? rows.rows.empty()
                                  : !rows.rows.empty() && rows.rows.back().seq == next.rows.front().seq &&
                                        rows.rows.back().effect == next.rows.front().effect;
  if (!goes_on)
    return error(Code::E_PROOF, "the proofs of two consecutive parts of the period are inconsistent");
  rows.rows.insert(rows.rows.end(),
                   std::make_move_iterator(next.rows.begin() + static_cast<std::ptrdiff_t>(known)),
                   std::make_move_iterator(next.rows.end()));
  rows.inside += next.inside;
  rows.is_there = rows.is_there || next.is_there;
  rows.by = std::move(next.by);
  rows.as_of_ms = next.as_of_ms;
  rows.bundles.insert(rows.bundles.end(), std::make_move_iterator(next.bundles.begin()),
                      std::make_move_iterator(next.bundles.end()));
  return {};
}

// In halves, until each of them fits into a proof; a second never has too much for one.
Result<ProvenRows> in_parts(NodeClient& client, const ledger::SubjectKey& subject,
                            const ledger::Period& period, const crypto::Policy* policy) {
  auto whole = one_part(client, subject, period, policy);
  const bool is_too_much = !whole && whole.error().code == Code::E_LIMIT;
  if (!is_too_much || period.to - period.from < 2) return whole;
  const ledger::Seconds middle = period.from + (period.to - period.from) / 2;
  auto rows = in_parts(client, subject, {period.from, middle}, policy);
  if (!rows) return rows;
  auto rest = in_parts(client, subject, {middle, period.to}, policy);
  if (!rest) return rest;
  CIRCULA_TRY(append_part(*rows, std::move(*rest)));
  return rows;
}

}  // namespace

Result<ledger::Seconds> ledger_time(NodeClient& client) {
  CIRCULA_TRY(auto clock, client.get("/v1/clock"));
  return static_cast<ledger::Seconds>(number_at(clock, "ledger_time_ms") / 1000);
}

Result<ProvenRows> proven_rows(NodeClient& client, const ledger::SubjectKey& subject,
                               const MaybePeriod& period, const crypto::Policy* policy) {
  auto whole = one_part(client, subject, period, policy);
  if (whole || whole.error().code != Code::E_LIMIT) return whole;
  // Parts end where the ledger stands: what is posted meanwhile would lie between two of them.
  CIRCULA_TRY(auto now, ledger_time(client));
  ledger::Period span = period.value_or(ledger::Period{0, std::numeric_limits<ledger::Seconds>::max()});
  span.to = std::min(span.to, now + 1);
  return in_parts(client, subject, span, policy);
}

}  // namespace circula::cli
