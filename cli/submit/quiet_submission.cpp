#include "cli/submit/quiet_submission.h"

#include <boost/json.hpp>

#include "cli/submit/drafting.h"
#include "cli/submit/submission.h"
#include "crypto/try.h"

namespace circula::cli {

Result<void> submit_quietly(Shell& shell, NodeClient& client, const Home& home, const DraftFile& draft) {
  CIRCULA_TRY(const auto envelope, draft.seal());
  CIRCULA_TRY(const auto entry, put_in_outbox(home, envelope, draft.chain_id));
  CIRCULA_TRY(const auto sent, send_entry(shell, client, home, entry, {}));
  close_entry(shell, entry, sent);
  return outcome_of(sent.answer);
}

Result<void> move_clock(Shell& shell, NodeClient& client, const Home& home, const Digest& chain_id,
                        std::uint64_t to_ms) {
  const std::vector<std::string> usages{"officer", "cdo"};
  CIRCULA_TRY(const auto stored, key_for(home, usages));
  CIRCULA_TRY(const auto key, open_key(shell, stored.path));
  CIRCULA_TRY(auto draft, clock_draft(chain_id, key.public_key(), to_ms));
  CIRCULA_TRY(draft.sign(key));
  return submit_quietly(shell, client, home, draft);
}

}  // namespace circula::cli
