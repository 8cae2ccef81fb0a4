// Finds the request in the approval inbox that an earlier run, or somebody else, made for the same step.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "cli/sale/party.h"
#include "client/drafts/inbox.h"

namespace circula::cli {

// Whether both records have the same type, and the same values at these JSON pointers into their bodies.
[[nodiscard]] bool is_same_step(const ledger::proto::Record& one, const ledger::proto::Record& other,
                                const std::vector<std::string_view>& pointers);

struct EarlierRequest {
  InboxDraft inbox;
  bool has_same_terms = false;
};

// An open request for the step, preferably with the same terms. Otherwise a recently declined one with the same terms.
[[nodiscard]] Result<std::optional<EarlierRequest>> find_earlier_request(
    Party& party, const DraftFile& wanted, const std::vector<std::string_view>& pointers);

}  // namespace circula::cli
