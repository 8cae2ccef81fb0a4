// The result of `circula verify` for one file, and its output as text or JSON.
#pragma once

#include <boost/json/object.hpp>

#include "cli/proofs/proven_content.h"
#include "cli/shell/shell.h"

namespace circula::cli {

struct FileFinding {
  std::string_view kind;
  UserMessage shows = {};
  std::string does_not_show = {};
  std::string policy = {};   // by which it was judged; empty: by genesis
  std::string differs = {};  // from what was signed, where that accuses nobody
  ProvenContent content = {};
  std::optional<std::string> file = {};  // what goes into -o FILE in place of the answer
  std::string heading = {};
  boost::json::object checkpoint = {};
  std::optional<bool> is_details_valid = {};  // of FILE.details, if it was read
};

void set_heading(const ledger::BundleVerdict& verdict, FileFinding& finding);
void set_heading(const ledger::ReceiptVerdict& verdict, FileFinding& finding);
void set_heading(const crypto::AcceptedCheckpoint& checkpoint, FileFinding& finding);

inline const ledger::Receipt& file_of(const ledger::ReceiptVerdict& verdict) { return *verdict.receipt; }
inline const ledger::Bundle& file_of(const ledger::BundleVerdict& verdict) { return *verdict.bundle; }

[[nodiscard]] UserMessage log_shown(const crypto::Checkpoint& tree);
// Explains a change by an editor or a mail program, which leaves the signed content intact.
[[nodiscard]] std::string harmless_difference(std::string_view given);
[[nodiscard]] bool wants_csv(Shell& shell, const Arguments& arguments);

// Prints the finding. Fails unless the verdict is good.
[[nodiscard]] Result<int> conclude(Shell& shell, const ledger::Verdict& verdict, FileFinding finding);

}  // namespace circula::cli
