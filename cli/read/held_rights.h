// The rights to an asset or a product as a node has them: who held and holds how much, and whether the
// certificate that gave them stands, at the time that was asked for.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>

#include "cli/display/title_text.h"
#include "cli/shell/command.h"
#include "client/nodes/names.h"
#include "crypto/policy.h"

namespace circula::cli {

// Whether rights hang on the subject at this path: an asset, a product, or a right to one.
[[nodiscard]] bool is_about_rights(const std::string& path);
// The certificate of "asset/as-…", "product/pd-…" or "right/as-…/O", as of now or of --as-of; nothing when
// there is none. With a policy it is proven: E_PROOF.
[[nodiscard]] Result<std::optional<Certificate>> certificate_of(NodeClient& client, Names& names,
                                                                const std::string& path,
                                                                const Arguments& arguments,
                                                                const std::optional<crypto::Policy>& policy);

// The last second that --as-of includes, but no later than ledger time, which is also the default.
[[nodiscard]] Result<ledger::Seconds> as_of_time(NodeClient& client, Names& names,
                                                 const Arguments& arguments);
// The heading's suffix for --as-of; empty without the option. Never claims a time that the ledger has not reached.
[[nodiscard]] Result<std::string> as_of_text(Names& names, const Arguments& arguments);

// A right's chain of title with its holders.
struct HeldRight {
  boost::json::object json;  // "holders", "lines"
  std::string text;
};
// `rows` are those of its history: E_PROOF when no ledger can have written them.
[[nodiscard]] Result<HeldRight> held_right(Names& names, const boost::json::array& rows,
                                           const std::vector<ledger::HistoryRow>& history,
                                           const std::optional<Certificate>& certificate);

}  // namespace circula::cli
