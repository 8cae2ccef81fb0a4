// Sending an envelope until its fate is known: outbox, node, receipts.
#pragma once

#include <boost/json/fwd.hpp>
#include <chrono>
#include <map>
#include <string>

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "cli/summaries/telling.h"
#include "client/drafts/drafting.h"
#include "client/drafts/outbox.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// E_CHAIN if the home belongs to another chain.
[[nodiscard]] Result<void> check_own_chain(const Home& home, const Digest& chain_id);

// E_DRAFT when others must sign, too.
[[nodiscard]] Result<void> check_own_keys(const Home& home, const DraftFile& draft, const Telling& telling);

inline constexpr Option kAgain = {
    "--again", "", "Submit a second record even if an identical one is recent or still in the outbox",
    Take::kFlag};
inline constexpr Option kAnyway = {"--anyway", "", "Submit even if the dry run predicts a refusal",
                                   Take::kFlag};

struct SubmitOptions {
  std::string wait = "final";  // final, ordered, pending
  std::chrono::milliseconds timeout{30'000};
  bool again =
      false;  // also what says the same as an envelope that waits in the outbox, or as a payout of today
  bool anyway = false;                            // also what the ledger would refuse
  std::map<std::string, std::string> typed = {};  // texts of which the record has the digests, by these
  // For large envelopes. The receipt proves that the envelope is final; the other outcomes stay unverified.
  bool last_receipt_only = false;
  boost::json::object report = {};  // added to the JSON output
  bool reviewed = false;            // the summary was just shown on stderr
};

struct Sent {
  // The node's, with `record`, `outcome`, `code` and `receipt` (a path) of the first record beside `records`.
  boost::json::object answer;
  // Receipts prove its outcome and are kept or, without a trust policy, the node says that it is final.
  bool is_settled = false;
};

// Sends what stands in the outbox and waits.
//
// The envelope leaves the outbox when it is refused after it has expired. After every other error it stays
// there for `circula submit --resume`: a node that refuses it may have passed it on, and whoever signed anew
// would pay twice. After an answer close_entry() is called.
[[nodiscard]] Result<Sent> send_entry(Shell& shell, NodeClient& client, const Home& home,
                                      const OutboxEntry& entry, const SubmitOptions& options);

// Once the user has the answer: a settled envelope leaves the outbox. Before that it must not, or whoever
// misses the answer and repeats the command would pay twice.
void close_entry(Shell& shell, const OutboxEntry& entry, const Sent& sent);

// Adds to the answer what each record does, as `says`.
void add_words(const ledger::Envelope& envelope, const Telling& telling, boost::json::object& answer);

// What speaks against sending a draft, found before anybody is asked or signs (known_outcome.h).
[[nodiscard]] Result<void> check_before_sending(NodeClient& client, const DraftFile& draft,
                                                const SubmitOptions& options);

// Seals a draft that all have signed, puts it in the outbox, sends it, and answers the shell.
[[nodiscard]] Result<int> submit_draft(Shell& shell, NodeClient& client, const DraftFile& draft,
                                       const SubmitOptions& options);

// The error of the first record whose outcome is not 0.
[[nodiscard]] Result<void> outcome_of(api::Submission answer);
[[nodiscard]] std::string submission_text(const Terminal& terminal, const Home& home,
                                          const boost::json::object& answer);

}  // namespace circula::cli
