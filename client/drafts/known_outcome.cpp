#include "client/drafts/known_outcome.h"

#include <algorithm>
#include <boost/json.hpp>
#include <optional>

#include "client/drafts/approver.h"
#include "client/drafts/drafting.h"
#include "client/drafts/dry_run.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/date_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/message_view.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

constexpr std::uint32_t kPayout = 29;
constexpr std::uint64_t kDayMs = 24ULL * 3'600'000;

// Also when the ledger has the record already, or its time is what matters.
bool may_still_succeed(Code code) {
  if (code == Code::E_REPLAY || code == Code::E_EARLY || code == Code::E_EXPIRED) return true;
  // What a rule decides stands in the log, although the same may be right another day.
  const ledger::OutcomeRow& row = ledger::outcome_row(code);
  return row.retryable && row.stage != ledger::Stage::kExecution;
}

// Ids in hex of the payouts of this amount that left the payee's account within a day.
Result<std::vector<std::string>> payouts_of_today(NodeClient& client, api::PayoutOrder order,
                                                  std::uint64_t now_ms) {
  const std::string account =
      "account/avail/" + order.payee() + "@" + order.exchange() + "/" + order.currency();
  const std::string from = ledger::format_time_ms(now_ms - std::min(now_ms, kDayMs));
  CIRCULA_TRY(auto rows,
              client.get_all("/v1/history/" + account + "?limit=1000&from=" + percent_encoded(from), "rows"));
  std::vector<std::string> ids;
  for (const api::HistoryRow row : rows) {
    const auto posted = row.fields<api::Posted>();
    const auto lines = posted.lines();
    if (posted.cause() != "payout" || lines.size() != 1) continue;
    CIRCULA_TRY(const auto minor, lines.front().amount_minor());
    if (std::to_string(minor) == "-" + text_at(order, "amount_minor")) ids.push_back(posted.reference());
  }
  return ids;
}

std::string digest_in(const boost::json::object& payout) {
  return text_at(object_at(payout, "account"), "digest");
}

// A payout like this one that is on its way or paid.
Result<std::optional<boost::json::object>> find_same_payout(NodeClient& client, api::PayoutOrder order,
                                                            const std::string& own_id) {
  CIRCULA_TRY(const auto clock, api::as<api::LedgerTime>(client.get("/v1/clock")));
  CIRCULA_TRY(const auto ids, payouts_of_today(client, order, clock.ledger_time_ms()));
  for (const std::string& id : ids) {
    if (id == own_id) continue;
    auto payout = client.get("/v1/subjects/payout/" + id);
    if (!payout && leaves_the_check_open(payout.error())) return payout.error();
    if (!payout) continue;
    const api::PayoutState fields = object_at(*payout, "fields");
    if (digest_in(fields) == digest_in(order) && fields.status() != "returned")
      return std::optional(std::move(*payout));
  }
  return std::optional<boost::json::object>();
}

}  // namespace

Result<void> check_not_refused(NodeClient& client, const DraftFile& draft) {
  std::optional<Error> refusal;
  for (const Freshness freshness : {Freshness::kAny, Freshness::kLatest}) {
    const auto dry = api::as<api::DryRunRecordsItem>(dry_run(client, draft, freshness));
    refusal = dry ? predicted_refusal(*dry) : std::nullopt;
    if (!refusal || may_still_succeed(refusal->code)) return {};
    // Each rule has its own code for an organisation's missing signature, which only the ledger can report.
    if (refusal->code == Code::E_POLICY && dry->code() == "E_OK") return {};
  }
  return error(refusal->code,
               UserMessage("nothing was sent, because the ledger would refuse the record: {}",
                           refusal->detail.empty() ? ledger::name(refusal->code) : refusal->detail),
               refusal->field);
}

Result<void> check_not_repeated(NodeClient& client, const DraftFile& draft) {
  CIRCULA_TRY(auto records, draft.decode());
  const auto ids = draft.record_ids();
  for (std::size_t at = 0; at < records.size(); ++at) {
    const ledger::proto::Record& record = records[at];
    if (record.type() != kPayout) continue;
    const auto view = ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
    const api::ReferencedPayoutOrder order = object_at(object_at(view, "fields"), "order");
    if (order.empty() || order.has_reference()) continue;  // with a name of its own it counts once
    const std::string own_id = crypto::to_hex(ids[at].view().first(ledger::ObjectId::kSize));
    const auto same = find_same_payout(client, order.json(), own_id);
    if (!same && leaves_the_check_open(same.error())) {
      return error(same.error().code, UserMessage("nothing was sent: the check for a duplicate payout failed "
                                                  "({}); retry, or skip the check with --again",
                                                  same.error().detail));
    }
    if (!same || !*same) continue;  // also without an account, or offline
    const api::PayoutState fields = object_at(**same, "fields");
    return error(Code::E_USAGE,
                 UserMessage("nothing was sent: an identical payout was ordered at {} and is {} (`circula "
                             "show {}`); use --again to order another",
                             date_text(fields.ordered_at()),
                             (fields.status() == "paid" ? "already paid" : "awaiting payment"),
                             short_id(text_at(**same, "id"))));
  }
  return {};
}

}  // namespace circula::cli
