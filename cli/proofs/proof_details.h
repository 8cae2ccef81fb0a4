// FILE.details: what a proof file does not carry itself and its reader wants to know, each with a proof of
// its own: whose the codes and ids in it are, whether a certificate still stands, when each event was
// posted.
//
// It holds bundles, one behind the other. The proof file beside it stays as it is, and says the same without.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "cli/display/known_names.h"
#include "cli/display/title_text.h"
#include "client/nodes/node_client.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

struct ProofDetails {
  KnownNames names;
  std::map<std::uint64_t, std::uint64_t> times_ms;  // by index of the entry in the log
  std::map<std::string, Certificate> certificates;  // by number

  // Of a bundle that was verified.
  void add(const ledger::Bundle& bundle, const ledger::BundleFacts& facts);
  // By which the rights to an asset or a product were given, null: no proof says it.
  [[nodiscard]] const Certificate* certificate_of(const std::string& object) const;
  // Empty where no proof says it.
  [[nodiscard]] std::string time_of(std::uint64_t log_index) const;
};

[[nodiscard]] std::string details_path(const std::string& proof_file);

// Adds the bundles that hold; returns how many do not.
using VerifyBundle = std::function<ledger::BundleVerdict(std::string_view text)>;
[[nodiscard]] std::size_t add_details(std::string_view text, const VerifyBundle& verify,
                                      ProofDetails& details);

struct FetchedDetails {
  std::string text;
  Result<void> status;  // why the text ends early; a withheld name is only left out
};
// The details of these receipts and bundles. The times of many events are many proofs.
[[nodiscard]] FetchedDetails fetch_details(NodeClient& client, std::span<const std::string_view> proofs,
                                           bool with_times);

enum class Details : std::uint8_t { kAvailable, kAll };
// Writes a receipt or bundle, and its details beside it.
[[nodiscard]] Result<void> write_proof(NodeClient& client, const std::string& path, std::string_view proof,
                                       Details wanted = Details::kAvailable);

}  // namespace circula::cli
