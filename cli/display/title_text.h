// Who holds a right to an asset or a product, in words: each change, the shares, and whether the certificate
// that opened the right still stands. Without it nobody may sell or move anything, whatever the shares say.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <span>
#include <string>

#include "cli/display/subject_words.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/proof/title.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

// Of a line, as far as it is known: a time, a day, or nothing.
using TimeOfEntry = std::function<std::string(std::uint64_t log_index)>;

// A row for each change, behind a margin of two blanks.
[[nodiscard]] std::string title_text(std::span<const ledger::TitleLine> lines, const TimeOfEntry& time_of,
                                     const NameOf& name_of);
// A row for each holder, "  75%  @merchant".
[[nodiscard]] std::string holders_text(const ledger::HolderShares& holders, const NameOf& name_of);

// Whether the subject at this path is an asset, a product, or a right to one.
[[nodiscard]] bool is_about_rights(const std::string& path);

struct Certificate {
  std::string number;
  ledger::proto::CertificateState state;
  ledger::Seconds at = 0;  // of when the rest speaks

  [[nodiscard]] bool is_revoked() const { return state.revoked() && state.revoked_at_s() <= at; }
  [[nodiscard]] bool is_in_force() const { return !is_revoked() && at < state.valid_to_s(); }
  // "in_force", "ended", "revoked"
  [[nodiscard]] std::string_view standing() const;
  [[nodiscard]] std::string text(const NameOf& name_of) const;  // a sentence
  [[nodiscard]] boost::json::object json() const;
};

}  // namespace circula::cli
