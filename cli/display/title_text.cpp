#include "cli/display/title_text.h"

#include <algorithm>

#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/terms.h"

namespace circula::cli {
namespace {

std::string shares_text(const ledger::HolderShares& shares, const NameOf& name_of) {
  std::vector<std::string> items;
  for (const auto& [oid, ppm] : shares) items.push_back(name_of(oid) + " " + share_text(ppm));
  return enumerated(items);
}

std::string change_text(const ledger::TitleLine& line, const NameOf& name_of) {
  const std::string to = shares_text(line.to, name_of);
  if (line.step == ledger::TitleStep::kOpened)
    return tr("registered to {} under certificate {}", to, line.certificate);
  const std::string from = name_of(line.from), share = share_text(line.ppm);
  const std::string recipients = line.to.size() == 1 ? name_of(line.to.begin()->first) : to;
  if (line.step == ledger::TitleStep::kEnforced)
    return tr("a lender sold {} pledged by {} to {}", share, from, recipients);
  if (line.step == ledger::TitleStep::kSeized)
    return tr("a regulator seized {} from {} for the custodian {}", share, from, recipients);
  return line.step == ledger::TitleStep::kSurrendered
             ? tr("{} surrendered {} to {}", from, share, recipients)
             : tr("{} transferred {} to {}", from, share, recipients);
}

}  // namespace

std::string title_text(std::span<const ledger::TitleLine> lines, const TimeOfEntry& time_of,
                       const NameOf& name_of) {
  std::string text;
  for (const ledger::TitleLine& line : lines) {
    const std::string time = time_of(line.log_index);
    text += "  " + (time.empty() ? time : time + "  ") +
            with_remark(change_text(line, name_of), tr("entry {}", line.log_index)) + "\n";
  }
  return text;
}

std::string holders_text(const ledger::HolderShares& holders, const NameOf& name_of) {
  if (holders.empty()) return "  " + term_text("none") + "\n";
  std::string text;
  for (const auto& [oid, ppm] : holders) {
    constexpr std::size_t kShareColumns = 8;  // "33.3333%"
    std::string share = share_text(ppm);
    share.insert(0, kShareColumns - std::min(kShareColumns, share.size()), ' ');
    text += "  " + share + "  " + name_of(oid) + "\n";
  }
  return text;
}

bool is_about_rights(const std::string& path) {
  return path.starts_with("right/") ||
         ((path.starts_with("asset/") || path.starts_with("product/")) && std::ranges::count(path, '/') == 1);
}

std::string_view Certificate::standing() const {
  if (is_revoked()) return "revoked";
  return is_in_force() ? "in_force" : "ended";
}

std::string Certificate::text(const NameOf& name_of) const {
  const std::string registrar = name_of(state.registrar());
  if (is_revoked())
    return tr("Certificate {}, issued by {}, was REVOKED at {}. It no longer permits transfers or sales.",
              number, registrar, date_text(ledger::format_time(state.revoked_at_s())));
  const std::string end = date_text(last_valid_text(state.valid_to_s()));
  if (is_in_force()) return tr("Certificate {}, issued by {}, is in force until {}.", number, registrar, end);
  return tr("Certificate {}, issued by {}, EXPIRED after {}. It no longer permits transfers or sales.",
            number, registrar, end);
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
