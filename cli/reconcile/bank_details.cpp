#include "cli/reconcile/bank_details.h"

#include <map>

#include "client/proofs/current_checkpoint.h"
#include "client/proofs/proven_entries.h"
#include "crypto/try.h"
#include "ledger/proof/bank_movement.h"
#include "ledger/proof/bundle_file.h"

namespace circula::cli::bank {
namespace {

using ProvenRecords = std::map<std::uint64_t, ledger::ProvenEntry>;

Result<ProvenRecords> proven_records(NodeClient& client, const std::optional<crypto::Policy>& policy,
                                     std::set<std::uint64_t> indexes) {
  ProvenRecords records;
  const auto keep = [&records](ledger::EntryProofs proofs, const std::string&) -> Result<void> {
    for (auto& [index, entry] : proofs.entries) {
      if (!entry.record)
        return error(Code::E_PROOF, UserMessage("the node returned no value date for entry {}", index));
      entry.effects.clear();
    }
    records.merge(proofs.entries);
    return {};
  };
  CIRCULA_TRY(each_proven_entries(client, {std::move(indexes), ledger::EntryDetail::kRecords}, policy, keep));
  return records;
}

Result<std::uint64_t> first_entry_of(NodeClient& client, const std::optional<crypto::Policy>& policy,
                                     const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto fetched, current_bundle(client, key, ledger::AskHistory{}, policy));
  CIRCULA_TRY(policy ? fetched.verdict.result() : Result<void>());
  CIRCULA_TRY(const auto file, ledger::read_bundle(fetched.text));
  if (file.bundle.leaves.empty()) return error(Code::E_PROOF, UserMessage("{} does not exist", key));
  return file.bundle.leaves.front().log_index;
}

}  // namespace

Result<void> add_bank_details(NodeClient& client, const std::optional<crypto::Policy>& policy,
                              std::span<const ledger::StatementRow> rows, std::vector<Posting>& postings) {
  std::map<std::uint64_t, crypto::ByteView> effects;
  std::set<std::uint64_t> indexes;
  for (const ledger::StatementRow& row : rows) {
    effects[row.log_index] = row.effect;
    indexes.insert(row.log_index);
  }
  CIRCULA_TRY(const auto records, proven_records(client, policy, std::move(indexes)));
  for (Posting& posting : postings) {
    const ledger::ProvenEntry& entry = records.at(posting.entry);
    std::uint64_t first_posted_ms = entry.time_ms;
    const auto first_record_of = [&](const ledger::SubjectKey& key) -> Result<ledger::proto::Record> {
      CIRCULA_TRY(const auto index, first_entry_of(client, policy, key));
      CIRCULA_TRY(const auto first, proven_records(client, policy, {index}));
      first_posted_ms = first.at(index).time_ms;
      return *first.at(index).record;
    };
    CIRCULA_TRY(auto movement,
                ledger::bank_movement(effects.at(posting.entry), *entry.record, first_record_of));
    posting.day =
        ledger::day_of(movement.value_date_s.value_or(static_cast<ledger::Seconds>(first_posted_ms / 1000)));
    posting.reference = std::move(movement.bank_reference);
    posting.is_correction = movement.kind == "correction";
  }
  return {};
}

}  // namespace circula::cli::bank
