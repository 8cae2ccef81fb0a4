#include "cli/statements/proven_rows.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/proven_entries.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/bundle_outline.h"

namespace circula::cli {
namespace {

using MaybePeriod = std::optional<ledger::Period>;
using StatementRows = std::vector<ledger::StatementRow>;

Result<void> append_rows(const boost::json::array& list, StatementRows& rows) {
  for (const api::HistoryRow row : list) {
    auto effect = crypto::from_base64url(row.bytes());
    if (!effect) return error(Code::E_FORMAT, "the node sent a malformed effect");
    rows.push_back({row.seq(), row.index(), row.time_ms(), std::move(*effect)});
  }
  return {};
}

// `bounds` continues the query.
Result<void> append_lines(NodeClient& client, const ledger::SubjectKey& subject, const std::string& bounds,
                          StatementRows& rows) {
  return client.each_page("/v1/lines/" + subject + "?limit=1000" + bounds, "rows",
                          [&rows](const boost::json::array& page) { return append_rows(page, rows); });
}

Result<ProvenRows> reported_rows(NodeClient& client, const ledger::SubjectKey& subject,
                                 const MaybePeriod& period) {
  ProvenRows reported;
  std::string bounds;
  if (period) {
    const std::string from = percent_encoded(ledger::format_time(period->from));
    CIRCULA_TRY(const auto before, client.get("/v1/lines/" + subject + "?limit=1&order=desc&to=" + from));
    CIRCULA_TRY(append_rows(array_at(before, "rows"), reported.rows));
    bounds = "&from=" + from + "&to=" + percent_encoded(ledger::format_time(period->to));
  }
  const std::size_t before = reported.rows.size();
  CIRCULA_TRY(append_lines(client, subject, bounds, reported.rows));
  reported.inside = reported.rows.size() - before;
  reported.is_there = true;
  return reported;
}

// For more rows than a node sends in one bundle (bundle_outline.h).
Result<ProvenAnswer> completed_answer(NodeClient& client, const ledger::SubjectKey& subject,
                                      const ledger::BundleQuestion& question, const crypto::Policy& policy) {
  CIRCULA_TRY(const auto current, current_checkpoint(client));
  CIRCULA_TRY(const auto text,
              client.get_text("/v1/proofs/" + subject + proof_query(question) + "&outline=1"));
  CIRCULA_TRY(auto outline, ledger::read_bundle(text));
  ledger::Bundle& bundle = outline.bundle;
  if (bundle.subject != subject || bundle.question != question || bundle.leaves.empty() ||
      bundle.block.entry.height < current.height)
    return error(Code::E_PROOF, "the bundle does not match the query");
  StatementRows rows;
  CIRCULA_TRY(append_lines(client, subject,
                           fmt::format("&from={}&to={}&at={}", bundle.leaves.front().log_index,
                                       bundle.leaves.back().log_index + 1, bundle.block.index() + 1),
                           rows));
  bundle.leaves.clear();
  for (ledger::StatementRow& row : rows) {
    const std::uint64_t seq = rows.front().seq + bundle.leaves.size();
    bundle.leaves.push_back({seq, row.log_index, std::move(row.effect)});
  }
  const auto verify = [&bundle](std::string_view, const crypto::Policy& by) {
    return ledger::verify_completed(bundle, by);
  };
  CIRCULA_TRY(auto verdict, verify_current(client, verify, {}, policy));
  CIRCULA_TRY(verdict.result());
  CIRCULA_TRY(check_checkpoint(client, bundle.checkpoint));
  return answer_from(std::move(verdict), ledger::write_bundle(bundle));
}

ledger::BundleQuestion question_of(const MaybePeriod& period) {
  if (!period) return ledger::AskHistory{};
  return ledger::AskPeriod{ledger::ledger_ms(period->from), ledger::ledger_ms(period->to)};
}

}  // namespace

Result<ledger::Seconds> ledger_time(NodeClient& client) {
  if (client.context().policy_path()) {
    CIRCULA_TRY(const auto current, current_checkpoint(client));
    return static_cast<ledger::Seconds>(current.as_of_ms / 1000);
  }
  CIRCULA_TRY(auto clock, api::as<api::LedgerTime>(client.get("/v1/clock")));
  return static_cast<ledger::Seconds>(clock.ledger_time_ms() / 1000);
}

Result<ProvenRows> proven_rows(NodeClient& client, const ledger::SubjectKey& subject,
                               const MaybePeriod& period, const crypto::Policy* policy) {
  if (policy == nullptr) {
    auto reported = reported_rows(client, subject, period);
    return reported || reported.error().code != Code::E_NOT_FOUND ? std::move(reported) : ProvenRows{};
  }
  auto answer = proven_answer(client, subject, question_of(period), *policy);
  if (!answer && answer.error().code == Code::E_LIMIT)
    answer = completed_answer(client, subject, question_of(period), *policy);
  if (!answer) return answer.error();
  std::vector<ledger::HistoryRow> leaves = std::move(answer->facts.answer);
  ProvenRows proven{{}, leaves.size(), answer->facts.value.has_value(), std::move(*answer)};
  const ledger::BundleFacts& facts = proven.proof->facts;
  if (facts.before)
    proven.rows.push_back({facts.before->seq, facts.before->log_index, 0, facts.before->effect});
  EntriesQuestion question{{}, ledger::EntryDetail::kBlocks};
  for (const ledger::HistoryRow& leaf : leaves) question.indexes.insert(leaf.log_index);
  auto leaf = leaves.begin();
  const auto add_rows = [&](const ledger::EntryProofs& proofs, const std::string&) -> Result<void> {
    for (const auto& [index, entry] : proofs.entries) {
      proven.rows.push_back({leaf->seq, index, entry.time_ms, std::move(leaf->effect)});
      ++leaf;
    }
    return {};
  };
  CIRCULA_TRY(each_proven_entries(client, question, *policy, add_rows));
  return proven;
}

Result<ProvenRows> proven_rows_as_of(const ProvenRows& earlier, NodeClient& client,
                                     const ledger::SubjectKey& subject, const MaybePeriod& period,
                                     const crypto::Policy* policy) {
  CIRCULA_TRY(auto proven, proven_rows(client, subject, period, policy));
  while (earlier.proof && !proven.rows.empty() && proven.rows.back().log_index >= earlier.proof->log_size) {
    // The row that it follows, which would be the opening, is not in the proof.
    if (proven.inside == 0 && proven.rows.back().seq > 0)
      return error(Code::E_UNAVAILABLE,
                   UserMessage("{} changed while it was being read; try again", subject));
    proven.rows.pop_back();
    proven.inside -= std::min<std::size_t>(proven.inside, 1);
  }
  return proven;
}

}  // namespace circula::cli
