#include "cli/submit/quiet_submission.h"

#include <boost/json.hpp>

#include "cli/submit/submission.h"
#include "client/drafts/drafting.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<OutboxEntry> find_or_put_in_outbox(NodeClient& client, const Home& home, const DraftFile& draft,
                                          const SubmitOptions& options) {
  CIRCULA_TRY(const auto envelope, draft.seal());
  if (const auto path = find_in_outbox(home, envelope, draft.chain_id)) {
    for (const OutboxEntry& entry : read_outbox(home, draft.chain_id).entries) {
      if (entry.path == *path) return entry;
    }
  }
  CIRCULA_TRY(check_before_sending(client, draft, options));
  return put_in_outbox(home, envelope, draft.chain_id);
}

}  // namespace

Result<void> submit_quietly(Shell& shell, NodeClient& client, const Home& home, const DraftFile& draft) {
  CIRCULA_TRY(const auto envelope, draft.seal());
  CIRCULA_TRY(const auto entry, put_in_outbox(home, envelope, draft.chain_id));
  CIRCULA_TRY(const auto sent, send_entry(shell, client, home, entry, {}));
  close_entry(shell, entry, sent);
  return outcome_of(sent.answer);
}

Result<boost::json::object> submit_once(Shell& shell, NodeClient& client, const DraftFile& draft,
                                        const SubmitOptions& options) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto entry, find_or_put_in_outbox(client, home, draft, options));
  CIRCULA_TRY(auto sent, send_entry(shell, client, home, entry, options));
  close_entry(shell, entry, sent);
  CIRCULA_TRY(outcome_of(sent.answer));
  Names names(client, home);
  add_words(*entry.envelope, telling_of(names), sent.answer);
  return std::move(sent.answer);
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
