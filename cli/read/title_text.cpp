#include "cli/read/title_text.h"

#include "cli/shell/end_text.h"

namespace circula::cli {
namespace {

std::string shares_text(const ledger::HolderShares& shares, const NameOf& name_of) {
  std::string text;
  for (const auto& [oid, ppm] : shares)
    text += (text.empty() ? "" : ", ") + name_of(oid) + " " + share_text(ppm);
  return text;
}

std::string change_text(const ledger::TitleLine& line, const NameOf& name_of) {
  const std::string to = shares_text(line.to, name_of);
  if (line.step == ledger::TitleStep::kOpened) return "certificate " + line.certificate + " gives " + to;
  const bool is_surrender = line.step == ledger::TitleStep::kSurrendered;
  return name_of(line.from) + (is_surrender ? " gives up " : " transfers ") + share_text(line.ppm) + ": " +
         to;
}

}  // namespace

std::string title_text(std::span<const ledger::TitleLine> lines, const TimeOfEntry& time_of,
                       const NameOf& name_of) {
  std::string text;
  for (const ledger::TitleLine& line : lines) {
    const std::string time = time_of(line.log_index);
    text += "  " + (time.empty() ? time : time + "  ") + change_text(line, name_of) + "  (entry " +
            std::to_string(line.log_index) + ")\n";
  }
  return text;
}

std::string holders_text(const ledger::HolderShares& holders, const NameOf& name_of) {
  if (holders.empty()) return "  nobody\n";
  std::string text;
  for (const auto& [oid, ppm] : holders) {
    constexpr std::size_t kShareColumns = 8;  // "33.3333%"
    std::string share = share_text(ppm);
    share.insert(0, kShareColumns - std::min(kShareColumns, share.size()), ' ');
    text += "  " + share + "  " + name_of(oid) + "\n";
  }
  return text;
}

std::string_view Certificate::standing() const {
  if (is_revoked()) return "revoked";
  return is_in_force() ? "in_force" : "ended";
}

std::string Certificate::text(const NameOf& name_of) const {
  const std::string by = "Certificate " + number + " of " + name_of(state.registrar()) + " ";
  const std::string nothing_moves = ": nobody can transfer or sell anything by it any more.";
  if (is_revoked()) return by + "was REVOKED at " + ledger::format_time(state.revoked_at_s()) + nothing_moves;
  const std::string end = last_valid_text(state.valid_to_s());
  return by + (is_in_force() ? "is in force until " + end + "." : "ENDED after " + end + nothing_moves);
}

boost::json::object Certificate::json() const {
  boost::json::object out{{"number", number},
                          {"standing", standing()},
                          {"registrar", state.registrar()},
                          {"valid_to", ledger::format_time(state.valid_to_s())}};
  if (is_revoked()) out["revoked_at"] = ledger::format_time(state.revoked_at_s());
  out["as_of"] = ledger::format_time(at);
  return out;
}

}  // namespace circula::cli
