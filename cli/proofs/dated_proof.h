// The point in time that a verified bundle proves, and a right's holders at that point. A bundle always contains the
// state at its own block, which is not the answer to a question about an earlier date.
//
// Pure functions; any thread.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/display/title_text.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

// At most one bound is set. With neither, the bundle is as of its own block.
struct Cutoff {
  std::optional<std::uint64_t> before_ms = {};  // exclusive
  std::optional<std::uint64_t> height = {};     // inclusive
  bool unreached = false;  // the requested bound is after the bundle's block, so it is not proven

  [[nodiscard]] bool is_dated() const { return before_ms || height; }
};
[[nodiscard]] Cutoff cutoff_of(const ledger::Bundle& bundle);

// "2023-06-10 24:00" for midnight; otherwise the last millisecond included.
[[nodiscard]] std::string cutoff_text(std::uint64_t before_ms);

// Whether the certificate is proven to have expired or been revoked by the cutoff. A height proves no time.
[[nodiscard]] bool has_ended_by(Certificate certificate, const Cutoff& cutoff);

struct ProvenHolders {
  std::optional<ledger::HolderShares> holders;  // unset: the bundle does not prove them
  std::vector<ledger::TitleLine> changes;       // empty unless its events start with the first
};
// REQUIRES: a good verdict about an existing right. E_PROOF if the events are inconsistent.
[[nodiscard]] ledger::Result<ProvenHolders> proven_holders(const ledger::BundleVerdict& verdict);

}  // namespace circula::cli
