#include "client/proofs/policy_file.h"

#include <re2/re2.h>
#include <algorithm>
#include <filesystem>
#include <sstream>

#include "client/files/local_file.h"
#include "client/result.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/storage/durable_file.h"
#include "node/chain/recovery.h"

namespace circula::cli {
namespace {

constexpr std::string_view kRenewedAsOf = "# as of log size ";

std::string kept_path(const std::string& path, std::string_view kind, std::uint64_t number) {
  return path + std::string(kind) + std::to_string(number);
}

}  // namespace

std::map<std::uint64_t, std::string> kept_beside(const std::string& path, std::string_view kind) {
  std::map<std::uint64_t, std::string> kept;
  const std::string head = std::filesystem::path(path).filename().string() + std::string(kind);
  std::error_code failed;
  for (std::filesystem::directory_iterator entry(ledger::parent_directory(path), failed), end;
       !failed && entry != end; entry.increment(failed)) {
    const std::string name = entry->path().filename().string();
    if (!name.starts_with(head)) continue;
    const auto number = crypto::u64_from_decimal(std::string_view(name).substr(head.size()));
    if (number) kept.emplace(*number, kept_path(path, kind, *number));
  }
  return kept;
}

Result<ledger::AcceptedRecoveries> read_recovery_files(const ledger::Genesis& genesis,
                                                       std::span<const std::string> paths) {
  ledger::AcceptedRecoveries recoveries;
  for (const std::string& path : paths) {
    CIRCULA_TRY(const auto text, read_text(path));
    CIRCULA_TRY(const auto plan, node::read_recovery(text));
    CIRCULA_TRY(recoveries[plan.height()], node::applied_recovery(genesis, plan));
  }
  return recoveries;
}

std::vector<std::string> kept_recoveries(const std::string& path) {
  std::vector<std::string> paths;
  for (auto& [height, kept] : kept_beside(path, kAcceptedRecovery)) paths.push_back(std::move(kept));
  return paths;
}

Result<void> keep_recoveries(const std::string& path, std::span<const std::string> files) {
  for (const std::string& file : files) {
    if (!file_bytes(file)) continue;  // a pipe cannot be read again
    CIRCULA_TRY(const auto text, read_text(file));
    CIRCULA_TRY(const auto plan, node::read_recovery(text));
    CIRCULA_TRY(write_text(kept_path(path, kAcceptedRecovery, plan.height()), text));
  }
  return {};
}

std::string policy_header(const std::string& text) {
  std::istringstream lines(text);
  std::string header;
  for (std::string line; std::getline(lines, line) && line.starts_with('#');) header += line + "\n";
  return header;
}

std::optional<std::string> chain_named_by(const std::string& text) {
  static const RE2 comment(R"((?m)^#\schain\s([0-9a-f]{64}))");
  std::string id;
  return RE2::PartialMatch(text, comment, &id) ? std::optional(id) : std::nullopt;
}

crypto::Policy VoterHistory::policy_of(const ledger::proto::Configuration& voters,
                                       const RequiredWitnesses& witnesses) const {
  const ledger::proto::Genesis& message = genesis.message();
  return with_witnesses(ledger::make_policy(message.origin(), voters, message.parameters().finality_extra()),
                        witnesses);
}

std::string VoterHistory::policy_text(const RequiredWitnesses& witnesses) const {
  return std::string(kRenewedAsOf) + std::to_string(proven.log_size) + "\n" +
         policy_header(ledger::policy_file(genesis)) + policy_of(proven.voters.back(), witnesses).format();
}

bool VoterHistory::ends_before(const std::string& text) const {
  const std::string chain = crypto::to_hex(genesis.chain_id().view());
  if (!text.starts_with(kRenewedAsOf) || chain_named_by(text).value_or(chain) != chain) return false;
  const auto size = crypto::u64_from_decimal(
      std::string_view(text).substr(kRenewedAsOf.size(), text.find('\n') - kRenewedAsOf.size()));
  return size && *size > proven.log_size;
}

bool VoterHistory::includes(const crypto::Policy& policy) const {
  return std::ranges::any_of(proven.voters, [&](const auto& voters) {
    return policy_of(voters, required_witnesses(policy)).format() == policy.format();
  });
}

Result<void> replace_policy(const std::string& path, const VoterHistory& history, bool may_be_shorter) {
  // Every command and service that shares the file notices a change at the same moment.
  const auto lock = lock_directory(ledger::parent_directory(path));
  CIRCULA_TRY(const auto before, read_text(path, crypto::Policy::kMaxBytes));
  const auto policy = crypto::Policy::parse(before);
  if (!policy) return error(Code::E_FILE, UserMessage("{}: {}", path, policy.error().detail));
  if (!history.includes(*policy) || (history.ends_before(before) && !may_be_shorter))
    return error(Code::E_PROOF,
                 UserMessage("{} does not match the voter history that the node proves: the node is behind, "
                             "or the policy was edited. Try another node, or write to another file with -o",
                             path));
  const std::string renewed = history.policy_text(required_witnesses(*policy));
  if (renewed != policy_header(renewed) + policy->format()) {
    CIRCULA_TRY(write_text_once(kept_path(path, kEarlierPolicy, history.proven.log_size), before));
  }
  return write_text(path, renewed);
}

}  // namespace circula::cli
