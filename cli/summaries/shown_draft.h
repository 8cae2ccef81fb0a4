// What a draft says to those who sign or send it, with the help of a node when one answers.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/shell/shell.h"
#include "cli/summaries/telling.h"
#include "client/drafts/draft_file.h"
#include "client/nodes/names.h"

namespace circula::cli {

// The summary, state notes and consequences of each record, wrapped to `width`. `dry_runs` can be empty.
[[nodiscard]] std::string rows_of(const std::vector<ledger::proto::Record>& records,
                                  const boost::json::array& dry_runs, const Telling& telling,
                                  std::size_t width);

// Who has one of the keys that must sign: "@vendor-b, with the key 26e6554ca6133388…".
[[nodiscard]] UserMessage signer_text(const DraftFile& draft, const PublicKey& key, const Telling& telling);

[[nodiscard]] std::string signature_row(const Terminal& terminal, bool has_signed, const std::string& signer);

// The shell's node, to be asked for names and balances; without one, what the home knows.
class Informant {
 public:
  Informant(Shell& shell, const DraftFile& draft);
  Informant(const Informant&) = delete;  // what it tells with stays where it is
  Informant& operator=(const Informant&) = delete;

  [[nodiscard]] const Telling& telling() const { return telling_; }
  // The review of the draft's records, in rows.
  [[nodiscard]] std::string rows_of(const std::vector<ledger::proto::Record>& records);
  // Every signed field of a record, under a heading. Uses nothing that the node reports.
  [[nodiscard]] std::string signed_fields(const ledger::proto::Record& record) const;
  // E_HAZARD for a hazard that rows_of() has found, unless the user has named it.
  [[nodiscard]] Result<void> check_hazards() const;
  // Terminal::confirm() for that review.
  [[nodiscard]] Result<bool> confirm(const std::string& shown, std::string_view question);
  // signer_text() in the output language. The owner is marked unless a proof confirms it.
  [[nodiscard]] std::string signer(const DraftFile& draft, const PublicKey& key) const;

 private:
  Shell& shell_;
  DraftFile draft_;
  boost::json::array dry_runs_;  // set by rows_of()
  Home home_;
  std::optional<NodeClient> client_;  // only when it answers
  std::optional<Names> names_;
  Telling telling_;
};

void note_words(Shell& shell, const Telling& telling, const DraftFile& draft);

// Shows the words of a draft that moves money or rights; a person at a terminal is asked. E_DRAFT after a no.
// Returns whether it showed a summary.
[[nodiscard]] Result<bool> confirm_words(Shell& shell, const Telling& telling, const DraftFile& draft,
                                         std::string_view question);

}  // namespace circula::cli
