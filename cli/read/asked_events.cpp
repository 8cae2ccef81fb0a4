#include "cli/read/asked_events.h"

#include <algorithm>
#include <boost/json.hpp>
#include <optional>
#include <span>

#include "cli/shell/time_option.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/proven_answer.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

// "&at=…", "&from=…&to=…" out of --as-of, --from and --to. A plain number is a height.
Result<std::string> point_query(const Arguments& arguments) {
  std::string query;
  for (const std::string option : {"from", "to"}) {
    if (!arguments.has(option)) continue;
    CIRCULA_TRY(auto point, point_option(arguments, option));
    query += "&" + option + "=" + percent_encoded(point);
  }
  if (arguments.has("as-of") && (arguments.has("from") || arguments.has("to"))) {
    return error(Code::E_USAGE, "--as-of cannot be combined with --from, --through or --to");
  }
  if (arguments.has("as-of")) {
    CIRCULA_TRY(auto point, as_of_option(arguments));
    query += (point.and_at ? "&at=" : "&to=") + percent_encoded(point.text);
  }
  return query;
}

struct Proven {
  std::vector<ledger::HistoryRow> rows;  // those that were asked for
  UserMessage by;
};

// What stood before the point, or with `and_at` after it as well; nothing when that is all.
Result<std::optional<ledger::BundleQuestion>> question_of(const std::string& point, bool and_at,
                                                          std::uint64_t newest_height) {
  constexpr std::string_view kHeight = "height:";
  constexpr std::size_t kMonthCharacters = 7;
  if (point.starts_with(kHeight)) {
    const auto height = crypto::u64_from_decimal(std::string_view(point).substr(kHeight.size()));
    if (!height) return error(Code::E_USAGE, height.error().detail);
    // Up to a block that is still to come is a question that the node has to refuse.
    if (and_at ? *height == newest_height : *height > newest_height)
      return std::optional<ledger::BundleQuestion>();
    if (*height == 0 && !and_at) return std::optional<ledger::BundleQuestion>(ledger::AskBefore{0});
    return std::optional<ledger::BundleQuestion>(ledger::AskHeight{and_at ? *height : *height - 1});
  }
  const auto month = ledger::parse_period(point);
  CIRCULA_TRY(const auto time, month&& point.size() == kMonthCharacters ? Result<ledger::Seconds>(month->from)
                                                                        : ledger::parse_time(point));
  const auto time_ms = static_cast<std::uint64_t>(std::max<ledger::Seconds>(time, 0)) * 1000;
  return std::optional<ledger::BundleQuestion>(ledger::AskBefore{time_ms + (and_at ? 1 : 0)});
}

// How many of the proven events come before the point that an option names.
Result<std::uint64_t> events_before(NodeClient& client, const ledger::SubjectKey& subject,
                                    const ProvenAnswer& whole, const std::string& point, bool and_at,
                                    const crypto::Policy& policy) {
  const std::uint64_t count = whole.facts.value->count;
  CIRCULA_TRY(auto question, question_of(point, and_at, whole.height));
  if (!question) return count;
  CIRCULA_TRY(auto answer, proven_answer(client, subject, *question, policy));
  // An older proof shows what stood then, or that there was nothing: not where the whole is to be cut.
  if (!answer.facts.value || answer.facts.value->count < count)
    return error(Code::E_UNAVAILABLE, "the node's second proof is older than its first; try again");
  const auto& last = answer.facts.answer;
  return last.empty() ? 0 : std::min(last.back().seq + 1, count);
}

// E_NOT_FOUND when it is proven that there is no such subject.
Result<Proven> prove(NodeClient& client, const ledger::SubjectKey& subject, const Arguments& arguments,
                     const crypto::Policy& policy) {
  CIRCULA_TRY(auto whole, proven_answer(client, subject, ledger::AskHistory{}, policy));
  if (!whole.facts.value)
    return error(Code::E_NOT_FOUND,
                 UserMessage("the subject does not exist, as proven against the {}", whole.by));
  std::uint64_t begin = 0, end = whole.facts.value->count;
  for (const auto& [option, bound] :
       {std::pair("as-of", &end), std::pair("from", &begin), std::pair("to", &end)}) {
    if (!arguments.has(option)) continue;
    CIRCULA_TRY(auto point, option == std::string_view("as-of") ? as_of_option(arguments)
                                                                : bound_option(arguments, option));
    CIRCULA_TRY(auto events, events_before(client, subject, whole, point.text, point.and_at, policy));
    *bound = events;
  }
  const std::span<const ledger::HistoryRow> all(whole.facts.answer);
  const auto part = all.first(end).subspan(std::min(begin, end));
  return Proven{{part.begin(), part.end()}, whole.by};
}

// The rows of a history as the ledger's own reader of titles takes them.
Result<std::vector<ledger::HistoryRow>> rows_of(const boost::json::array& list) {
  std::vector<ledger::HistoryRow> rows;
  for (const boost::json::value& item : list) {
    const boost::json::object& row = object_in(item);
    auto effect = crypto::from_base64url(text_at(row, "bytes"));
    if (!effect) return error(Code::E_FORMAT, "the node sent a malformed effect");
    rows.push_back({number_at(row, "seq"), number_at(row, "index"), std::move(*effect)});
  }
  return rows;
}

// Fetches the proven events with what the node says of them besides, such as their time. E_PROOF when it
// shows others.
Result<boost::json::array> fetch(NodeClient& client, const std::string& path, const Proven& proven) {
  if (proven.rows.empty()) return boost::json::array{};
  CIRCULA_TRY(auto list, client.get_all("/v1/history/" + path + "?limit=1000&from=" +
                                            std::to_string(proven.rows.front().log_index) +
                                            "&at=" + std::to_string(proven.rows.back().log_index + 1),
                                        "rows"));
  CIRCULA_TRY(auto shown, rows_of(list));
  const auto same = [](const ledger::HistoryRow& one, const ledger::HistoryRow& other) {
    return one.seq == other.seq && one.leaf() == other.leaf();
  };
  if (std::ranges::equal(shown, proven.rows, same)) return list;
  return error(Code::E_PROOF,
               UserMessage("the node's history does not match its proof (events returned: {}, proven: {})",
                           shown.size(), proven.rows.size()));
}

}  // namespace

Result<std::vector<ledger::HistoryRow>> AskedEvents::history() const { return rows_of(rows); }

Result<AskedEvents> asked_events(NodeClient& client, Names& names, const std::string& path,
                                 const Arguments& arguments, const std::optional<crypto::Policy>& policy) {
  CIRCULA_TRY(auto query, point_query(arguments));
  Result<Proven> proven = Proven{};
  if (policy) {
    CIRCULA_TRY(auto subject, subject_key(names, path));
    proven = prove(client, subject, arguments, *policy);
  }
  const bool is_shown_all_the_same =
      !proven && (proven.error().code == Code::E_TRUST || proven.error().code == Code::E_LIMIT ||
                  proven.error().code == Code::E_WITHHELD);
  if (!proven && !is_shown_all_the_same) return proven.error();
  CIRCULA_TRY(auto list, policy&& proven
                             ? fetch(client, path, *proven)
                             : client.get_all("/v1/history/" + path + "?limit=1000" + query, "rows"));
  if (!proven)
    return AskedEvents{std::move(list), {}, tr("Not proven: {}\n", proven.error().detail), proven.error()};
  return AskedEvents{std::move(list), proven->by.text(), proof_text(proven->by), {}};
}

}  // namespace circula::cli
