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
#include "ledger/message_view.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

// "&from=…&to=…" for --from and --through. A plain number is a height.
Result<std::string> point_query(const Arguments& arguments) {
  std::string query;
  for (const std::string option : {"from", "to"}) {
    if (!arguments.has(option)) continue;
    CIRCULA_TRY(auto point, point_option(arguments, option));
    query += "&" + option + "=" + percent_encoded(point);
  }
  return query;
}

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

Result<std::span<const SubjectEvent>> selected_events(NodeHistories& source,
                                                      const ledger::SubjectKey& subject,
                                                      std::span<const SubjectEvent> all,
                                                      const Arguments& arguments) {
  CIRCULA_TRY(const auto policy, source.client().context().trust_policy());
  std::uint64_t begin = 0, end = all.size();
  for (const auto& [option, bound] : {std::pair("from", &begin), std::pair("to", &end)}) {
    if (!arguments.has(option)) continue;
    CIRCULA_TRY(const auto point, bound_option(arguments, option));
    CIRCULA_TRY(const auto events, events_before(source.client(), subject, source.heading().value(),
                                                 point.text, point.and_at, policy));
    *bound = events;
  }
  return all.first(end).subspan(std::min(begin, end));
}

boost::json::object proven_row(const ledger::HistoryRow& event, const ledger::ProvenEntry& entry) {
  boost::json::object row = ledger::effect_view(event.effect);
  row["bytes"] = crypto::to_base64url(event.effect);
  row["seq"] = std::to_string(event.seq);
  row["index"] = std::to_string(event.log_index);
  row["height"] = std::to_string(entry.height);
  row["time_ms"] = std::to_string(entry.time_ms);
  row["time"] = ledger::format_time_ms(entry.time_ms);
  row["source"] = entry.record_id ? "record" : event.log_index == 0 ? "genesis" : "due";
  if (!entry.record_id) return row;
  row["record"] = crypto::to_hex(entry.record_id->view());
  row["envelope"] = crypto::to_hex(entry.envelope_id.view());
  return row;
}

}  // namespace

Result<boost::json::array> asked_events(NodeHistories& source, const ledger::SubjectKey& subject,
                                        const Arguments& arguments) {
  CIRCULA_TRY(const auto query, point_query(arguments));
  CIRCULA_TRY(const auto* history, source.history(subject));
  if (!source.heading()) return source.client().get_all(source.rows_target(subject) + query, "rows");
  if (!history->exists)
    return error(Code::E_NOT_FOUND,
                 UserMessage("the subject does not exist, as proven against the {}", source.heading()->by));
  CIRCULA_TRY(const auto events, selected_events(source, subject, history->events, arguments));
  EntriesQuestion question{{}, ledger::EntryDetail::kTimes};
  for (const SubjectEvent& event : events) question.indexes.insert(event.row.log_index);
  CIRCULA_TRY(const auto proofs, source.entries(question));
  boost::json::array rows;
  for (const SubjectEvent& event : events)
    rows.push_back(proven_row(event.row, proofs.entries.at(event.row.log_index)));
  return rows;
}

}  // namespace circula::cli
