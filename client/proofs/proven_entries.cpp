#include "client/proofs/proven_entries.h"

#include <fmt/format.h>

#include <ranges>

#include "client/home/progress_notes.h"
#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<ledger::EntryProofs> checked_entries(NodeClient& client, std::string_view text,
                                            const std::optional<crypto::Policy>& policy) {
  if (!policy) return ledger::read_entry_proofs(text);
  CIRCULA_TRY(auto verdict, verify_current(client, ledger::verify_entry_proofs, text, *policy));
  CIRCULA_TRY(verdict.result());
  CIRCULA_TRY(check_checkpoint(client, verdict.proofs->checkpoint));
  return std::move(*verdict.proofs);
}

using Indexes = std::ranges::subrange<std::set<std::uint64_t>::const_iterator>;

// Asks for as many of the indexes as fit into one request.
std::string receipts_target(const EntriesQuestion& question, Indexes indexes,
                            std::optional<std::uint64_t> height) {
  std::string target = "/v1/receipts?with=" + std::string(ledger::to_string(question.detail));
  if (!question.kinds.empty()) target += "&kind=" + std::string(question.kinds);
  if (height) target += "&height=" + std::to_string(*height);
  if (indexes.empty()) return target;
  return fmt::format("{}&entries={}", target,
                     fmt::join(indexes | std::views::take(ledger::kEntryProofsMax), ","));
}

// Gives each of the next `count` indexes the height and time of its block. False if a block is missing.
bool date_by_blocks(std::set<std::uint64_t>::const_iterator index, std::size_t count,
                    ledger::EntryProofs& proofs) {
  for (const auto& [height, block] : proofs.blocks) {
    for (; count > 0 && *index >= block.first && *index - block.first < block.entries; ++index, --count)
      proofs.entries[*index] = {.height = height, .time_ms = block.time_ms};
  }
  return count == 0;
}

}  // namespace

Result<void> each_proven_entries(NodeClient& client, const EntriesQuestion& question,
                                 const std::optional<crypto::Policy>& policy, const VisitEntries& visit) {
  Error other = error(Code::E_PROOF, "the node proved other entries than the requested ones");
  const auto end = question.indexes.end();
  const std::uint64_t height = question.height.value_or(0);
  bool needs_block = question.height.has_value();
  bool was_whole = true;  // the last response; otherwise the next request is hard to predict
  ProgressNotes progress(client.context());
  for (auto next = question.indexes.begin(); next != end || needs_block; needs_block = false) {
    progress.tell([&] {
      return tr("Verifying: {} of {} log entries", std::distance(question.indexes.begin(), next),
                question.indexes.size());
    });
    const Indexes later(std::ranges::next(next, ledger::kEntryProofsMax, end), end);
    const auto count = static_cast<std::size_t>(std::distance(next, later.begin()));
    const auto check = [&](const std::string& text) {
      if (was_whole && !later.empty()) client.read_ahead(receipts_target(question, later, {}));
      return checked_entries(client, text, policy);
    };
    auto response = fetch_checked(
        client, receipts_target(question, {next, end}, needs_block ? question.height : std::nullopt), check);
    if (!response && response.error().code == Code::E_NO_ROUTE)
      return error(
          Code::E_NO_ROUTE,
          "this node cannot prove log entries; upgrade it to version 0.6.0, or choose another with --url");
    if (!response) return response.error();
    std::string& text = response->text;
    CIRCULA_TRY(auto proofs, std::move(response->verdict));
    if (question.detail == ledger::EntryDetail::kBlocks && !date_by_blocks(next, count, proofs)) return other;
    if (proofs.detail != question.detail || (needs_block && !proofs.blocks.contains(height)) ||
        (count > 0 && proofs.entries.empty()))
      return other;
    // A large response ends early.
    for (const auto& [index, entry] : proofs.entries) {
      if (next == end || *next++ != index) return other;
    }
    was_whole = next == later.begin();
    CIRCULA_TRY(visit(std::move(proofs), std::move(text)));
  }
  return {};
}

}  // namespace circula::cli
